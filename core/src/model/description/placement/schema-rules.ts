/** Finds the placement rules of the Region that holds TiDB's schema. Source: TiDB documentation, sql-statement-alter-range. */

import type { PdRule } from '../../../engines/placement/model/rule';
import { isForTiflash } from '../classes';
import type { Description } from '../describe';
import { rangePolicy } from '../tables';

/** TiDB's metadata has the keys that start with `m`. Source: pingcap/tidb pkg/ddl/placement/bundle.go, RebuildForRange. */
const metaRange = ['6d00000000000000f8', '6e00000000000000f8'] as const;

/** Returns the rules of `ALTER RANGE meta`, or else those that PD has for the metadata. No table's policy covers it. */
export function schemaRulesOf({ demand, view, classes }: Description): readonly PdRule[] {
  const { cluster } = demand.subject;
  const hasDump = cluster.placement?.ruleFiles.some(({ isDump }) => isDump) === true;
  const policy =
    hasDump || !view.config.replication.enablePlacementRules ? undefined : rangePolicy(cluster, 'meta');
  const rules = policy?.rules.map(({ rule }) => rule) ?? view.rules.rulesFor(...metaRange);
  return (rules.length > 0 ? rules : (classes[0]?.rules ?? [])).filter((rule) => !isForTiflash(rule));
}
