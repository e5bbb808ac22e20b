/**
 * Adds disk space to the verdict of the `size` command: how large the disks of unknown size must be, and which known
 * disks are too small.
 */

import { advisedStoreBytes } from '../../../base/facts/hardware';
import { type Message, message, tr } from '../../../base/messages/message';
import { naturalByteFamily, printBytes, roundUpToPrintedBytes } from '../../../base/units/print';
import type { Cluster } from '../../../input/cluster/cluster';
import { spaceBudgetsOf } from '../../../model/budgets/disk/space';
import type { Description } from '../../../model/description/describe';
import { budgetMark, storeComponents } from '../../../model/results/budget';
import type { Component } from '../../../model/results/size-result';
import { type Check, type Trouble, trouble } from '../../../model/results/verdict';
import { componentNames, instancesOf, roleOf } from '../../../model/sizing/components';
import { growsByBytes } from '../../../model/sizing/forecast/rates';
import { hasUnweighedFiles, statedFillOf } from '../../../model/sizing/measured/stated-fill';
import { judgedByStanding } from '../../conditions/guesses';
import { reserveShortageOf } from '../../conditions/reserve-shortage';

const messages = {
  store: tr('Each store needs a disk of at least {size}'),
  huge: tr('Each store needs a disk of at least {size}, more than the advised 4 TB'),
  each: tr('Each {name} needs a disk of at least {size}'),
  one: tr('{scope} needs a disk of at least {size}'),
  noDate: {
    ...tr('Cannot tell how long the disks last: a change in bytes needs their size'),
    short: tr('Storage: how large is the disk?'),
  },
  otherFiles: {
    ...tr('Cannot tell how full the disks are: the other files need their size'),
    short: tr('Storage: how large is the disk?'),
  },
  ask: tr('The size of some disks is unknown. To check them, set {keys} in the plan file.'),
  smallFirst: tr(
    'TiFlash {id} can use only {usable} of its {all}: its first disk, {path}, has {size}. Put a disk with 10 % of the total first before you add nodes.',
  ),
  others: {
    ...tr('Other files take {other} of the {total} on the disk of {scope}'),
    short: tr('Other files fill a disk'),
  },
  metrics: { ...tr('Prometheus needs a disk of {size}'), short: tr('Prometheus disk low') },
  metricsAt: tr('The disk of Prometheus at {scope} is too small: {total}, needs {size}'),
  small: {
    ...tr('The disk of {scope} is too small: {total}, needs {size}'),
    short: tr('A disk is too small: {total}, needs {size}'),
  },
};

/** The disk size that the nodes of one component need, where no file gives their size. */
export interface DiskOrder {
  readonly component: Component;
  /** A size that is enough for each node of the component whose disk is unknown, rounded up to three digits. */
  readonly bytes: number;
  /** The node that needs the most. Undefined if the order applies to every node of the component. */
  readonly scope: string | undefined;
}

/** Returns the disks that the nodes of TiKV and TiFlash need in `month`, if no file gives their size. */
export function diskOrdersOf(described: Description, month: number): DiskOrder[] {
  const { subject } = described.demand;
  const unknownDisks = spaceBudgetsOf(described, month).filter(
    ({ totalBytes, leastBytes }) => totalBytes === null && leastBytes > 0,
  );
  return storeComponents.flatMap((component) => {
    const componentDisks = unknownDisks.filter(({ components }) => components.includes(component));
    const [largest] = componentDisks.sort((a, b) => b.leastBytes - a.leastBytes);
    if (largest === undefined) return [];
    const coversAllNodes = componentDisks.length === instancesOf(subject.cluster, component).length;
    return [
      {
        component,
        bytes: roundUpToPrintedBytes(largest.leastBytes),
        scope: coversAllNodes ? undefined : largest.scope,
      },
    ];
  });
}

/** Returns a message like `Each store needs a disk of at least 2.2 TB` for each order of disks. */
export function diskOrderMessages(described: Description, month: number): Message[] {
  return diskOrdersOf(described, month).map(({ component, bytes, scope }) => {
    const size = printBytes(bytes);
    if (scope !== undefined) return message(messages.one, { scope, size });
    if (component !== 'tikv') return message(messages.each, { name: componentNames[component], size });
    return message(bytes > advisedStoreBytes ? messages.huge : messages.store, { size });
  });
}

/**
 * Returns the verdict's condition `disks`. Its `trouble` says why it does not hold. Small disks of `orderedComponents`
 * are not reported, because the ordered nodes will add space.
 */
export function diskCheck(
  described: Description,
  horizon: number,
  orderedComponents: readonly Component[],
): Check {
  const diskSizeMessage = openBesideShare(described) ?? diskOrderMessages(described, horizon)[0];
  const smallDisk =
    judgedByStanding(described, ['disk-space', 'tikv'], (one) =>
      smallDiskTrouble(one, horizon, orderedComponents),
    ) ?? reserveTrouble(described);
  return {
    what: 'disks',
    trouble:
      smallDisk?.status === 'failed' || diskSizeMessage === undefined
        ? smallDisk
        : trouble('unknown', diskSizeMessage),
    rests: [{ sources: missingKeys(described, horizon) }],
  };
}

/** Says which figure in bytes cannot be judged, if only the fill of TiKV's disks is known. */
function openBesideShare({ demand: { subject, forecast } }: Description): Message | undefined {
  if (hasUnweighedFiles(subject)) return message(messages.otherFiles);
  const hasBytes = growsByBytes(subject.plan) || forecast.data.events.length > 0;
  return hasBytes && statedFillOf(subject) ? message(messages.noDate) : undefined;
}

/** Reports disks that TiKV's reserve fills. The budgets leave every disk a little room, so they miss that for tiny data. */
function reserveTrouble(described: Description): Trouble | undefined {
  const shortage = described.demand.subject.workload.knowsData ? reserveShortageOf(described) : undefined;
  return shortage && trouble('failed', shortage.headline);
}

/** Returns true if more nodes of the `ordered` components take data off a disk. Each TiDB and PD needs its space anyway. */
export function relievesDisk(ordered: readonly Component[], onDisk: readonly Component[]): boolean {
  return ordered.some(
    (component) => component !== 'tidb' && component !== 'pd' && onDisk.includes(component),
  );
}

/** Returns a note on how to state the unknown disks in the plan. */
export function unknownDiskNotes(described: Description, horizon: number): Message[] {
  const keys = missingKeys(described, horizon);
  return keys.length === 0 ? [] : [message(messages.ask, { keys: keys.join(', ') })];
}

/** Returns the keys of the plan that would state the unknown disks. */
function missingKeys(described: Description, horizon: number): string[] {
  const roles = diskOrdersOf(described, horizon).map(({ component }) => roleOf(component));
  if (openBesideShare(described)) roles.push('tikv');
  return [...new Set(roles.map((role) => `hardware.${role}.disk`))];
}

/**
 * Reports a disk that is too small at the horizon. This is a failure if a disk is already too small today, and
 * otherwise a warning.
 */
function smallDiskTrouble(
  described: Description,
  horizon: number,
  orderedComponents: readonly Component[],
): Trouble | undefined {
  const fullDisksInMonth = (month: number) =>
    spaceBudgetsOf(described, month).filter(
      ({ status, components }) => status === 'failed' && !relievesDisk(orderedComponents, components),
    );
  const fullDisks = fullDisksInMonth(horizon);
  const first = fullDisks.find((disk) => !holdsOnlyMetrics(disk)) ?? fullDisks[0];
  if (first === undefined) return undefined;
  const failingToday = fullDisksInMonth(0).find((budget) => budgetMark(budget) === 'failed');
  // Prefer a disk that fails today. `scope` names where the disk is, and `leastBytes` is the smallest size that is
  // enough.
  const disk = fullDisks.find((budget) => budget.scope === failingToday?.scope) ?? first;
  const { scope, totalBytes, leastBytes, parts } = disk;
  // Print both sizes in the units, binary or decimal, in which the disk's size is a round number.
  const family = naturalByteFamily(totalBytes ?? 0);
  const otherBytes = parts.find(({ name }) => name === 'other')?.bytes.mid ?? 0;
  const args = {
    scope,
    other: printBytes(otherBytes, family),
    total: printBytes(totalBytes ?? 0, family),
    size: printBytes(leastBytes, family),
  };
  const amount = leastBytes / (totalBytes || 1);
  if (holdsOnlyMetrics(disk)) {
    const headlines = [messages.metricsAt, messages.metrics].map((template) => message(template, args));
    return { ...trouble('warning', ...headlines), amount, isAboutMonitoring: true };
  }
  const diskTrouble = trouble(
    failingToday === undefined ? 'warning' : 'failed',
    message(2 * otherBytes > (totalBytes ?? 0) ? messages.others : messages.small, args),
  );
  return { ...diskTrouble, amount };
}

function holdsOnlyMetrics({ components }: { readonly components: readonly Component[] }): boolean {
  return components.length > 0 && components.every((component) => component === 'monitoring');
}

/**
 * Returns a note if the capacity of a TiFlash node is limited by a small first disk, which more nodes would not change.
 * The note names only the first such node.
 */
export function smallFirstDiskNotes({ instances }: Cluster): Message[] {
  const node = instances.find(({ resources }) => resources.smallFirstDisk !== undefined);
  const { smallFirstDisk, diskBytes } = node?.resources ?? {};
  if (node === undefined || smallFirstDisk === undefined || diskBytes === undefined) return [];
  return [
    message(messages.smallFirst, {
      id: node.id,
      path: smallFirstDisk.path,
      size: printBytes(smallFirstDisk.sizeBytes),
      usable: printBytes(diskBytes.value),
      all: printBytes(smallFirstDisk.allBytes),
    }),
  ];
}
