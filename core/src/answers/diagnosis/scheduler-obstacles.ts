/** Finds the obstacles among PD's schedulers: a scheduler that was removed or paused, or that was left running. */

import { message, type Template, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { schedulerOf } from '../../engines/placement/schedulers/catalogue';
import { messages as assumptions } from '../../model/description/messages';
import type { RunningScheduler } from '../../model/description/settings/schedulers';
import type { Obstacle } from '../../model/results/why-result';
import type { Explainer } from './explainer';

const messages = {
  noRegions: tr(
    'PD’s {name} does not run, so nothing moves Regions to emptier stores. New stores stay empty.',
  ),
  noLeaders: tr('PD’s {name} does not run, so nothing spreads the leaders.'),
  noHot: tr('PD’s {name} does not run, so nothing spreads hot Regions.'),
  paused: tr('PD’s {name} is paused, so it moves nothing until the pause ends.'),
  evicts: tr('PD’s {name} takes all leaders away from store {store}, and keeps new ones from coming.'),
  grants: tr(
    'PD’s {name} moves leaders to store {store}, and balance-leader-scheduler keeps moving them away again.',
  ),
};

/** The schedulers without which nothing is balanced. PD's other default schedulers act only on slow stores. */
const balancers: ReadonlyMap<string, Template> = new Map([
  ['balance-region', messages.noRegions],
  ['balance-leader', messages.noLeaders],
  ['hot-region', messages.noHot],
]);

/**
 * The schedulers that move leaders off or onto a list of stores, until somebody takes the stores off that list. An
 * interrupted rolling restart leaves them running.
 */
const leaderSchedulers: ReadonlyMap<string, Template> = new Map([
  ['evict-leader', messages.evicts],
  ['grant-leader', messages.grants],
]);

export function schedulerObstacles(explainer: Explainer): readonly Unrendered<Obstacle>[] {
  const { stopped, running, paused, withUnknownStores } = explainer.described.schedulers;
  return [
    ...stopped.flatMap(stoppedObstacles),
    ...paused
      .filter((type) => balancers.has(type))
      .map((type) => {
        const name = schedulerOf(type)?.name ?? type;
        return { code: 'scheduler-paused', scheduler: name, sentence: message(messages.paused, { name }) };
      }),
    // These schedulers are running, but the dumps do not say which stores they act on.
    ...withUnknownStores.map((type) => ({
      code: 'scheduler-stores-unknown',
      scheduler: `${type}-scheduler`,
      sentence: message(assumptions.schedulerStores, { type }),
    })),
    ...running.flatMap((one) => heldLeaderObstacles(explainer, one)),
  ];
}

function stoppedObstacles(type: string): readonly Unrendered<Obstacle>[] {
  const template = balancers.get(type);
  const name = schedulerOf(type)?.name;
  if (template === undefined || name === undefined) return [];
  return [{ code: 'scheduler-off', scheduler: name, sentence: message(template, { name }) }];
}

/**
 * Returns an obstacle for each store of an evict-leader or grant-leader scheduler. Skips a store if its real id in PD
 * is unknown, because the suggested command needs that id.
 */
function heldLeaderObstacles(
  explainer: Explainer,
  { type, storeIds }: RunningScheduler,
): readonly Unrendered<Obstacle>[] {
  const template = leaderSchedulers.get(type);
  const name = schedulerOf(type)?.name;
  if (template === undefined || name === undefined) return [];
  return storeIds
    .filter((id) => explainer.described.storeById.get(id)?.hasPdId === true)
    .map((id) => {
      const store = explainer.store(id);
      const sentence = message(template, { name, store: store.address });
      return { code: 'leaders-held', scheduler: `${name}-${id}`, store, sentence };
    });
}
