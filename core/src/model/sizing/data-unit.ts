/** Prints amounts of data as the user stated them: in the same kind of size, and in the same units. */

import { type Message, message, tr } from '../../base/messages/message';
import { daySeconds } from '../../base/units/factors';
import { byteUnitOf, printBytes, printBytesRange, printMostBytes, printNumber } from '../../base/units/print';
import type { Interval } from '../../base/units/quantity';
import { dataMeasures, dataPerByteOf, shownPerStatedByte } from '../../input/formats/plan/other-sizes';
import type { DataUnit } from '../results/size-result';
import { sources } from './assumptions';
import type { Demand } from './demand';
import { familiesOf } from './families';
import { partlyScaled } from './forecast/growing';
import { copiesInStoredSize } from './stored-copies';

/**
 * Returns the unit in which every answer, lens, hint and slider shows a cluster's data. It is that of the size which the
 * plan states. What PD has counted is shown as space on disk, and so is the room of a cluster without data.
 */
export function dataUnitOf({ subject, sheet }: Pick<Demand, 'subject' | 'sheet'>): DataUnit {
  const { cluster, plan, measured, workload, replicas } = subject;
  const copies = copiesInStoredSize(subject);
  const common = {
    family: familiesOf(cluster, plan).data,
    ...(copies < replicas && { measuredCopies: copies }),
  };
  const data = workload.given.get('data');
  const statedKind = data?.source !== sources.counted ? plan?.workload.dataFrom : undefined;
  const statesBytes = workload.knowsData || plan?.workload.growth?.value.dimension === 'byteRate';
  const kind = statedKind ?? (statesBytes ? undefined : 'sizeOnDisk');
  if (kind !== undefined)
    return { kind, factor: shownPerStatedByte(kind, replicas) / dataPerByteOf(kind), ...common };
  // A proposal keeps the `otherBytes` of a dump whose measurements it has moved into the plan.
  const isMeasured =
    data?.source === sources.measured || data?.source === sources.counted || cluster.otherBytes?.size;
  const usedBytes = measured.usedBytes?.value.mid;
  if (!isMeasured || !data?.value.mid || !usedBytes) return { kind: 'data', factor: 1, ...common };
  const fixedBytes = usedBytes * partlyScaled(sheet, 'stored', 0);
  return {
    kind: 'sizeOnDisk',
    factor: (usedBytes - fixedBytes) / data.value.mid,
    ...(fixedBytes > 0 && { fixedBytes }),
    ...common,
  };
}

/** Prints logical bytes in the user's unit, such as `130 TB`, with at most `digits` significant digits. */
export function printInDataUnit(
  dataBytes: number,
  { factor, fixedBytes = 0, family }: DataUnit,
  digits?: number,
): string {
  const bytes = fixedBytes + dataBytes * factor;
  const { size } = byteUnitOf(bytes, family);
  return printBytes(size * Number((bytes / size).toPrecision(digits ?? 12)), family);
}

/** Prints a growth of logical bytes in the user's unit. */
export function printGrowthInDataUnit(dataBytes: number, unit: DataUnit): string {
  return printInDataUnit(dataBytes, { ...unit, fixedBytes: 0 });
}

/** Prints a day's growth at a rate in logical bytes per second. A growth that is stated on disk stays in that measure. */
export function printedGrowth(rate: number, demand: Demand): Message | string {
  const unit = dataUnitOf(demand);
  if (!demand.forecast.rates.growth?.isOnDisk) return printGrowthInDataUnit(rate * daySeconds, unit);
  const onDisk = shownPerStatedByte('sizeOnDisk', demand.subject.replicas) / dataPerByteOf('sizeOnDisk');
  return message(dataMeasures.sizeOnDisk.amount, {
    bytes: printBytes(rate * daySeconds * onDisk, unit.family),
  });
}

/** Prints logical bytes in the user's unit, and names the kind of size: `130 TB on disk`. */
export function dataAmount(dataBytes: number, unit: DataUnit, digits?: number): Message {
  return message(dataMeasures[unit.kind].amount, { bytes: printInDataUnit(dataBytes, unit, digits) });
}

/** Returns true if the high estimate exceeds the low one by more than 20 %. */
export function isRough({ low, high }: Interval): boolean {
  return high > 1.2 * low;
}

/** Prints an amount of data in the plan's measure. A rough one is a range, because compression decides it. */
export function dataRange(most: Interval, unit: DataUnit): Message {
  const { kind, factor, fixedBytes = 0, family } = unit;
  const shown = (bytes: number) => fixedBytes + bytes * factor;
  // A range that begins at nothing is no guide, so the middle estimate stands for it.
  if (most.low <= 0 && most.mid > 0) return message(roughly, { value: dataAmount(most.mid, unit, 2) });
  const bytes = isRough(most)
    ? printBytesRange({ low: shown(most.low), high: shown(most.high) }, family)
    : printMostBytes(shown(most.mid), family);
  return message(dataMeasures[kind].amount, { bytes });
}

/** Prints today's data in the user's unit, and names the kind of size. */
export function statedAmount(demand: Demand): Message {
  return dataAmount(demand.subject.workload.given.get('data')?.value.mid ?? 0, dataUnitOf(demand));
}

const roughly = tr('about {value}');

const scaledSize = tr(
  'The given {stated} on disk count as three replicas, so {replicas} replicas take {scaled}. If you measured that size on this cluster, multiply it by 3/{replicas}, or set observed.storeUsed to the used space of one store.',
);

/** Returns a note if a stated size on disk is scaled to another number of replicas. A measurement outranks that size. */
export function scaledSizeNotes({ subject: { cluster, plan, measured, replicas } }: Demand): Message[] {
  const { data, dataFrom = 'data' } = plan?.workload ?? {};
  const factor = shownPerStatedByte(dataFrom, replicas);
  if (!data?.value.mid || factor === 1 || measured.usedBytes !== undefined) return [];
  const print = (scale: number) =>
    printBytes((scale * data.value.mid) / dataPerByteOf(dataFrom), familiesOf(cluster, plan).data);
  return [message(scaledSize, { stated: print(1), scaled: print(factor), replicas: printNumber(replicas) })];
}
