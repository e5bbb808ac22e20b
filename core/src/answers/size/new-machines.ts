/** Generates the new machines of an order, with stand-ins for their addresses. */

import { cached, groupBy } from '../../base/collections/maps';
import type { Instance } from '../../input/cluster/cluster';
import { isMachineLevel, mayNameMachines } from '../../input/cluster/level-names';
import { standInGenerator } from '../../input/cluster/stand-ins';
import type { Description } from '../../model/description/describe';
import { domainOf, type Node } from '../../model/description/nodes';
import type { Component, NewNodes } from '../../model/results/size-result';
import { instancesOf, roleOf } from '../../model/sizing/components';
import type { Addressing } from '../../workspace/proposal/proposal';
import type { Order } from './order';

export interface NewProcess {
  /** The existing instance whose settings the process copies. Undefined for the first of a component. */
  readonly like: Instance | undefined;
  /** The labels, including the machine's own host label. */
  readonly labels: NewNodes['labels'];
  readonly name: string | undefined;
}

export interface NewMachine {
  /** The main component. A copy of a shared machine also has processes of others. */
  readonly component: Component;
  readonly address: string;
  readonly processes: readonly NewProcess[];
}

export type Ordered = readonly Pick<Order, 'component' | 'add'>[];

/** Returns the new machines of some orders. */
export function newMachinesOf(described: Description, orders: Ordered, addressing: Addressing): NewMachine[] {
  const { levels } = described;
  const { cluster } = described.demand.subject;
  const newMachine = machineMaker(described, addressing);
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
      const count = Math.round(tierEntries.reduce((total, { machines }) => total + machines, 0));
      const commonLabels = Object.entries(labels).filter(([key, value]) =>
        tierEntries.every((entry) => entry.labels[key] === value),
      );
      return Array.from({ length: count }, () =>
        newMachine(component, templates, Object.fromEntries(commonLabels)),
      );
    });
  });
}

/**
 * Returns a function that makes a machine with a process for each template, in the location that `labels` give. A
 * stand-in is both its address and its host label. An example address and its label count up from the nearest machine's.
 */
export function machineMaker(described: Description, { usedAddresses, newAddresses }: Addressing) {
  const { nodes, levels } = described;
  const addresses = [
    ...nodes.map(({ machineName }) => machineName),
    ...(described.demand.subject.plan?.hosts.keys() ?? []),
    ...usedAddresses,
  ];
  const names = nodes.flatMap(({ name, domains }) => [name, ...domains.values()]);
  const usesStandIns = newAddresses !== 'examples';
  const freeStandIn = standInGenerator([...addresses, ...names]);
  const freeAddress = freeNameGenerator(addresses);
  const freeName = freeNameGenerator(names);
  const hostKey = levels.find(isMachineLevel) ?? levels.at(-1);
  const nearestByLocation = new Map<string, Node | undefined>();
  return (
    component: Component,
    templates: readonly (Instance | undefined)[],
    labels: NewNodes['labels'],
  ): NewMachine => {
    const nearest = cached(nearestByLocation, JSON.stringify([component, labels]), () =>
      nearestNode(described, component, labels),
    );
    const address = usesStandIns ? freeStandIn(component) : freeAddress(nearest?.machineName ?? '10.0.1.1');
    // If the nearest machine has a host label, the new machine needs one too.
    const nearestHostLabel =
      hostKey === undefined || hostKey in labels || nearest === undefined
        ? undefined
        : domainOf(nearest, hostKey);
    const isAddress = (key: string) =>
      nearestHostLabel === nearest?.address || (usesStandIns && mayNameMachines(key));
    const hostLabels =
      hostKey === undefined || nearestHostLabel === undefined
        ? {}
        : { [hostKey]: isAddress(hostKey) ? address : freeName(nearestHostLabel) };
    const processes = templates.map((template) => {
      // A template may have a host label although PD has no such level, or the nearest machine has none.
      const ownKey = template?.labels.find(({ key }) => isMachineLevel(key))?.key;
      const all = { ...labels, ...hostLabels };
      return {
        like: template,
        labels:
          !usesStandIns || ownKey === undefined || Object.keys(all).some(isMachineLevel)
            ? all
            : { ...all, [ownKey]: address },
        name: template?.name && freeName(template.name.value),
      };
    });
    return { component, address, processes };
  };
}

const ipv4Pattern = /^\d{1,3}(?:\.\d{1,3}){3}$/;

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
  if (ipv4Pattern.test(name)) {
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
