/**
 * Simplifies a fleet: removes a location label that does not affect how much any store holds, so that more machines
 * fall into the same group.
 */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { CopyRule } from '../mean-shares/copy-rule';
import { type Fleet, type FleetGroup, type Labels, pathOf } from './fleet';

/**
 * Returns the fleet without its finest level, typically racks. Returns the fleet unchanged if a rule or an objective
 * names that level, or if one of its domains is large enough to receive two copies of a Region.
 */
export const coarsenedFleet = remembered((fleet: Fleet): Fleet => {
  const { groups, rules, tolerance } = fleet;
  const finestKey = [
    ...(groups.find(({ processes }) => processes[0]?.component === 'tikv')?.location.keys() ?? []),
  ].at(-1);
  if (finestKey === undefined || tolerance.application?.has(finestKey) || tolerance.keys.includes(finestKey))
    return fleet;
  const withoutFinest = (labels: Labels) => new Map([...labels].filter(([other]) => other !== finestKey));
  const parentDomains = [...groupBy(groups, ({ location }) => pathOf(withoutFinest(location))).values()];
  const needsFinestLevel = (rule: CopyRule, index: number) =>
    rule.isolationLevel.toLowerCase() === finestKey ||
    parentDomains.some((siblings) => hasLargeDomain(siblings, finestKey, index, rule.count));
  if (rules.some(needsFinestLevel)) return fleet;
  const kindOf = ({ kind, processes }: FleetGroup) =>
    `${kind} ${processes.map(({ labels }) => pathOf(withoutFinest(labels)))}`;
  const merged = parentDomains.flatMap((siblings) =>
    [...groupBy(siblings, kindOf).values()].map(
      (alike): FleetGroup => ({
        ...alike[0],
        count: sum(alike.map(({ count }) => count)),
        merged: alike,
        location: withoutFinest(alike[0].location),
        processes: alike[0].processes.map((one) => ({ ...one, labels: withoutFinest(one.labels) })),
        // Two machines of each merged group are enough: one as an example of a failed machine, and one as a survivor.
        machines: alike.flatMap(({ machines }) => machines.slice(0, 2)),
      }),
    ),
  );
  return { rules, tolerance, groups: merged };
});

/**
 * Returns true if a domain of the label `key` is so large that it would hold several copies of a Region after another
 * domain fails. A domain counts as that large if it has more than 1 / (`copies` + 1) of the rule's stores, or of their
 * disk space.
 */
function hasLargeDomain(
  groups: readonly FleetGroup[],
  key: string,
  ruleIndex: number,
  copies: number,
): boolean {
  const domains = [...groupBy(groups, ({ location }) => location.get(key)).values()];
  return [false, true].some((byDisk) => {
    const weightOf = ({ count, processes }: FleetGroup) =>
      count *
      sum(
        processes.map(({ rules, diskWeight }) => (rules.includes(ruleIndex) ? (byDisk ? diskWeight : 1) : 0)),
      );
    const weights = domains.map((domain) => sum(domain.map(weightOf)));
    return Math.max(...weights) * (copies + 1) > sum(weights);
  });
}
