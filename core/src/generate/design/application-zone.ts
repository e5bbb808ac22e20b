/**
 * Applies `workload.zone`, the zone in which the application runs, to the search for a design. That zone comes first,
 * and its nodes carry more of the load.
 */

import type { SmallestFleet } from '../../answers/size/search';
import type { PlannedZone } from '../../input/formats/plan/plan';
import { exampleZone } from '../new/layout';
import type { Wish } from './wish';

/** Returns the zones that the plan lists under `sites`, with the application's zone first. */
export function sitesInOrder({ plan: { sites, workload } }: Wish): readonly PlannedZone[] {
  const sortRank = ({ zone }: PlannedZone) =>
    Number(zone.toLowerCase() !== workload.zone?.value.toLowerCase());
  return sites.toSorted((a, b) => sortRank(a) - sortRank(b));
}

/** Returns `count` zone names for a plan without sites, with the application's zone first. */
export function exampleZones({ plan, options }: Wish, count: number): string[] {
  const applicationZone = plan.workload.zone?.value;
  const examples = Array.from({ length: count }, (_, index) => exampleZone(options.platform, index));
  if (applicationZone === undefined) return examples;
  return [applicationZone, ...examples.filter((zone) => zone !== applicationZone.toLowerCase())].slice(
    0,
    count,
  );
}

/**
 * Returns a component's machine count for a design that spreads machines evenly over the zones. `smallest` is the
 * smallest cluster that carries the load, and may be uneven. The count is high enough that its fullest zone loses no
 * machine. Returns undefined without `workload.zone`, and for components other than TiKV and TiDB.
 */
export function evenlySpreadCount(
  { plan }: Wish,
  zoneCount: number,
  component: string,
  smallest: SmallestFleet | undefined,
): number | undefined {
  if (plan.workload.zone === undefined || zoneCount < 2 || smallest === undefined) return undefined;
  const maxPerZone = Math.max(
    ...[...smallest.counts].map(([site, count]) => (site.component === component ? count : 0)),
  );
  // Every zone gets `maxPerZone` stores. For TiDB, only the application's zone needs `maxPerZone` machines, and each
  // other zone gets one fewer.
  if (component === 'tikv') return maxPerZone * zoneCount;
  return component === 'tidb' ? (maxPerZone - 1) * zoneCount + 1 : undefined;
}
