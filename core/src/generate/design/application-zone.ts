/** What `workload.zone` changes in the search: that zone comes first, and its nodes get more of the work. */

import type { Smallest } from '../../answers/size/search';
import type { Site } from '../../input/formats/plan/plan';
import { exampleZone } from '../new/layout';
import type { Wish } from './wish';

/** The sites of the plan, that of the application first. */
export function sitesInOrder({ plan: { sites, workload } }: Wish): readonly Site[] {
  const isFar = ({ zone }: Site) => Number(zone.toLowerCase() !== workload.zone?.value.toLowerCase());
  return sites.toSorted((a, b) => isFar(a) - isFar(b));
}

/** Names for so many zones of a plan without sites, that of the application first. */
export function exampleZones({ plan, options }: Wish, count: number): string[] {
  const own = plan.workload.zone?.value;
  const examples = Array.from({ length: count }, (_, at) => exampleZone(options.platform, at));
  if (own === undefined) return examples;
  return [own, ...examples.filter((one) => one !== own.toLowerCase())].slice(0, count);
}

/**
 * The fewest machines that give the application's zone enough, if they are spread evenly and it takes the first that is left
 * over. Stores are the same in all zones. Undefined without `workload.zone`.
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
