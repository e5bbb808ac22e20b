/** Finds the stores after whose loss PD does not restore all copies. */

import type { Steps } from '../../base/steps';
import type { Description } from '../../model/description/describe';
import { failureFigures } from './damage';
import { judgingLosses, modelsToJudge } from './losses';

/**
 * Returns a key for each store and class of data whose copies PD would not rebuild on separate machines. No mark shows
 * that if only the rules stand in the way, as with one store in an isolated zone.
 */
export function* unrepairedStores(described: Description): Steps<string[]> {
  const models = modelsToJudge(described, 'sample');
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
