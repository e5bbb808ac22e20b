/** Answers the part of `survive` that the table of `compare` shows. It needs no repairs, cuts or yearly figures. */

import type { Language } from '../../base/messages/message';
import { rendered, type Unrendered } from '../../base/messages/rendered';
import type { Description } from '../../model/description/describe';
import type { FailureEffect, FailureTable, LevelResult } from '../../model/results/results';
import { breachesBeforeRepair } from '../conditions/breaches';
import { afterLoss } from '../judge/after-loss';
import { refusedRulePart, whyNotComputable } from '../judge/computable';
import { damageOf } from '../judge/damage';
import { survivalClasses } from '../judge/data-classes';
import { type SurvivalModel, survivalModels } from '../judge/model';
import { marksOf } from './marks';
import { type FailureJudge, judgingLevel, type LossEffect, levelResult } from './matrix';

type Effects = FailureTable & { readonly replicas: number };

/**
 * Returns what the loss of any one domain, or of any two machines, does before a repair. Returns undefined if the
 * cluster's failures cannot be computed. Yields every few milliseconds.
 */
export function* judgingEffects(
  described: Description,
  language: Language,
): Generator<void, Effects | undefined> {
  if (whyNotComputable(survivalClasses(described)) !== undefined) return undefined;
  const { main, others } = survivalModels(described);
  const levels = yield* judgingClass(main);
  const classes = [];
  for (const model of others)
    classes.push({ names: model.dataClass.names, levels: yield* judgingClass(model) });
  return rendered<Effects>(
    { stores: main.byRole.stores.length, replicas: main.replicas, levels, classes },
    language,
  );
}

function* judgingClass(model: SurvivalModel): Generator<void, LevelResult<Unrendered<FailureEffect>>[]> {
  if (refusedRulePart(model) !== undefined) return [];
  yield* model.buildingSample();
  const judge: FailureJudge<LossEffect> = (failed, equivalentFailures) => {
    const { shares, range, service, overloaded } = damageOf(model, failed, equivalentFailures);
    const after = afterLoss([model], failed, equivalentFailures);
    return {
      range,
      service,
      overloaded,
      ...shares,
      ...marksOf(model.described, after, breachesBeforeRepair),
    };
  };
  const options = { pairs: 'machines', ignoresRepair: true } as const;
  const levels = [];
  for (const level of model.levels)
    levels.push(levelResult(level, yield* judgingLevel(level, model, judge, options)));
  return levels;
}
