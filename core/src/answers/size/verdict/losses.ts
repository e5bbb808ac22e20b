/** Adds the losses that the plan must survive to the verdict of `size`. */

import { fewest } from '../../../base/collections/fewest';
import { message, tr } from '../../../base/messages/message';
import { grows } from '../../../model/capacity/limit/deciding';
import type { Description } from '../../../model/description/describe';
import { type Check, type Trouble, trouble } from '../../../model/results/verdict';
import { repairAfter } from '../../judge/after-loss';
import { type LossLevel, modelsToJudge, wantedLosses } from '../../judge/losses';
import { levelChecks, lossName } from '../../survive/outcome';

const messages = {
  'fills-disk': {
    ...tr('From month {month}, the repair of a lost {level} fills a disk to PD’s limit'),
    short: tr('Repair fills a disk from month {month}'),
  },
  'no-room': {
    ...tr('From month {month}, the disks have no room to repair a lost {level}'),
    short: tr('No room to repair from month {month}'),
  },
};

/** The weight of these conditions. It is low, because an equally bad order makes a more useful headline. */
const weight = -1;

/**
 * Returns the conditions of `survive` for the losses that the plan must survive. `repair` also looks `horizon` months
 * ahead.
 */
export function sizeLossChecks(cluster: Description, horizon: number): Check[] {
  const levels = wantedLosses(cluster, 'sample');
  if (levels.length === 0) return [];
  return levelChecks(cluster, levels).map(({ what, trouble: today, rests = [] }) => {
    const found = today ?? (what === 'repair' ? laterRepair(cluster, levels, horizon) : undefined);
    // Drop the clauses, so that the line of assumptions mentions only the workload and the hardware.
    return { what, trouble: found && { ...found, weight }, rests: rests.map(({ sources }) => ({ sources })) };
  });
}

function laterRepair(
  cluster: Description,
  levels: readonly LossLevel[],
  horizon: number,
): Trouble | undefined {
  const [model] = modelsToJudge(cluster, 'sample') ?? [];
  if (model === undefined || !grows(cluster.demand)) return undefined;
  const obstacleIn = (month: number) => {
    for (const { level, losses } of levels.toReversed())
      for (const { domains } of losses) {
        const obstacle = repairAfter(model, [domains[0]], { month, end: 'mid' });
        if (obstacle !== undefined) return { ...obstacle, level: lossName(cluster, level) };
      }
    return undefined;
  };
  const month = fewest((tried) => obstacleIn(tried) !== undefined, horizon, horizon);
  const first = month === undefined ? undefined : obstacleIn(month);
  if (month === undefined || first === undefined) return undefined;
  return trouble(
    'warning',
    message(messages[first.cause === 'no-room' ? 'no-room' : 'fills-disk'], { month, level: first.level }),
  );
}
