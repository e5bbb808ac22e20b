/** Reduces the placement rules of a cluster to the parts that decide how much each store holds and leads. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { matchesConstraints } from '../../engines/placement/label-constraint';
import type { Rule, RuleRole } from '../../engines/placement/model/rule';
import { blankStore, type StoreLabel } from '../../engines/placement/model/store';
import { defaultRules } from '../../engines/placement/rules/default-rules';
import { isForTiflash } from '../description/classes';
import type { Description } from '../description/describe';
import type { Component } from '../results/size-result';

/** A rule for some copies of one class of data. */
export interface CopyRule
  extends Pick<Rule, 'count' | 'labelConstraints' | 'locationLabels' | 'isolationLevel'> {
  readonly component: 'tikv' | 'tiflash';
  /** The index of the class. Rules with the same index place the same data. */
  readonly dataClass: number;
  /** The class's fraction of all data, from 0 to 1. */
  readonly share: number;
  /** The priority for leading: the live stores with the lowest number lead the data. Infinite for learners. */
  readonly leads: number;
}

const leadOrder: Readonly<Record<RuleRole, number>> = {
  leader: 0,
  voter: 1,
  follower: 2,
  learner: Number.POSITIVE_INFINITY,
};

/**
 * Returns the copy rules of a cluster. Rules that select the same stores are merged, because a store holds only one
 * copy of a Region.
 */
export function copyRulesOf({
  classes,
  stores,
  view,
  openIsolation,
  unknownLabels,
}: Description): CopyRule[] {
  const tikv = stores.filter(({ node }) => node.role === 'tikv');
  // Drop constraints on labels that only Kubernetes has, because they cannot be evaluated for a manifest.
  const known = (rule: Rule): Rule => ({
    ...rule,
    labelConstraints: rule.labelConstraints.filter(({ key }) => !unknownLabels.includes(key)),
    isolationLevel: (
      openIsolation.find(({ groupId, id }) => groupId === rule.groupId && id === rule.id) ?? rule
    ).isolationLevel,
  });
  const onTikv = (rules: readonly Rule[] = []) => rules.filter((rule) => !isForTiflash(rule)).map(known);
  const hasStore = ({ labelConstraints }: Rule) =>
    tikv.some(({ store }) => matchesConstraints(store, labelConstraints));
  const usual = defaultRules(view.config.replication, false);
  const result = classes
    .flatMap(({ rules, share }, dataClass): CopyRule[] => {
      // PD refuses a rule that matches no store, and the data stays under the others.
      const accepted =
        [onTikv(rules), onTikv(classes[0]?.rules)].find((list) => list.every(hasStore)) ?? usual;
      const alike = groupBy([...accepted, ...rules.filter(isForTiflash)], ({ labelConstraints }) =>
        JSON.stringify(labelConstraints),
      );
      return [...alike.values()].map((merged) => ({
        component: isForTiflash(merged[0]) ? 'tiflash' : 'tikv',
        count: sum(merged.map(({ count }) => count)),
        labelConstraints: merged[0].labelConstraints,
        locationLabels: merged[0].locationLabels,
        isolationLevel: merged[0].isolationLevel,
        dataClass,
        share,
        leads: Math.min(...merged.map(({ role }) => leadOrder[role])),
      }));
    })
    .filter(({ share }) => share > 0);
  return result.some(({ component }) => component === 'tiflash') ? result : [...result, anyTiflash];
}

/** The fallback rule for TiFlash replicas that are in the plan but not yet in PD's rules. */
const anyTiflash: CopyRule = {
  component: 'tiflash',
  count: 1,
  labelConstraints: [{ key: 'engine', op: 'in', values: ['tiflash'] }],
  locationLabels: [],
  isolationLevel: '',
  dataClass: 0,
  share: 1,
  leads: leadOrder.learner,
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
