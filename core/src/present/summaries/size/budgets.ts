/** Formats the budgets of memory, disks and S3 for table cells, summary lines and bars. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { advisedPdBytes } from '../../../base/facts/hardware';
import {
  formatIn,
  type Language,
  type Message,
  message,
  render,
  tr,
  translate,
} from '../../../base/messages/message';
import {
  naturalByteFamily,
  printBytes,
  printHardwareBytes,
  printUse,
  roundUpToPrintedBytes,
} from '../../../base/units/print';
import type { ByteFamily } from '../../../base/units/unit';
import { partNames } from '../../../model/budgets/part-names';
import {
  type Budget,
  type BudgetPart,
  budgetMark,
  type MemoryUse,
  storeComponents,
} from '../../../model/results/budget';
import { statusMarks } from '../../../model/results/outcome';
import type { Component } from '../../../model/results/resource';
import type { QuickSizeResult, SizeResult } from '../../../model/results/size-result';
import { isWorse } from '../../../model/results/verdict';
import { componentNames } from '../../../model/sizing/components';
import type { Cell } from '../../summary';

type PartName = BudgetPart['name'];

const messages = {
  andGuessed: tr('{use} + {bytes} guessed'),
  of: tr('{used} of {total}'),
  needs: tr('needs ≥ {bytes}'),
  needsMemory: tr('needs {bytes}'),
  recommended: tr('{bytes} recommended'),
  alsoAdvised: tr('{bytes} requested, {advice}'),
  requested: tr('{use} requested'),
  limitOf: tr('limit {bytes} of {total}'),
  measured: tr('{use}, measured'),
  monitoring: tr('Monitoring'),
  memory: tr('Memory of {names}'),
  disk: tr('Disk of {names}'),
  s3: tr('S3 of TiFlash'),
  alike: tr('{scope} and {count} more'),
};

/** The total of all parts with the same name in one budget. */
export interface NamedPart {
  readonly name: PartName;
  readonly label: string;
  readonly bytes: number;
  readonly text: string;
}

/** Returns false if the budget's largest part is unknown: the data on a store's disk, or TiKV's block cache. */
export function isMainPartKnown({ resource, components, parts, neededBytes }: Budget): boolean {
  const hasPart = (name: PartName) => parts.some((part) => part.name === name && part.bytes.mid > 0);
  if (resource === 'memory') return hasPart('block-cache') || !components.includes('tikv');
  // A store's disk has a `reserve` part only if the amount of its data is known.
  const isStoreDisk =
    resource === 'disk' && components.some((component) => component === 'tikv' || component === 'tiflash');
  return isStoreDisk ? hasPart('reserve') : neededBytes.mid > 0;
}

/** Returns the tightest of a component's budgets for a resource. */
export function tightestBudgetOf(
  budgets: readonly Budget[],
  resource: Budget['resource'],
  component: Component,
): Budget | undefined {
  return tightestBudget(
    budgets.filter((budget) => budget.resource === resource && budget.components.includes(component)),
  );
}

/** Returns the budget with the worst status. A tie goes to the fullest, or to the largest need if the size is unknown. */
export function tightestBudget<AnyBudget extends Omit<Budget, 'count'>>(
  budgets: readonly AnyBudget[],
): AnyBudget | undefined {
  const printed = (budget: AnyBudget) =>
    budget.totalBytes === null
      ? (budget.advisedBytes ?? budget.neededBytes.mid)
      : usedBytesOf(budget) / budget.totalBytes;
  const isTighter = (budget: AnyBudget, other: AnyBudget) =>
    budget.status === other.status ? printed(budget) > printed(other) : isWorse(budget.status, other.status);
  return budgets.reduce(
    (tightestSoFar, budget) => (tightestSoFar && !isTighter(budget, tightestSoFar) ? tightestSoFar : budget),
    budgets[0],
  );
}

/**
 * Returns the budget whose use stands for a role. Of disks, this is the fullest one with the worst status of all,
 * because an emptier disk can be the one that lacks room for a repair.
 */
export function fullestBudget<AnyBudget extends Omit<Budget, 'count'>>(
  budgets: readonly AnyBudget[],
): AnyBudget | undefined {
  const tightest = tightestBudget(budgets);
  if (tightest?.resource !== 'disk' || tightest.totalBytes === null) return tightest;
  const { status } = tightest;
  return tightestBudget(
    budgets.flatMap((budget) => (budget.totalBytes === null ? [] : { ...budget, status })),
  );
}

/** Returns the budget's parts summed by name, without the empty ones. */
export function namedParts(budget: Budget, language: Language): NamedPart[] {
  const partOrder = Object.keys(partNames);
  return [...groupBy(budget.parts, ({ name }) => name)]
    .sort(([a], [b]) => partOrder.indexOf(a) - partOrder.indexOf(b))
    .flatMap(([name, sameNamedParts]) => {
      const bytes = sum(sameNamedParts.map((part) => part.bytes.mid));
      return bytes > 0
        ? [
            {
              name,
              label: translate(partNames[name], language),
              bytes,
              text: printBudgetBytes(budget, bytes),
            },
          ]
        : [];
    });
}

/** Formats bytes in binary or decimal units, whichever make the budget's total a round number: 64 GiB, but 4 TB. */
export function printBudgetBytes(budget: Budget, bytes: number): string {
  return printBytes(bytes, unitFamilyOf(budget));
}

/** Formats bytes like `printBudgetBytes`, with two significant digits. */
export function printBudgetBytesRoughly(budget: Budget, bytes: number): string {
  return printBytes(bytes, unitFamilyOf(budget), 'rough');
}

/** Returns the units in which a budget is printed. */
export function unitFamilyOf({ resource, totalBytes }: Pick<Budget, 'resource' | 'totalBytes'>): ByteFamily {
  if (totalBytes !== null) return naturalByteFamily(totalBytes);
  return resource === 'memory' ? 'binary' : 'decimal';
}

/** Returns the bytes in use, without the space that a disk keeps free for repairs and as a reserve. */
export function usedBytesOf({ parts }: Pick<Budget, 'parts'>): number {
  return sum(parts.map(({ name, bytes }) => (name === 'repair' || name === 'reserve' ? 0 : bytes.mid)));
}

/** Prints a use such as `73 % of 2 TB`. A stated fill stays as it was stated, and guessed files stand beside it. */
export function printBudgetUse(
  budget: Pick<Budget, 'parts' | 'guessedBytes' | 'statedFill'>,
  totalBytes: number,
): Message {
  const { guessedBytes, statedFill } = budget;
  if (guessedBytes === undefined || statedFill === undefined)
    return printUse(usedBytesOf(budget), totalBytes);
  return message(messages.andGuessed, {
    use: printUse(statedFill * totalBytes, totalBytes),
    bytes: printBytes(guessedBytes, 'decimal', 'rough'),
  });
}

/** Returns a cell such as `73 % of 64 GiB`. If the total is unknown, it shows the size to buy for the horizon. */
export function budgetUseCell(result: QuickSizeResult, budget: Budget, language: Language): Cell {
  const status = budgetMark(budget);
  const { totalBytes } = budget;
  const later = budgetAtHorizon(result, budget) ?? budget;
  const text =
    tidbMemoryText(budget, result.memoryUse, language) ??
    (totalBytes && isMainPartKnown(budget)
      ? render(printBudgetUse(budget, totalBytes), language)
      : (unknownMemoryText(budget, later, language) ??
        printUsedOfTotal(budget, later.neededBytes.mid, language)));
  return status === 'ok' || status === 'unknown' ? text : { text: `${statusMarks[status]} ${text}`, status };
}

/**
 * Returns what a Pod requests and what to buy, for memory whose size no file gives. Only a calculated size is called a
 * need. `later` is the same budget at the horizon.
 */
export function unknownMemoryText(
  today: Pick<Budget, 'parts'>,
  { advisedBytes, isAdvisedByNeed, requestedBytes }: Omit<Budget, 'count'>,
  language: Language,
): string | undefined {
  const format = formatIn(language);
  if (advisedBytes === undefined)
    return requestedBytes
      ? format(messages.requested, { use: printUse(usedBytesOf(today), requestedBytes) })
      : undefined;
  const advice = format(isAdvisedByNeed ? messages.needsMemory : messages.recommended, {
    bytes: printHardwareBytes(advisedBytes),
  });
  if (requestedBytes === undefined) return advice;
  const bytes = printHardwareBytes(requestedBytes);
  return requestedBytes < advisedBytes
    ? format(messages.alsoAdvised, { bytes, advice })
    : format(messages.requested, { use: bytes });
}

/**
 * Returns what was measured of TiDB's memory, or else its limit. The estimate leaves out large queries, so its share
 * would invite buying too little. Undefined for other budgets, for an unknown size, and if even the estimate is too much.
 */
export function tidbMemoryText(
  {
    resource,
    components,
    status,
    totalBytes,
    limitBytes,
    requestedBytes,
    advisedBytes,
  }: Omit<Budget, 'count'>,
  measurements: readonly Pick<MemoryUse, 'role' | 'observedBytes'>[],
  language: Language,
): string | undefined {
  if (resource !== 'memory' || !components.includes('tidb') || status === 'failed') return undefined;
  // Beside a store, the budget is mostly that store's.
  if (components.some((component) => storeComponents.includes(component))) return undefined;
  const format = formatIn(language);
  const measuredBytes = measurements.find(({ role }) => role === 'tidb')?.observedBytes;
  const sizeBytes = totalBytes ?? (advisedBytes === undefined ? requestedBytes : undefined);
  if (measuredBytes !== undefined) {
    const use = sizeBytes ? printUse(measuredBytes, sizeBytes) : printHardwareBytes(measuredBytes);
    return format(messages.measured, { use });
  }
  if (!sizeBytes) return undefined;
  const total = printHardwareBytes(sizeBytes);
  if (totalBytes === null) return format(messages.requested, { use: total });
  const bytes = printBytes(limitBytes ?? totalBytes, naturalByteFamily(totalBytes));
  return format(messages.limitOf, { bytes: withoutUnitOf(total, bytes), total });
}

/** Drops the unit of a printed size if `total` has the same one. */
export function withoutUnitOf(total: string, size: string): string {
  const [number = size, unit] = size.split(' ');
  return total.endsWith(` ${unit}`) ? number : size;
}

/** Formats bytes as "used of total", or as the disk to buy if the total is unknown. */
export function printUsedOfTotal(budget: Budget, bytes: number, language: Language): string {
  const format = formatIn(language);
  const used = isMainPartKnown(budget) ? printBudgetBytes(budget, bytes) : '?';
  if (
    budget.resource === 's3' ||
    (budget.totalBytes === null && (used === '?' || budget.resource === 'memory'))
  )
    return used;
  if (budget.totalBytes === null) {
    // PD's reserve fills its disk up to the size that the documentation advises.
    const isQuoted = budget.components.join() === 'pd' && Math.round(bytes) === advisedPdBytes;
    return format(isQuoted ? messages.recommended : messages.needs, {
      bytes: printBytes(roundUpToPrintedBytes(bytes)),
    });
  }
  const total = printBudgetBytes(budget, budget.totalBytes);
  return format(messages.of, { used: withoutUnitOf(total, used), total });
}

/** Returns a component's name for a table or a title. Sentences that count nodes use `componentNames` instead. */
export function componentName(component: Component, language: Language): string {
  return component === 'monitoring' ? translate(messages.monitoring, language) : componentNames[component];
}

/** Returns a title such as `Memory of TiKV + PD`. */
export function budgetTitle({ resource, components }: Budget, language: Language): string {
  const names = components.map((component) => componentName(component, language)).join(' + ');
  return formatIn(language)(messages[resource], { names });
}

/** Names the machines or disks that have this same budget, such as `10.0.1.1 and 8 more`. */
export function budgetScope({ scope, count }: Budget, language: Language): string {
  return count === 1 ? scope : formatIn(language)(messages.alike, { scope, count: count - 1 });
}

/** Returns the budget for the same resource and the same machine or disk in the last month of the horizon. */
export function budgetAtHorizon(
  { budgets }: Pick<SizeResult, 'budgets'>,
  { resource, scope }: Budget,
): Budget | undefined {
  return budgets.find((budget) => budget.resource === resource && budget.scope === scope);
}
