/** Prints the room for data of several versions of a cluster in one measure, for `compare` and `change`. */

import { type Message, message, tr, type Wording } from '../../../base/messages/message';
import { byteUnitOf, printBytes, printMostBytes } from '../../../base/units/print';
import { dataMeasures, dataPerByteOf } from '../../../input/formats/plan/other-sizes';
import type { DataUnit, Holds } from '../size-result';
import type { ComparedOption } from './compare-result';

/** Smaller differences between two versions are within the error of the estimates. */
export const notableShare = 0.1;

export interface RoomUnit extends Pick<DataUnit, 'family'> {
  /** True to print the size before compression. The space on disk misleads if the replicas or the space for a byte differ. */
  readonly asData: boolean;
  /** The factor by which the data is larger on disk than that size assumes. */
  readonly enlarged?: number;
}

type Room = Pick<Holds, 'usedBytes' | 'innodbSize'>;

const estimate = tr('about {bytes} before compression');

/** Returns the figure alone, such as `7.1 TB`. */
export function roomFigure(room: Room, { asData, family, enlarged = 1 }: RoomUnit): Wording {
  if (!asData || !room.innodbSize) return printMostBytes(room.usedBytes ?? 0, family);
  // Unlike `data`, the size in MySQL is also known without the room for a repair.
  const bytes = (room.innodbSize.mid * dataPerByteOf('innodbSize')) / enlarged;
  const { size } = byteUnitOf(bytes, family);
  return printBytes(Number((bytes / size).toPrecision(2)) * size, family);
}

/** Returns the figure with its measure, such as `7.1 TB on disk`. */
export function roomText(room: Room, unit: RoomUnit): Message {
  return message(unit.asData ? estimate : dataMeasures.sizeOnDisk.amount, { bytes: roomFigure(room, unit) });
}

const orWithRepair = tr('{room}, or {less} with automatic repair');

/** Returns the room if none is kept for a repair. */
export function withoutRepair(
  holds: Pick<Holds, 'usedBytesWithoutRepair' | 'innodbSizeWithoutRepair'>,
): Room {
  return { usedBytes: holds.usedBytesWithoutRepair, innodbSize: holds.innodbSizeWithoutRepair };
}

/** Adds the room with a repair to words about the room without one: `4.7 TB, or 2.3 TB with automatic repair`. */
export function bothRooms(room: Wording, holds: Room, unit: RoomUnit): Message {
  return message(orWithRepair, { room, less: roomFigure(holds, unit) });
}

type Repairing = Pick<ComparedOption, 'holds' | 'canRepair'>;

/** Returns true if only `one` can repair a store, and the room for that leaves it hardly more for data than `other` has. */
export function buysOnlyRepair({ canRepair, holds }: Repairing, other: Repairing): boolean {
  if (!canRepair || other.canRepair !== false || !holds?.data || !other.holds?.data) return false;
  return (
    holds.data.mid < (1 + notableShare) * other.holds.data.mid &&
    holds.usedBytes !== holds.usedBytesWithoutRepair
  );
}

/** Returns true if no file gives the disk of some TiKV, so that the room rests on the recommended one. */
export function assumesDisks({ assumed }: Pick<Holds, 'assumed'>): boolean {
  return assumed.some(({ key }) => key.endsWith('.disk'));
}
