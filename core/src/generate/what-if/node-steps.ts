/** Computes the node counts that a component can have, adding or removing one machine at a time. */

import type { Counts, Site } from '../../answers/size/sites';
import { compareNatural } from '../../base/collections/natural';
import { processesOf } from '../../model/capacity/fleet';
import type { Node } from '../../model/description/nodes';

export interface NodeStep {
  /** The number of nodes relative to today. Negative for fewer. */
  readonly more: number;
  readonly counts: Counts;
  /** True if the machines are balanced over the sites. */
  readonly isEven: boolean;
}

/**
 * Returns the steps that add up to `machines` machines, or remove them if `sign` is -1. Each step changes the site
 * that is furthest behind. Sites that differ by one machine are evened out. A larger difference, or different tiers,
 * counts as intended, and then all sites change by the same number. With `keepsEach`, no site loses its last machine.
 */
export function nodeSteps(
  sites: readonly Site[],
  sign: 1 | -1,
  machines: number,
  keepsEach: boolean,
): NodeStep[] {
  const sizes = sites.map(({ present }) => present);
  const isMeant =
    keepsEach &&
    (Math.max(...sizes) - Math.min(...sizes) > 1 || new Set(sites.map(({ tier }) => tier)).size > 1);
  const counts = new Map(sites.map((site) => [site, site.present]));
  const lead = ([site, count]: readonly [Site, number]) => sign * (isMeant ? count - site.present : count);
  const steps: NodeStep[] = [];
  for (let more = 0; steps.length < machines; ) {
    const open = [...counts].filter(([, count]) => sign > 0 || count > Number(keepsEach));
    // Among equal sites, the first gains a machine and the last loses one.
    const [next] = (sign > 0 ? open : open.reverse()).sort((a, b) => lead(a) - lead(b));
    if (next === undefined) break;
    const [site, count] = next;
    counts.set(site, count + sign);
    more +=
      sign > 0
        ? processesOf(site.model, site.component).length
        : leaving(site, count).length - leaving(site, count - 1).length;
    steps.push({ more, counts: new Map(counts), isEven: new Set([...counts].map(lead)).size === 1 });
  }
  return steps;
}

/**
 * Returns the nodes to remove so that a site has `count` machines. Among equal machines, those whose names sort last
 * are removed.
 */
export function leaving(site: Site, count: number): Node[] {
  return [...site.removed(Math.max(0, site.present - count))].flatMap(([group, machines]) =>
    group.machines
      .toSorted(([a], [b]) => compareNatural(a?.id ?? '', b?.id ?? ''))
      .slice(-machines)
      .flatMap((nodes) => processesOf(group, site.component).flatMap(({ index }) => nodes[index] ?? [])),
  );
}
