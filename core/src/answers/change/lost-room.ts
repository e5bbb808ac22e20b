/** Finds out whether a change leaves much less room for an unknown amount of data. */

import type { Arguments } from '../../base/messages/message';
import type { Description } from '../../model/description/describe';
import { notableShare, roomFigure, roomText } from '../../model/results/proposal/room-text';
import { differsInSpace } from '../../model/results/proposal/space-ratio';
import { dataUnitOf } from '../../model/sizing/data-unit';
import { storingOf } from '../../model/sizing/engine';
import { holdsOf } from '../size/holds/holds';
import type { Sides } from './sides';

/**
 * Returns the figures `room` and `before`, or undefined if the room stays or a file gives the data. They leave out the
 * room for a repair, because better labels ask for more of that and endanger no data.
 */
export function lostRoom({ today: { description: today }, end }: Sides): Arguments | undefined {
  if (!today.data.isAssumed) return undefined;
  const [before, after] = [roomIn(today), roomIn(end())];
  if (!before.innodbSize || !after.innodbSize) return undefined;
  if (after.innodbSize.mid >= before.innodbSize.mid * (1 - notableShare)) return undefined;
  const asData = before.copies !== after.copies || differsInSpace(before, after);
  const unit = { family: dataUnitOf(today.demand).family, asData };
  return { room: roomText(after, unit), before: roomFigure(before, unit) };
}

function roomIn(cluster: Description) {
  const { usedBytesWithoutRepair: usedBytes, innodbSizeWithoutRepair: innodbSize } = holdsOf(cluster);
  return { usedBytes, innodbSize, copies: cluster.demand.subject.copies, ...storingOf(cluster.demand) };
}
