/**
 * Works out the temporary rules for a site that joins or leaves. A *site* is a place whose stores only one rule may
 * use, such as a far city. PD refuses that rule while the site has no store, and the other rules would fill the site
 * meanwhile. So they get a *fence*, a constraint that keeps them out of it.
 */

import { matchesConstraint, matchesConstraints } from '../../../engines/placement/label-constraint';
import type { LabelConstraint, PdRule } from '../../../engines/placement/model/rule';
import type { Store } from '../../../engines/placement/model/store';
import { ruleKey } from '../../actions/pd-rules';

export interface RuleSite {
  readonly rule: PdRule;
  readonly fence: LabelConstraint;
  readonly stores: readonly Store[];
}

/** Returns the rules whose keys are not among `others`. */
export function rulesNotIn(rules: readonly PdRule[], others: readonly PdRule[]): PdRule[] {
  return rules.filter((rule) => others.every((other) => ruleKey(other) !== ruleKey(rule)));
}

/** Returns true if a rule may put a copy on one of these stores. */
export const mayUse = ({ labelConstraints }: PdRule, stores: readonly Store[]) =>
  stores.some((store) => matchesConstraints(store, labelConstraints));

/** Returns the sites of `rules` that have some of the `moving` stores, and none of the `others`. */
export function sitesOf(
  rules: readonly PdRule[],
  moving: readonly Store[],
  others: readonly Store[],
): RuleSite[] {
  return rules.flatMap((rule): RuleSite[] => {
    const place = rule.labelConstraints.find(
      (one) => one.op === 'in' && !others.some((store) => matchesConstraint(store, one)),
    );
    const stores = place ? moving.filter((store) => matchesConstraint(store, place)) : [];
    const isOwn = rules.every((other) => mayUse(other, stores) === (other === rule));
    return place && isOwn ? [{ rule, fence: { ...place, op: 'notIn' }, stores }] : [];
  });
}

/** Returns the rules, each with the fences of the sites that it could use. */
export function withFences(rules: readonly PdRule[], sites: readonly RuleSite[]): PdRule[] {
  return rules.map((rule) => ({
    ...rule,
    labelConstraints: [
      ...rule.labelConstraints,
      ...sites.flatMap(({ fence, stores }) => (mayUse(rule, stores) ? fence : [])),
    ],
  }));
}

/** Returns the rules of the sites whose copies come on top of `others`, the rules at the other end of the change. */
export function extraRulesOf(sites: readonly RuleSite[], others: readonly PdRule[]): PdRule[] {
  return rulesNotIn(
    sites.flatMap(({ rule }) => (rule.role === 'leader' ? [] : rule)),
    others,
  );
}

/** Returns a text such as `region=west`. */
export function placesText(sites: readonly RuleSite[]): string {
  return sites.map(({ fence }) => `${fence.key}=${fence.values.join(',')}`).join(', ');
}
