/** Builds the figure for the effect of a simulated failure on TiFlash. */

import { groupBy } from '../../../base/collections/maps';
import { formatIn, type Language, type Template, tr } from '../../../base/messages/message';
import { punctuation } from '../../../base/messages/punctuation';
import { idsIn } from '../../../model/results/absences';
import { bucketPath } from '../../../model/results/bucket';
import { markOf } from '../../../model/results/outcome';
import type { SimulateResult } from '../../../model/results/results';
import type { SimulatedStore } from '../../../model/results/simulation/store-result';
import type { Value } from '../../summary';

const messages = {
  fails: tr('queries fail'),
  noBucket: tr('no node reaches S3'),
  unknown: tr('unknown'),
  unplaced: tr('the location of its nodes is unknown'),
  whole: tr('not affected'),
  some: tr('{left} of {count} left'),
  ofKind: tr('{left} of {count} {nodes} left'),
};

/** The plural name of each kind of TiFlash node. */
export const tiflashNodes: Readonly<Record<Exclude<SimulatedStore['role'], 'tikv'>, Template>> = {
  tiflash: tr('TiFlash'),
  'tiflash-write': tr('Write Nodes'),
  'tiflash-compute': tr('Compute Nodes'),
};

/** Returns TiFlash's state at the time when most of its nodes are down. Returns undefined without TiFlash. */
export function tiflashValue(result: SimulateResult, language: Language): Value | undefined {
  const format = formatIn(language);
  const { stores, absences } = result;
  const nodes = stores.flatMap(({ role, address, before }) =>
    role === 'tikv' ? [] : { role, address, before },
  );
  if (nodes.length === 0) return undefined;
  const own = absences.filter(({ id }) => nodes.some(({ address }) => address === id));
  const leftAt = (tMs: number) => {
    const failed = idsIn(own, 'failed', tMs);
    return nodes.filter(({ address, before }) => !failed.has(address) && isRunning(before.state));
  };
  const left = own
    .map(({ fromMs }) => leftAt(fromMs))
    .reduce((fewest, some) => (some.length < fewest.length ? some : fewest), leftAt(0));
  const kinds = [...groupBy(nodes, ({ role }) => role)].map(([role, all]) => ({
    nodes: format(tiflashNodes[role]),
    left: all.filter((node) => left.includes(node)).length,
    count: all.length,
  }));
  const note = kinds.map((kind) => format(messages.ofKind, kind)).join(punctuation(language).semicolon);
  const status = markOf(result, 'tiflash');
  if (absences.some(({ id }) => id === bucketPath))
    return { text: format(messages.fails), status, note: format(messages.noBucket) };
  if (status === 'warning') return { text: format(messages.fails), status, note };
  if (nodes.some(({ address }) => result.perhapsFailed.includes(address)))
    return { text: format(messages.unknown), status, note: format(messages.unplaced) };
  if (left.length === nodes.length) return { text: format(messages.whole) };
  const text = format(messages.some, { left: left.length, count: nodes.length });
  return { text, note: kinds.length > 1 ? note : undefined };
}

function isRunning(state: SimulatedStore['before']['state']): boolean {
  return state === 'Up' || state === 'Offline';
}
