/** Adds the space budgets to the verdict of `size`: the size that an unknown disk needs, and disks that are too small. */

import { advisedStoreBytes } from '../../../base/facts/hardware';
import { type Message, message, tr } from '../../../base/messages/message';
import { printBytes, roundedUp, roundFamily } from '../../../base/units/print';
import type { Cluster } from '../../../input/cluster/cluster';
import { spaceBudgetsOf } from '../../../model/budgets/disk/space';
import type { Description } from '../../../model/description/describe';
import { budgetMark, storeComponents } from '../../../model/results/budget';
import type { Component } from '../../../model/results/size-result';
import { type Check, type Trouble, trouble } from '../../../model/results/verdict';
import { componentNames, instancesOf, roleOf } from '../../../model/sizing/components';

const messages = {
  store: tr('Each store needs a disk of at least {size}'),
  huge: tr('Each store needs a disk of at least {size}, more than the advised 4 TB'),
  each: tr('Each {name} needs a disk of at least {size}'),
  one: tr('{scope} needs a disk of at least {size}'),
  ask: tr('The size of some disks is unknown. Give it in the plan as {keys}.'),
  smallFirst: tr(
    'TiFlash {id} can use only {usable} of its {all}: its first disk, {path}, has {size}. Put a disk with 10 % of the total first before you add nodes.',
  ),
  small: {
    ...tr('The disk of {scope} is too small: {total}, needs {size}'),
    short: tr('A disk is too small: {total}, needs {size}'),
  },
};

export interface DiskOrder {
  readonly component: Component;
  /** A size that is enough for each node of the component whose disk is unknown, rounded up to three digits. */
  readonly bytes: number;
  /** The node that needs the most. Undefined if the order applies to every node of the component. */
  readonly scope: string | undefined;
}

/** Returns the disks that the nodes of TiKV and TiFlash need in `month`, if no file gives their size. */
export function diskOrdersOf(cluster: Description, month: number): DiskOrder[] {
  const { subject } = cluster.demand;
  const unknown = spaceBudgetsOf(cluster, month).filter(
    ({ totalBytes, leastBytes }) => totalBytes === null && leastBytes > 0,
  );
  return storeComponents.flatMap((component) => {
    const own = unknown.filter(({ components }) => components.includes(component));
    const [most] = own.sort((a, b) => b.leastBytes - a.leastBytes);
    if (most === undefined) return [];
    const isEach = own.length === instancesOf(subject.cluster, component).length;
    return [
      {
        component,
        bytes: roundedUp(most.leastBytes),
        scope: isEach ? undefined : most.scope,
      },
    ];
  });
}

/** Returns a message like `Each store needs a disk of at least 2.2 TB` for each order of disks. */
export function diskOrderMessages(cluster: Description, month: number): Message[] {
  return diskOrdersOf(cluster, month).map(({ component, bytes, scope }) => {
    const size = printBytes(bytes);
    if (scope !== undefined) return message(messages.one, { scope, size });
    if (component !== 'tikv') return message(messages.each, { name: componentNames[component], size });
    return message(bytes > advisedStoreBytes ? messages.huge : messages.store, { size });
  });
}

/** Returns the condition `disks`. It skips the components in `ordered`, because their new nodes add the space. */
export function diskCheck(cluster: Description, horizon: number, ordered: readonly Component[]): Check {
  const [unknown] = diskOrderMessages(cluster, horizon);
  const small = tooSmall(cluster, horizon, ordered);
  return {
    what: 'disks',
    trouble: small?.status === 'failed' || unknown === undefined ? small : trouble('unknown', unknown),
    rests: [{ sources: missingKeys(cluster, horizon) }],
  };
}

/** Returns a note on how to state the unknown disks in the plan. */
export function unknownDiskNotes(cluster: Description, horizon: number): Message[] {
  const keys = missingKeys(cluster, horizon);
  return keys.length === 0 ? [] : [message(messages.ask, { keys: keys.join(', ') })];
}

function missingKeys(cluster: Description, horizon: number): string[] {
  return [
    ...new Set(diskOrdersOf(cluster, horizon).map(({ component }) => `hardware.${roleOf(component)}.disk`)),
  ];
}

function tooSmall(cluster: Description, horizon: number, ordered: readonly Component[]): Trouble | undefined {
  const fullIn = (month: number) =>
    spaceBudgetsOf(cluster, month).filter(
      ({ status, components }) => status === 'failed' && !ordered.some((one) => components.includes(one)),
    );
  const [first] = fullIn(horizon);
  if (first === undefined) return undefined;
  const failing = fullIn(0).find((one) => budgetMark(one) === 'failed');
  const { scope, totalBytes, leastBytes } =
    fullIn(horizon).find((one) => one.scope === failing?.scope) ?? first;
  const family = roundFamily(totalBytes ?? 0);
  const args = {
    scope,
    total: printBytes(totalBytes ?? 0, family),
    size: printBytes(leastBytes, family),
  };
  const found = trouble(failing === undefined ? 'warning' : 'failed', message(messages.small, args));
  return { ...found, amount: leastBytes / (totalBytes || 1) };
}

/** Returns a note on the first TiFlash node whose small first disk limits its capacity. More nodes would not help it. */
export function smallFirstDiskNotes({ instances }: Cluster): Message[] {
  const node = instances.find(({ resources }) => resources.smallFirstDisk !== undefined);
  const { smallFirstDisk: disk, diskBytes } = node?.resources ?? {};
  if (node === undefined || disk === undefined || diskBytes === undefined) return [];
  return [
    message(messages.smallFirst, {
      id: node.id,
      path: disk.path,
      size: printBytes(disk.sizeBytes),
      usable: printBytes(diskBytes.value),
      all: printBytes(disk.allBytes),
    }),
  ];
}
