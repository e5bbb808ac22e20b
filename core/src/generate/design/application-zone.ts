/** Applies `workload.zone` to the search: the application's zone comes first, and its nodes carry more of the load. */

import type { Smallest } from '../../answers/size/search';
import type { Site } from '../../input/formats/plan/plan';
import { exampleZone } from '../new/layout';
import type { Wish } from './wish';

/** Returns the sites of the plan, with the application's site first. */
export function sitesInOrder({ plan: { sites, workload } }: Wish): readonly Site[] {
  const isFar = ({ zone }: Site) => Number(zone.toLowerCase() !== workload.zone?.value.toLowerCase());
  return sites.toSorted((a, b) => isFar(a) - isFar(b));
}

/** Returns `count` zone names for a plan without sites, with the application's zone first. */
export function exampleZones({ plan, options }: Wish, count: number): string[] {
  const own = plan.workload.zone?.value;
  const examples = Array.from({ length: count }, (_, at) => exampleZone(options.platform, at));
  if (own === undefined) return examples;
  return [own, ...examples.filter((one) => one !== own.toLowerCase())].slice(0, count);
}

/**
 * Returns the fewest evenly spread machines that leave enough in the application's zone. That zone receives the first
 * leftover TiDB machine; all zones have the same number of stores. Returns undefined without `workload.zone`.
 */
export function evenCount(
  { plan }: Wish,
  zones: number,
  component: string,
  smallest: Smallest | undefined,
): number | undefined {
  if (plan.workload.zone === undefined || zones < 2 || smallest === undefined) return undefined;
  const most = Math.max(
    ...[...smallest.counts].map(([site, count]) => (site.component === component ? count : 0)),
  );
  if (component === 'tikv') return most * zones;
  return component === 'tidb' ? (most - 1) * zones + 1 : undefined;
}
