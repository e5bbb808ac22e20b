/** Divides a cluster's data into the classes that `survive` judges separately. */

import type { Rule } from '../../engines/placement/model/rule';
import { type DataClass, isForTiflash, tikvRulesKey } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';

/** The data that has the same placement rules for TiKV. */
export interface SurvivalClass extends Pick<DataClass, 'names' | 'rules'> {
  /** The indexes of the description's classes that make up this class. They differ only in their TiFlash replicas. */
  readonly parts: ReadonlySet<number>;
}

/** Groups the data by TiKV rules, the main class first. TiFlash replicas are ignored: they neither vote nor restore data. */
export function survivalClasses({ classes }: Description): readonly SurvivalClass[] {
  const found = new Map<
    string,
    { readonly rules: readonly Rule[]; names: Set<string>; parts: Set<number> }
  >();
  for (const [index, own] of classes.entries()) {
    const rules = own.rules.filter((rule) => !isForTiflash(rule));
    const key = tikvRulesKey(own);
    const known = found.get(key) ?? { rules, names: new Set(), parts: new Set() };
    for (const name of own.names) known.names.add(name);
    known.parts.add(index);
    found.set(key, known);
  }
  return [...found.values()].map(({ rules, names, parts }) => ({
    rules,
    names: parts.has(0) ? [] : [...names].filter((name) => name !== 'tiflash'),
    parts,
  }));
}
