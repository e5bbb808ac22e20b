import type { Rule } from '../../engines/placement/model/rule';
import { type DataClass, isForTiflash, tikvRulesKey } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';

/** Data under equal rules for TiKV. */
export interface SurvivalClass extends Pick<DataClass, 'names' | 'rules'> {
  /** Its classes in the description, as indexes: they differ in TiFlash's replicas alone. */
  readonly parts: ReadonlySet<number>;
}

/** TiFlash's replicas neither vote nor bring anything back. The main class comes first. */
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
