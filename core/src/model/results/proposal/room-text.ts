/** Prints the room for data of several versions of a cluster in one measure, for `compare` and `change`. */

import { type Message, message, type Wording } from '../../../base/messages/message';
import { printBytesRange, printMostBytes } from '../../../base/units/print';
import { dataMeasures } from '../../../input/formats/plan/other-sizes';
import type { DataUnit, Holds } from '../size-result';

/** Smaller differences between two versions are within the error of the estimates. */
export const notableShare = 0.1;

export interface RoomUnit extends Pick<DataUnit, 'family'> {
  /** True to print the size in MySQL. The space on disk misleads if the numbers of replicas differ. */
  readonly inMysql: boolean;
}

type Room = Pick<Holds, 'usedBytes' | 'innodbSize'>;

/** Returns the figure alone, such as `7.1 TB` or `4 to 12 TB`. */
export function roomFigure(room: Room, { inMysql, family }: RoomUnit): Wording {
  return inMysql && room.innodbSize
    ? printBytesRange(room.innodbSize, family)
    : printMostBytes(room.usedBytes ?? 0, family);
}

/** Returns the figure with its measure, such as `7.1 TB on disk`. */
export function roomText(room: Room, unit: RoomUnit): Message {
  return message(dataMeasures[unit.inMysql ? 'innodbSize' : 'sizeOnDisk'].amount, {
    bytes: roomFigure(room, unit),
  });
}

/** Returns true if no file gives the disk of some TiKV, so that the room rests on the recommended one. */
export function assumesDisks({ assumed }: Pick<Holds, 'assumed'>): boolean {
  return assumed.some(({ key }) => key.endsWith('.disk'));
}
