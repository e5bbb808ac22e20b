/** Handles addresses that were masked before they were pasted, such as `10.***.1.24` or `x.x.x.x`. */

import { type Message, message, tr } from '../../../base/messages/message';
import type { Inventory } from '../inventory';
import type { TerminalLine } from './lines';

const messages = {
  numbered: tr(
    'Several stores have the masked address {address}, so this answer puts each store’s ID before it. Use the real addresses in commands.',
  ),
  equal: tr(
    'Several nodes have the masked address {address}, so their machines cannot be told apart. Mask only the part that all addresses share, as in x.x.1.24.',
  ),
};

const mask = /[*?#<>█•…]|^(?:[\dx]+\.)*\d*x[\dx]*(?:\.[\dx]+)*:|xxx|^(?:ip|host):|redacted|masked/i;
/** Matches a store's ID, the text up to its address, and that address: in JSON, in a row, or in `\G` output. */
const storeAddress =
  /(?:"id": ?|^\| *|^|STORE_ID: )(\d+)(?:,\s*"address": ?"| *\| *|[\t,;]|\n *ADDRESS: )([^\s"|,;]{1,250}:\d+)/gm;
/** A text with more lines is a list of Regions or a schema, which nobody masks by hand. */
const maxLines = 50_000;

const hostOf = (address: string) => address.slice(0, address.lastIndexOf(':'));

/**
 * Gives different addresses to stores that a mask has made equal. Stores with the same port are on different machines.
 * If a masked host has several ports, nothing tells which stores share a machine, and its addresses stay equal.
 */
export function withDistinctStores(lines: readonly TerminalLine[]): {
  lines: readonly TerminalLine[];
  warnings: Message[];
} {
  const text = lines.length > maxLines ? '' : lines.map((line) => line.text).join('\n');
  const idsByAddress = new Map<string, Set<string>>();
  for (const [, id = '', address = ''] of text.matchAll(storeAddress))
    if (mask.test(address)) idsByAddress.set(address, (idsByAddress.get(address) ?? new Set()).add(id));
  const addresses = [...idsByAddress.keys()];
  // TiFlash, on port 3930, has no voters, so its machine decides no quorum.
  const tikvHosts = addresses.filter((address) => !address.endsWith(':3930')).map(hostOf);
  const shared = addresses.filter(
    (address) =>
      idsByAddress.get(address)?.size !== 1 &&
      tikvHosts.indexOf(hostOf(address)) === tikvHosts.lastIndexOf(hostOf(address)),
  );
  if (shared[0] === undefined) return { lines, warnings: [] };
  const texts = text
    .replace(storeAddress, (whole, id: string, address: string) =>
      shared.includes(address) ? `${whole.slice(0, -address.length)}store-${id}.${address}` : whole,
    )
    .split('\n');
  return {
    lines: lines.map(({ number }, index) => ({ text: texts[index] ?? '', number })),
    warnings: [message(messages.numbered, { address: shared[0] })],
  };
}

/** Returns the problem of an output in which two nodes have the same masked address. */
export function equalMasks({ nodes = [], dumps = [] }: Inventory): Message | undefined {
  const lists = [
    nodes.map(({ address }) => address),
    ...dumps.map(({ kind, text }) =>
      typeof text === 'string' && (kind === 'stores' || kind === 'members' || kind === 'health')
        ? // The leader is listed again after the members.
          [
            ...text
              .replace(/"(?:etcd_)?leader":\s*\{[^}]*\}/g, '')
              .matchAll(/"(?:address": ?"|client_urls":\s*\[\s*"\w+:\/\/)([^"]+)/g),
          ].map(([, address = '']) => address)
        : [],
    ),
  ];
  const [address] = lists.flatMap((list) =>
    list.filter((one, index) => mask.test(one) && list.indexOf(one) < index),
  );
  return address === undefined ? undefined : message(messages.equal, { address });
}
