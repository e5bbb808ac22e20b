/** Generates the new machines of an order, with addresses and names that the cluster does not use. */

import { groupBy } from '../../base/collections/maps';
import type { Instance } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { Description } from '../../model/description/describe';
import { domainOf } from '../../model/description/nodes';
import type { Component, NewNodes } from '../../model/results/size-result';
import { instancesOf, roleOf } from '../../model/sizing/components';
import type { Order } from './order';

export interface NewProcess {
  readonly like: Instance | undefined;
  /** The labels, including the machine's own host label. */
  readonly labels: NewNodes['labels'];
  readonly name: string | undefined;
}

export interface NewMachine {
  readonly component: Component;
  readonly address: string;
  readonly processes: readonly NewProcess[];
}

export type Ordered = readonly Pick<Order, 'component' | 'add'>[];

/** Returns the new machines. Each address follows the nearest machine's, so it stays in its zone's subnet if possible. */
export function newMachinesOf(
  description: Description,
  orders: Ordered,
  usedAddresses: readonly string[],
): NewMachine[] {
  const { nodes, levels } = description;
  const { cluster, plan } = description.demand.subject;
  const freeAddress = nameSource([
    ...nodes.map(({ machineName }) => machineName),
    ...(plan?.hosts.keys() ?? []),
    ...usedAddresses,
  ]);
  const freeName = nameSource(nodes.flatMap(({ name, domains }) => [name, ...domains.values()]));
  return orders.flatMap(({ component, add }) => {
    const present = instancesOf(cluster, component);
    const entries = add.map((entry) => ({ ...entry, like: present.find(({ id }) => id === entry.like) }));
    // A machine with stores of several tiers has an entry for each tier.
    const kinds = groupBy(entries, ({ like, labels }) =>
      [like?.host?.value, ...levels.map((key) => labels[key])].join(),
    );
    return [...kinds.values()].flatMap((parts) => {
      const [{ labels, like }] = parts;
      const models =
        like?.host === undefined ? [like] : present.filter(({ host }) => host?.value === like.host?.value);
      const near = nearestNode(description, component, labels);
      const hostKey = levels.find(isMachineLevel) ?? levels.at(-1);
      const count = Math.round(parts.reduce((total, { machines }) => total + machines, 0));
      return Array.from({ length: count }, (): NewMachine => {
        const address = freeAddress(near?.machineName ?? '10.0.1.1');
        const model =
          hostKey === undefined || hostKey in labels || near === undefined
            ? undefined
            : domainOf(near, hostKey);
        const own =
          hostKey === undefined || model === undefined
            ? {}
            : { [hostKey]: model === near?.address ? address : freeName(model) };
        const shared = Object.entries(labels).filter(([key, value]) =>
          parts.every((part) => part.labels[key] === value),
        );
        const processes = models.map((one) => ({
          like: one,
          labels: { ...Object.fromEntries(shared), ...own },
          name: one?.name && freeName(one.name.value),
        }));
        return { component, address, processes };
      });
    });
  });
}

/** Returns the last node in the same location, preferably of the same component. */
function nearestNode({ nodes }: Description, component: Component, labels: NewNodes['labels']) {
  let near = nodes;
  for (const [key, value] of Object.entries(labels)) {
    const nearer = near.filter((node) => domainOf(node, key) === value);
    if (nearer.length > 0) near = nearer;
  }
  return (
    near.findLast(({ role }) => role === roleOf(component)) ??
    near.findLast(({ role }) => role === 'tikv') ??
    near.at(-1)
  );
}

/** Returns a function that counts up from a name to the next free name, and never returns a name twice. */
function nameSource(used: readonly string[]): (after: string) => string {
  const taken = new Set(used.map((name) => name.toLowerCase()));
  return (after) => {
    let name = successor(after);
    while (taken.has(name.toLowerCase())) name = successor(name);
    taken.add(name.toLowerCase());
    return name;
  };
}

function successor(name: string): string {
  if (/^\d{1,3}(?:\.\d{1,3}){3}$/.test(name)) {
    const [a = 0, b = 0, c = 0, d = 0] = name.split('.').map(Number);
    if (d < 254) return [a, b, c, d + 1].join('.');
    return (c < 255 ? [a, b, c + 1, 1] : [a, b + 1, 0, 1]).join('.');
  }
  if (name.includes(':'))
    return name.replace(/[\da-f]*$/i, (group) => (BigInt(`0x0${group}`) + 1n).toString(16));
  // Only the first part of a DNS name identifies the machine.
  return name.replace(/^[^.]*/, (own) =>
    /\d/.test(own)
      ? own.replace(/\d+(?=\D*$)/, (digits) => String(BigInt(digits) + 1n).padStart(digits.length, '0'))
      : `${own}-2`,
  );
}
