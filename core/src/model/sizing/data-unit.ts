/** Prints amounts of data as the user stated them: in the same kind of size, and in the same units. */

import { type Message, message } from '../../base/messages/message';
import { byteUnitOf, printBytes } from '../../base/units/print';
import { dataMeasures, dataPerByteOf, shownPerStatedByte } from '../../input/formats/plan/other-sizes';
import type { DataUnit } from '../results/size-result';
import { sources } from './assumptions';
import { familiesOf } from './families';
import { copiesInStoredSize } from './measured/formulas';
import type { Subject } from './subject';

/** Returns the kind and the units of the size that the plan states. Data that PD has counted is logical. */
export function dataUnitOf(subject: Subject): DataUnit {
  const { cluster, plan, measured, workload, replicas } = subject;
  const copies = copiesInStoredSize(subject);
  const common = {
    family: familiesOf(cluster, plan).data,
    ...(copies < replicas && { measuredCopies: copies }),
  };
  const data = workload.given.get('data');
  const kind = measured.dataBytes === undefined ? plan?.workload.dataFrom : undefined;
  if (kind !== undefined)
    return { kind, factor: shownPerStatedByte(kind, replicas) / dataPerByteOf(kind), ...common };
  // The plan gives only `observed.storeUsed`, and the data is estimated from the measurements.
  if (data?.source === sources.measured && data.value.mid > 0 && measured.usedBytes !== undefined)
    return { kind: 'sizeOnDisk', factor: measured.usedBytes.value.mid / data.value.mid, ...common };
  return { kind: 'data', factor: 1, ...common };
}

/** Prints logical bytes in the user's unit, such as `130 TB`, with at most `digits` significant digits. */
export function printInDataUnit(dataBytes: number, { factor, family }: DataUnit, digits?: number): string {
  const bytes = dataBytes * factor;
  const { size } = byteUnitOf(bytes, family);
  return printBytes(size * Number((bytes / size).toPrecision(digits ?? 12)), family);
}

/** Prints logical bytes in the user's unit, and names the kind of size: `130 TB on disk`. */
export function dataAmount(dataBytes: number, unit: DataUnit, digits?: number): Message {
  return message(dataMeasures[unit.kind].amount, { bytes: printInDataUnit(dataBytes, unit, digits) });
}

/** Prints today's data in the user's unit, and names the kind of size. */
export function statedAmount(subject: Subject): Message {
  return dataAmount(subject.workload.given.get('data')?.value.mid ?? 0, dataUnitOf(subject));
}
