/** Finds out whether a change leaves much less room for an unknown amount of data. */

import type { MessageArguments, Wording } from '../../base/messages/message';
import type { Description } from '../../model/description/describe';
import {
  bothRooms,
  notableShare,
  roomFigure,
  roomText,
  withoutRepair,
} from '../../model/results/proposal/room-text';
import { differsInSpace } from '../../model/results/proposal/space-ratio';
import { dataUnitOf } from '../../model/sizing/data-unit';
import { storingOf } from '../../model/sizing/engine';
import { holdsOf } from '../size/holds/holds';
import type { Sides } from './sides';

/**
 * Returns the figures `room` and `before`, or undefined if the room stays or a file gives the data. The room for a repair
 * does not decide that, because better labels ask for more of it and endanger no data. The figures name it, as `compare`
 * and `size` keep it free.
 */
export function lostRoom({ today: { described: today }, end }: Sides): MessageArguments | undefined {
  if (!today.data.isAssumed) return undefined;
  const [before, after] = [roomIn(today), roomIn(end())];
  if (!before.innodbSize || !after.innodbSize) return undefined;
  if (after.innodbSize.mid >= before.innodbSize.mid * (1 - notableShare)) return undefined;
  const asData = before.copies !== after.copies || differsInSpace(before, after);
  const unit = { family: dataUnitOf(today.demand).family, asData };
  const withRepair = (room: Wording, described: Description) => {
    const holds = holdsOf(described);
    const isSame = roomFigure(holds, unit) === roomFigure(withoutRepair(holds), unit);
    return isSame || !holds.usedBytes ? room : bothRooms(room, holds, unit);
  };
  return {
    room: withRepair(roomText(after, unit), end()),
    before: withRepair(roomFigure(before, unit), today),
  };
}

function roomIn(described: Description) {
  return {
    ...withoutRepair(holdsOf(described)),
    copies: described.demand.subject.copies,
    ...storingOf(described.demand),
  };
}
