/** Generates the new machines of an order, with unused addresses and names. */

import { groupBy } from '../../base/collections/maps';
import type { Instance } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { Description } from '../../model/description/describe';
import { domainOf } from '../../model/description/nodes';
import type { Component, NewNodes } from '../../model/results/size-result';
import { instancesOf, roleOf } from '../../model/sizing/components';
import type { Order } from './order';

export interface NewProcess {
  /** The existing instance whose settings the process copies. Undefined for the first of a component. */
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

/**
 * Returns the new machines. Each address is counted up from that of an existing machine in the same location, so that
 * it stays in its zone's subnet if possible.
 */
export function newMachinesOf(
  description: Description,
  orders: Ordered,
  usedAddresses: readonly string[],
): NewMachine[] {
  const { nodes, levels } = description;
  const { cluster, plan } = description.demand.subject;
  const freeAddress = freeNameGenerator([
    ...nodes.map(({ machineName }) => machineName),
    ...(plan?.hosts.keys() ?? []),
    ...usedAddresses,
  ]);
  const freeName = freeNameGenerator(nodes.flatMap(({ name, domains }) => [name, ...domains.values()]));
  return orders.flatMap(({ component, add }) => {
    const present = instancesOf(cluster, component);
    // Each entry of `add` asks for nodes in one location, modelled on the existing instance `like`.
    const entries = add.map((entry) => ({ ...entry, like: present.find(({ id }) => id === entry.like) }));
    // One machine may run stores for different placement rules (tiers), and then has one entry per tier. Group these
    // entries by their location and by the host of `like`.
    const entriesByMachineKind = groupBy(entries, ({ like, labels }) =>
      [like?.host?.value, ...levels.map((key) => labels[key])].join(),
    );
    return [...entriesByMachineKind.values()].flatMap((tierEntries) => {
      const [{ labels, like }] = tierEntries;
      const templates =
        like?.host === undefined ? [like] : present.filter(({ host }) => host?.value === like.host?.value);
      const nearest = nearestNode(description, component, labels);
      const hostKey = levels.find(isMachineLevel) ?? levels.at(-1);
      const count = Math.round(tierEntries.reduce((total, { machines }) => total + machines, 0));
      return Array.from({ length: count }, (): NewMachine => {
        const address = freeAddress(nearest?.machineName ?? '10.0.1.1');
        // If the nearest machine has a host label, the new machine needs one too, and follows the same naming.
        const nearestHostLabel =
          hostKey === undefined || hostKey in labels || nearest === undefined
            ? undefined
            : domainOf(nearest, hostKey);
        const hostLabels =
          hostKey === undefined || nearestHostLabel === undefined
            ? {}
            : { [hostKey]: nearestHostLabel === nearest?.address ? address : freeName(nearestHostLabel) };
        const commonLabels = Object.entries(labels).filter(([key, value]) =>
          tierEntries.every((entry) => entry.labels[key] === value),
        );
        const processes = templates.map((template) => ({
          like: template,
          labels: { ...Object.fromEntries(commonLabels), ...hostLabels },
          name: template?.name && freeName(template.name.value),
        }));
        return { component, address, processes };
      });
    });
  });
}

/** Returns the node whose location best matches `labels`. Prefers the same component, and then the last in the file. */
function nearestNode({ nodes }: Description, component: Component, labels: NewNodes['labels']) {
  let candidates = nodes;
  for (const [key, value] of Object.entries(labels)) {
    const nearer = candidates.filter((node) => domainOf(node, key) === value);
    if (nearer.length > 0) candidates = nearer;
  }
  return (
    candidates.findLast(({ role }) => role === roleOf(component)) ??
    candidates.findLast(({ role }) => role === 'tikv') ??
    candidates.at(-1)
  );
}

/** Returns a function that counts up from a name to the next free name, and never returns a name twice. */
function freeNameGenerator(used: readonly string[]): (after: string) => string {
  const taken = new Set(used.map((name) => name.toLowerCase()));
  return (after) => {
    let name = successor(after);
    while (taken.has(name.toLowerCase())) name = successor(name);
    taken.add(name.toLowerCase());
    return name;
  };
}

/** Returns the next IPv4 address, IPv6 address or host name. */
function successor(name: string): string {
  if (/^\d{1,3}(?:\.\d{1,3}){3}$/.test(name)) {
    const [a = 0, b = 0, c = 0, d = 0] = name.split('.').map(Number);
    if (d < 254) return [a, b, c, d + 1].join('.');
    return (c < 255 ? [a, b, c + 1, 1] : [a, b + 1, 0, 1]).join('.');
  }
  if (name.includes(':'))
    return name.replace(/[\da-f]*$/i, (group) => (BigInt(`0x0${group}`) + 1n).toString(16));
  // Only the first part of a DNS name identifies the machine.
  return name.replace(/^[^.]*/, (hostPart) =>
    /\d/.test(hostPart)
      ? hostPart.replace(/\d+(?=\D*$)/, (digits) => String(BigInt(digits) + 1n).padStart(digits.length, '0'))
      : `${hostPart}-2`,
  );
}
