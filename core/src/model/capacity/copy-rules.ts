/** Simplifies a cluster's placement rules to what decides each store's share of the copies and the leaders. */

import { matchesConstraints } from '../../engines/placement/label-constraint';
import type { PdRule } from '../../engines/placement/model/rule';
import { blankStore, type StoreLabel } from '../../engines/placement/model/store';
import { defaultRules } from '../../engines/placement/rules/default-rules';
import { isForTiflash } from '../description/classes';
import type { Description } from '../description/describe';
import { type CopyRule, leaderPriorityByRole, mergedRules } from '../mean-shares/copy-rule';
import type { Component } from '../results/size-result';

/** Returns the rule that places all copies on TiKV, or undefined if there are several. */
export function onlyRuleOf(rules: readonly CopyRule[]): PdRule | undefined {
  const tikvRules = rules.flatMap(({ component, merged }) => (component === 'tikv' ? merged : []));
  return tikvRules.length === 1 ? tikvRules[0] : undefined;
}

/** Returns the copy rules of a cluster. */
export function copyRulesOf({
  classes,
  stores,
  view,
  openIsolation,
  unknownLabels,
}: Description): CopyRule[] {
  const tikvStores = stores.filter(({ node }) => node.role === 'tikv');
  // `unknownLabels` have their values only on the Kubernetes Nodes, so constraints on them cannot be evaluated.
  const evaluableRule = (rule: PdRule): PdRule => ({
    ...rule,
    labelConstraints: rule.labelConstraints.filter(({ key }) => !unknownLabels.includes(key)),
    // The description removes an isolation level that depends on such labels. Restore it from the original rule, which
    // is kept in `openIsolation`.
    isolationLevel: (
      openIsolation.find(({ groupId, id }) => groupId === rule.groupId && id === rule.id) ?? rule
    ).isolationLevel,
  });
  const tikvRulesOf = (rules: readonly PdRule[] = []) =>
    rules.filter((rule) => !isForTiflash(rule)).map(evaluableRule);
  const hasStore = ({ labelConstraints }: PdRule) =>
    tikvStores.some(({ store }) => matchesConstraints(store, labelConstraints));
  const pdDefaultRules = defaultRules(view.config.replication, false);
  const result = classes
    .flatMap(({ rules, share }, dataClass): CopyRule[] => {
      // PD refuses a rule that matches no store. The data then stays under the cluster-wide rules (`classes[0]`), or
      // under PD's default rules if those are refused too.
      const accepted =
        [tikvRulesOf(rules), tikvRulesOf(classes[0]?.rules)].find((list) => list.every(hasStore)) ??
        pdDefaultRules;
      return [
        ...mergedRules(accepted, { component: 'tikv', dataClass, share }),
        ...mergedRules(rules.filter(isForTiflash), { component: 'tiflash', dataClass, share }),
      ];
    })
    .filter(({ share }) => share > 0);
  return result.some(({ component }) => component === 'tiflash') ? result : [...result, fallbackTiflashRule];
}

/** The fallback rule for TiFlash replicas that are in the plan but not yet in PD's rules. */
const fallbackTiflashRule: CopyRule = {
  component: 'tiflash',
  count: 1,
  labelConstraints: [{ key: 'engine', op: 'in', values: ['tiflash'] }],
  locationLabels: [],
  isolationLevel: '',
  dataClass: 0,
  share: 1,
  merged: [],
  leaderPriority: leaderPriorityByRole.learner,
};

/** Returns the indexes of the rules that may put copies on a store with these labels. */
export function rulesFor(
  rules: readonly CopyRule[],
  component: Component,
  labels: readonly StoreLabel[],
): number[] {
  const store = { ...blankStore, labels };
  return rules.flatMap((rule, index) =>
    rule.component === component && matchesConstraints(store, rule.labelConstraints) ? [index] : [],
  );
}

/** Returns true for a rule that places only learners, and does so on TiKV. */
export function placesTikvLearners({ component, leaderPriority }: CopyRule): boolean {
  return component === 'tikv' && leaderPriority === leaderPriorityByRole.learner;
}
