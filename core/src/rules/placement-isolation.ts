/**
 * Finds a level on which a custom placement rule does not keep its peers apart. PD's `location-labels` apply only to
 * the default rule. Every other rule has its own list of labels, and PD ignores any level that is missing from it.
 * Source: tikv/pd pkg/schedule/placement/fit.go; pingcap/tidb pkg/ddl/placement/bundle.go,
 * newLocationLabelsFromSurvivalPreferences.
 */

import { groupBy } from '../base/collections/maps';
import type { PdRule } from '../engines/placement/model/rule';
import type { Cluster } from '../input/cluster/cluster';
import { labelValue } from '../input/cluster/location';
import type { RuleContext } from './context';
import { storesFor } from './placement-stores';

/** A level, such as `zone`, that a rule omits although the rule's stores span several domains of that level. */
export interface LostLevel {
  readonly level: string;
  /** The number of those domains. */
  readonly places: number;
}

/**
 * Returns the coarsest level that could separate the rule's peers but is missing from the rule. Returns undefined for
 * learners, and for a rule with a single peer.
 */
export function lostLevel(cluster: Cluster, rule: PdRule, context: RuleContext): LostLevel | undefined {
  if (rule.role === 'learner' || rule.count < 2) return undefined;
  const ruleLevels = new Set(rule.locationLabels.map((label) => label.toLowerCase()));
  const levels = cluster.replication.locationLabels.value.filter((level) => level !== '');
  const stores = storesFor(rule, context.ruleStores());
  for (const [index, level] of levels.entries()) {
    // The rule already separates its peers by this level.
    if (ruleLevels.has(level.toLowerCase())) continue;
    // Group the stores by their values down to this level. Stores without a value form one domain together.
    const path = levels.slice(0, index + 1);
    const domains = groupBy(stores, ({ instance }) =>
      path.map((key) => labelValue(instance, key).toLowerCase()).join('\n'),
    );
    // The level matters only if there are several domains, and some domain has several stores. Otherwise every choice
    // of stores separates the peers equally well.
    if (domains.size > 1 && domains.size < stores.length) return { level, places: domains.size };
  }
  return undefined;
}
