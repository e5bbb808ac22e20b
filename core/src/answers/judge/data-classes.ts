/** Divides a cluster's data into the classes that `survive` judges separately. */

import { sum } from '../../base/collections/sum';
import type { PdRule } from '../../engines/placement/model/rule';
import { type DataClass, isForTiflash, tikvRulesKey } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';

/** The data that has the same placement rules for TiKV. */
export interface SurvivalClass extends Pick<DataClass, 'names' | 'rules' | 'share'> {
  /**
   * The indexes in `Description.classes` of the classes that are merged here. They differ only in their TiFlash
   * replicas.
   */
  readonly classIndexes: ReadonlySet<number>;
}

/**
 * Merges the data classes that have the same TiKV rules, keeping their order. TiFlash replicas are ignored: they
 * neither vote nor restore data.
 */
export function survivalClasses({ classes }: Description): readonly SurvivalClass[] {
  const mergedByRules = new Map<
    string,
    { readonly rules: readonly PdRule[]; names: Set<string>; classIndexes: Set<number> }
  >();
  for (const [index, dataClass] of classes.entries()) {
    const rules = dataClass.rules.filter((rule) => !isForTiflash(rule));
    const key = tikvRulesKey(dataClass);
    const merged = mergedByRules.get(key) ?? { rules, names: new Set(), classIndexes: new Set() };
    for (const name of dataClass.names) merged.names.add(name);
    merged.classIndexes.add(index);
    mergedByRules.set(key, merged);
  }
  return [...mergedByRules.values()].map(({ rules, names, classIndexes }) => ({
    rules,
    // Class 0 is the cluster's ordinary data and stays unnamed. The name `tiflash` is dropped along with the TiFlash
    // rules.
    names: classIndexes.has(0) ? [] : [...names].filter((name) => name !== 'tiflash'),
    classIndexes,
    share: sum([...classIndexes].map((index) => classes[index]?.share ?? 0)),
  }));
}
