/** Removes the labels that change no store's share, so that more machines fall into the same group. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { CopyRule } from './copy-rules';
import { type Fleet, type Group, type Labels, pathOf } from './fleet';

/**
 * Returns the fleet without its finest level, typically racks, if no rule or objective names that level and each of
 * its domains is too small ever to receive two copies of a Region.
 */
export const coarsened = remembered((fleet: Fleet): Fleet => {
  const { groups, rules, tolerance } = fleet;
  const key = [
    ...(groups.find(({ processes }) => processes[0]?.component === 'tikv')?.place.keys() ?? []),
  ].at(-1);
  if (key === undefined || tolerance.application?.has(key) || tolerance.keys.includes(key)) return fleet;
  const without = (labels: Labels) => new Map([...labels].filter(([other]) => other !== key));
  const parents = [...groupBy(groups, ({ place }) => pathOf(without(place))).values()];
  const matters = (rule: CopyRule, index: number) =>
    rule.isolationLevel.toLowerCase() === key ||
    parents.some((own) => hasLargeDomain(own, key, index, rule.count));
  if (rules.some(matters)) return fleet;
  const kindOf = ({ kind, processes }: Group) =>
    `${kind} ${processes.map(({ labels }) => pathOf(without(labels)))}`;
  const merged = parents.flatMap((own) =>
    [...groupBy(own, kindOf).values()].map(
      (alike): Group => ({
        ...alike[0],
        count: sum(alike.map(({ count }) => count)),
        place: without(alike[0].place),
        processes: alike[0].processes.map((one) => ({ ...one, labels: without(one.labels) })),
        // Two machines are enough: one to name a failure, and one that survives it.
        machines: alike.flatMap(({ machines }) => machines.slice(0, 2)),
      }),
    ),
  );
  return { rules, tolerance, groups: merged };
});

/**
 * Returns true if one value of the label has so many of a rule's stores or disks that it would hold more than one
 * copy after another value fails.
 */
function hasLargeDomain(groups: readonly Group[], key: string, rule: number, copies: number): boolean {
  const places = [...groupBy(groups, ({ place }) => place.get(key)).values()];
  return [false, true].some((byDisk) => {
    const weightOf = ({ count, processes }: Group) =>
      count *
      sum(processes.map(({ rules, diskWeight }) => (rules.includes(rule) ? (byDisk ? diskWeight : 1) : 0)));
    const weights = places.map((own) => sum(own.map(weightOf)));
    return Math.max(...weights) * (copies + 1) > sum(weights);
  });
}
