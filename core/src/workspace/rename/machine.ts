/** Gives a machine another address: in its entries, in the labels that repeat the address, and in the plan. */

import { replaceScalar } from '../../base/text/edit/edit';
import type { Edit, ScalarNode } from '../../base/text/tree/node';
import { asMap, asScalar, entries } from '../../base/text/tree/walk';
import { hostLabelOf, hostProblemOf } from '../../input/cluster/address';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { mayNameMachines } from '../../input/cluster/level-names';
import { isStandIn } from '../../input/cluster/stand-ins';
import { isValidNameFor, type NameUse, renameEdit } from '../names';

/** Returns true for a host name or an IP address, without a scheme or a port. */
export function isAddress(text: string): boolean {
  return isValidNameFor('host', text) && !text.startsWith('-') && hostProblemOf(text) === undefined;
}

/** Returns true if an occurrence is a machine's address, or a label that repeats it. */
export function isUseOfMachine(use: NameUse, address: string): boolean {
  if (use.kind === 'host') return use.name === address;
  return (
    use.kind === 'label-value' &&
    use.name === hostLabelOf(address) &&
    (isStandIn(address) || mayNameMachines(use.of ?? ''))
  );
}

/** Returns the edits that change the address `from` to `to`. `names` has all occurrences of names in the cluster's files. */
export function machineEdits(
  { instances }: Cluster,
  names: readonly NameUse[],
  from: string,
  to: string,
): Edit[] {
  const fields = instances
    .filter(({ host }) => host?.value === from || host?.value === to)
    .flatMap(addressFieldsOf)
    .filter(({ address }) => address === from);
  return [
    ...names
      .filter((use) => isUseOfMachine(use, from))
      .flatMap((use) => renameEdit(use, use.kind === 'host' ? to : hostLabelOf(to))),
    ...fields.flatMap(({ at, scheme, port }) =>
      replaceScalar(at, scheme + (port !== '' && to.includes(':') ? `[${to}]` : to) + port),
    ),
  ];
}

/** A value such as `http://10.0.1.1:2379`. `scheme` and `port` include their punctuation, and may be empty. */
interface AddressField {
  readonly at: ScalarNode;
  readonly scheme: string;
  readonly address: string;
  readonly port: string;
}

/** Returns the fields of an entry, other than `host`, that hold an address of its machine. */
export function addressFieldsOf({ node }: Instance): AddressField[] {
  return entries(asMap(node)).flatMap(({ key, value }) => {
    const at = /^(?:(?:manage|listen)_host$|advertise_)/.test(key.text) ? asScalar(value) : undefined;
    if (at === undefined) return [];
    const [, scheme = '', address = at.text, port = ''] =
      /^(\w+:\/\/)?(\[.*\]|[^:]*)(:\d+)?$/.exec(at.text) ?? [];
    return { at, scheme, address: address.replace(/^\[|\]$/g, ''), port };
  });
}
