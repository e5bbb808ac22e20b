/** Gives the judge of a cut the kinds of Region on which the loss of a zone is judged: those of a dump, a sample or the formulas. */

import { cached } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import type { PdRule } from '../../../engines/placement/model/rule';
import { isForTiflash, tikvRulesKey } from '../../../model/description/classes';
import type { Description } from '../../../model/description/describe';
import { schemaRulesOf } from '../../../model/description/placement/schema-rules';
import type { PlacedClass, PlacedData } from '../../../model/network/placed-data';
import { keepsCopiesApart, type Models } from '../after-loss';
import { survivalClasses } from '../data-classes';
import { modelsToJudge } from '../losses';
import { modelUnder, type SurvivalModel } from '../model';
import { copiesByGroup } from './copies-by-group';

/** Returns where PD puts a cluster's data, or undefined if the files do not tell. */
export function placedDataOf(described: Description): PlacedData | undefined {
  const models = modelsToJudge(described, 'sample');
  return models && placedDataIn(models);
}

/** Works like `placedDataOf`, for models that exist already. */
export const placedDataIn = remembered((models: Models): PlacedData | undefined => {
  const [main] = models;
  const { described } = main;
  if (main.labelsUnknown || main.placed === 0) return undefined;
  // A dump has one model for all classes.
  const dataClasses = survivalClasses(described);
  const ofClasses = main.copysets ? dataClasses.map((dataClass) => modelUnder(main, dataClass)) : models;
  const indexOf = (rules: readonly PdRule[]) =>
    ofClasses.findIndex(({ dataClass }) => tikvRulesKey(dataClass) === tikvRulesKey({ rules }));
  // Data whose rules PD refuses stays under those of the main class.
  const refusedShare = sum(dataClasses.map(({ rules, share }) => (indexOf(rules) < 0 ? share : 0)));
  const hasTiflash = ({ dataClass }: SurvivalModel) =>
    [...dataClass.classIndexes].some((index) => described.classes[index]?.rules.some(isForTiflash));
  const isTiflashKnown = ofClasses.some(hasTiflash);
  const placedClassOf = (model: SurvivalModel): PlacedClass => ({
    share: model.dataClass.share + (model === main ? refusedShare : 0),
    rules: model.ruleParts.map(({ rule }) => rule),
    hasTiflash: isTiflashKnown ? hasTiflash(model) : model.dataClass.share > 0,
    kindsBy: (groupOf) => kindsOf(model, groupOf),
  });
  const classes = ofClasses.map(placedClassOf);
  const rules = schemaRulesOf(described);
  const known = classes[indexOf(rules)];
  if (known !== undefined) return { classes, schema: known };
  const own = modelUnder(main, { names: [], rules, classIndexes: new Set(), share: 0 });
  return { classes, schema: placedClassOf(own.placed > 0 ? own : main) };
});

function kindsOf<Group>(model: SurvivalModel, groupOf: (id: string | undefined, isVoter: boolean) => Group) {
  const letters = new Map<Group, string>();
  const letterOf = (store: number, isVoter: boolean) =>
    cached(letters, groupOf(model.byRole.stores[store]?.id, isVoter), () =>
      String.fromCharCode(letters.size),
    );
  // A sample takes time, and adds nothing if each of a Region's copies is in another of the widest domains.
  const counted = model.copysets ?? (keepsCopiesApart(model) ? undefined : model.regionSample()?.copysets);
  const kinds = [...(counted?.countBy(letterOf) ?? copiesByGroup(model.ruleParts, letterOf))];
  const groups = [...letters.keys()];
  const total = sum(kinds.map(([, weight]) => weight));
  return kinds.map(([kind, weight]) => ({
    places: [...kind].flatMap((letter) => groups[letter.charCodeAt(0)] ?? []),
    share: weight / total,
  }));
}
