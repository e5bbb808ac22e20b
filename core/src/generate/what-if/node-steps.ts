/** Computes the node counts that the slider of a component can have. Each step adds or removes one machine. */

import type { Counts, Site } from '../../answers/size/sites';
import { compareNatural } from '../../base/collections/natural';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { type Group, processesOf } from '../../model/capacity/fleet';
import type { Node } from '../../model/description/nodes';

export interface NodeStep {
  /** The number of nodes relative to today. Negative for fewer. */
  readonly nodeDelta: number;
  /** The number of machines at each site after the step. */
  readonly counts: Counts;
  /** True if all sites have the same size. If they differ on purpose, true if all have changed by the same number. */
  readonly isEven: boolean;
}

/**
 * Returns up to `maxSteps` steps that each add a machine, or remove one if `sign` is -1. Sites of unequal size are
 * evened out first, unless they differ on purpose. With `keepsEverySite`, no site loses its last machine.
 */
export function nodeSteps(
  sites: readonly Site[],
  sign: 1 | -1,
  maxSteps: number,
  keepsEverySite: boolean,
): NodeStep[] {
  const sizes = sites.map(({ present }) => present);
  // Sites differ on purpose if they are more than one machine apart, or serve different placement rules (`tier`). They
  // then change in turn, so the difference stays.
  const isDifferenceIntended =
    keepsEverySite &&
    (Math.max(...sizes) - Math.min(...sizes) > 1 || new Set(sites.map(({ tier }) => tier)).size > 1);
  const counts = new Map(sites.map((site) => [site, site.present]));
  // Returns how far a site has moved in the direction of `sign`. The site with the lowest value changes next.
  const progressOf = ([site, count]: readonly [Site, number]) =>
    sign * (isDifferenceIntended ? count - site.present : count);
  const steps: NodeStep[] = [];
  for (let nodeDelta = 0; steps.length < maxSteps; ) {
    const changeableSites = [...counts].filter(([, count]) => sign > 0 || count > Number(keepsEverySite));
    // Among equal sites, the first gains a machine and the last loses one.
    const [next] = (sign > 0 ? changeableSites : changeableSites.reverse()).sort(
      (a, b) => progressOf(a) - progressOf(b),
    );
    if (next === undefined) break;
    const [site, count] = next;
    counts.set(site, count + sign);
    // A machine may run several nodes. A new machine is a copy of the site's typical one, `model`.
    nodeDelta +=
      sign > 0
        ? processesOf(site.model, site.component).length
        : removedNodeCount(site, count) - removedNodeCount(site, count - 1);
    steps.push({
      nodeDelta,
      counts: new Map(counts),
      isEven: new Set([...counts].map(progressOf)).size === 1,
    });
  }
  return steps;
}

/**
 * Returns the nodes to remove so that a site has `count` machines. `site.removed` says how many machines each group
 * of equal machines loses. Within a group, the machines whose names sort last are removed.
 */
export function nodesToRemove(site: Site, count: number): Node[] {
  return [...site.removed(Math.max(0, site.present - count))].flatMap(([group, removedCount]) =>
    sortedMachines(group)
      .slice(-removedCount)
      .flatMap((machineNodes) =>
        processesOf(group, site.component).flatMap(({ index }) => machineNodes[index] ?? []),
      ),
  );
}

/** Returns the length of `nodesToRemove`, without listing the nodes. */
function removedNodeCount(site: Site, count: number): number {
  const machinesByGroup = [...site.removed(Math.max(0, site.present - count))];
  return sum(
    machinesByGroup.map(([group, machines]) => machines * processesOf(group, site.component).length),
  );
}

const sortedMachines = remembered(({ machines }: Group) =>
  machines.toSorted(([a], [b]) => compareNatural(a?.id ?? '', b?.id ?? '')),
);
