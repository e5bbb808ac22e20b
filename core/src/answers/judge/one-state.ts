/** Decides whether a limit of the load or of the disks lies between some losses. If none does, they bound the losses between them. */

import { groupBy } from '../../base/collections/maps';
import { atLowEnd } from '../../model/capacity/guesses';
import { roomAfter } from '../../model/capacity/room-after';
import { hardUsagesWithout } from '../../model/capacity/serving-load';
import type { Description } from '../../model/description/describe';
import type { FailureDomain } from '../../model/description/failures/levels';
import { busyShare } from '../../model/results/overload';
import { nodesLost } from './damage';
import { canRefill, type SurvivalModel } from './model';
import { checkersLackRoom } from './repair-problem';

/** A load counts as clear of a threshold by this share of the capacity. It does not rise strictly with the lost space. */
const loadMargin = 0.01;

/** Returns true if these failures all leave the load and the disks clearly on the same side of each limit. */
export function haveOneState(
  model: SurvivalModel,
  failures: readonly (readonly FailureDomain[])[],
  judgesRepair: boolean,
): boolean {
  const losses = failures.map((failed) => nodesLost(model, failed));
  const usagesIn = (described: Description) =>
    losses.flatMap(({ lost, perhaps }) =>
      [lost, new Set([...lost, ...perhaps])].flatMap((nodes, isWorstCase) =>
        hardUsagesWithout(described, nodes).map(({ component, resource, use }) => ({
          key: `${isWorstCase} ${component} ${resource}`,
          use,
        })),
      ),
    );
  const usages = usagesIn(model.described);
  // The mark of a busy resource also depends on the low end of a guess.
  const lowUsages = usages.some(({ use }) => use >= busyShare) ? usagesIn(atLowEnd(model.described)) : [];
  const hasOneLoad = [usages, lowUsages]
    .flatMap((ofEnd) => [...groupBy(ofEnd, ({ key }) => key).values()])
    .every((ofResource) => {
      const uses = ofResource.map(({ use }) => use);
      const [low, high] = [Math.min(...uses), Math.max(...uses)];
      return (
        low === high || [busyShare, 1].every((limit) => high + loadMargin < limit || low - loadMargin > limit)
      );
    });
  if (!hasOneLoad || !judgesRepair) return hasOneLoad;
  // Between these two states, PD's checkers or a sample decide, and their results do not follow the lost space.
  const rooms = losses.map(({ lost }) => roomAfter(model, lost, 'tikv'));
  return (
    ['ample', 'short'].some((state) => rooms.every((room) => (room?.state ?? 'ample') === state)) &&
    new Set(rooms.map((room) => (room?.meanFill ?? 0) >= busyShare)).size === 1 &&
    // The checkers have the last word on a repair, and can find room where the formulas find none.
    (rooms[0]?.state !== 'short' ||
      !canRefill(model.described) ||
      losses.every(({ lost }) => checkersLackRoom(model.described, lost)))
  );
}
