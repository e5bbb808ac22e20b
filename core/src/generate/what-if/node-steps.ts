/** The counts that a component can have, one machine at a time. */

import type { Counts, Site } from '../../answers/size/sites';
import { compareNatural } from '../../base/collections/natural';
import { processesOf } from '../../model/capacity/fleet';
import type { Node } from '../../model/description/nodes';

export interface NodeStep {
  /** Nodes more than today, or fewer. */
  readonly more: number;
  readonly counts: Counts;
  /** No site is ahead of another. */
  readonly isEven: boolean;
}

/**
 * Up to `machines` more, or with a `sign` of -1 fewer, each at the site that is furthest behind. Sites that differ by one
 * machine are evened out. Where they differ by more, or are tiers, that is meant, and all get the same number.
 * `keepsEach`: no site gives up its last machine.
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
    // Of equal sites the first gets a machine, and the last loses one.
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

/** The nodes that a site gives up to have `count` machines. Of equal machines those with the last names go. */
export function leaving(site: Site, count: number): Node[] {
  return [...site.removed(Math.max(0, site.present - count))].flatMap(([group, machines]) =>
    group.machines
      .toSorted(([a], [b]) => compareNatural(a?.id ?? '', b?.id ?? ''))
      .slice(-machines)
      .flatMap((nodes) => processesOf(group, site.component).flatMap(({ index }) => nodes[index] ?? [])),
  );
}
