/** Prints the room for data of several versions of a cluster in one measure, for `compare` and `change`. */

import { type Message, message, tr, type Wording } from '../../../base/messages/message';
import { printBytesRange, printMostBytes } from '../../../base/units/print';
import { dataMeasures } from '../../../input/formats/plan/other-sizes';
import type { DataUnit, Holds } from '../size-result';
import type { ComparedOption } from './compare-result';

/** Smaller differences between two versions are within the error of the estimates. */
export const notableShare = 0.1;

export interface RoomUnit extends Pick<DataUnit, 'family'> {
  /** True to print the size in MySQL. The space on disk misleads if the replicas or the space for a byte differ. */
  readonly inMysql: boolean;
  /** The factor by which the data is larger on disk than the size in MySQL assumes. */
  readonly enlarged?: number;
}

type Room = Pick<Holds, 'usedBytes' | 'innodbSize'>;

/** Returns the figure alone, such as `7.1 TB` or `4 to 12 TB`. */
export function roomFigure(room: Room, { inMysql, family, enlarged = 1 }: RoomUnit): Wording {
  return inMysql && room.innodbSize
    ? printBytesRange({ low: room.innodbSize.low / enlarged, high: room.innodbSize.high / enlarged }, family)
    : printMostBytes(room.usedBytes ?? 0, family);
}

/** Returns the figure with its measure, such as `7.1 TB on disk`. */
export function roomText(room: Room, unit: RoomUnit): Message {
  return message(dataMeasures[unit.inMysql ? 'innodbSize' : 'sizeOnDisk'].amount, {
    bytes: roomFigure(room, unit),
  });
}

const orWithRepair = tr('{room}, or {less} with automatic repair');

/** Returns the room if none is kept for a repair. */
export function withoutRepair(holds: Holds): Room {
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
