/** Judges whether a smaller cluster is as safe as today's. */

import type { Steps } from '../../../base/steps';
import type { Description } from '../../../model/description/describe';
import { failureFigures } from '../../judge/damage';
import { judgingLosses, modelsToJudge } from '../../judge/losses';
import { trialSize } from '../quick-size';
import { worsening } from '../worsened';

/** Returns true if `size` has a tick, no condition gets worse, and each store that PD can rebuild today still can be. */
export function* isAsSafe(today: Description, smaller: Description, horizon: number): Steps<boolean> {
  const unrepaired = yield* unrepairedStores(smaller);
  if (unrepaired.length > 0) {
    const known = new Set(yield* unrepairedStores(today));
    if (unrepaired.some((store) => !known.has(store))) return false;
  }
  if (trialSize(smaller, { language: 'en', horizon }).outcome.status !== 'ok') return false;
  return (yield* worsening(today, smaller)).worse.length === 0;
}

/**
 * Returns a key for each store and class of data whose copies PD would not rebuild on separate machines. No mark shows
 * that if only the rules stand in the way, as with one store in an isolated zone.
 */
function* unrepairedStores(cluster: Description): Steps<string[]> {
  const models = modelsToJudge(cluster, 'sample');
  if (models === undefined) return [];
  // The finest level is that of the machines if each has only one store.
  const stores = models[0].levels.at(-1)?.domains ?? [];
  const keys: string[] = [];
  for (const { domains } of yield* judgingLosses(models, stores))
    for (const [index, model] of models.entries()) {
      const { outcome } = failureFigures(model, [domains[0]]).healing;
      if (outcome !== 'full' && outcome !== 'isolation-lowered' && outcome !== 'not-needed')
        keys.push(...domains.map(({ path }) => `${index} ${path} ${outcome}`));
      yield;
    }
  return keys;
}
