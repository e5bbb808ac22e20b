/** Counts the Regions of a workload under other limits, to tell which setting decides their number. */

import { mergingOf } from '../../../input/config/merge-size';
import { sources } from '../assumptions';
import type { Demand } from '../demand';
import { givenValue } from '../given';
import { regionSizes } from '../subject';
import { workloadInputs } from '../workload';
import type { RegionSizing } from './regions';

/** Returns the sheet with other limits. A measured number of Regions stays as it is. */
export function sheetUnder(
  { subject, sheet }: Demand,
  limitsOf: (own: RegionSizing) => Partial<RegionSizing>,
) {
  const { cluster, plan, measured, regionBytes, copies } = subject;
  const own = regionSizes(cluster, regionBytes, copies);
  const sizes = { ...own, ...limitsOf(own) };
  const { given } = workloadInputs(plan, measured, sizes);
  return sheet.with([
    ...[...given].filter(([name]) => name === 'table_regions' || name === 'extra_regions'),
    ['region_size', givenValue(sizes.regionBytes, sources.assumption)],
  ]);
}

/** A change counts as a help if it leaves at most this fraction of the Regions. */
const helpfulShare = 0.9;

export interface RegionCures {
  /** True if PD would merge many of the Regions with the default settings. */
  readonly merging: boolean;
  /** True if a larger `region-split-size` gives fewer Regions. */
  readonly largerRegions: boolean;
}

/** Returns what would lower the number of Regions. */
export function regionCuresOf(demand: Demand): RegionCures {
  const { cluster, measured } = demand.subject;
  const { stoppers, bytes } = mergingOf(cluster);
  const count = demand.sheet.value('regions_count')?.mid ?? 0;
  // Counted Regions follow no formula, so their mean size has to tell, as it does in `why`.
  if (measured.regions !== undefined) {
    const meanBytes = (demand.sheet.value('data')?.mid ?? 0) / count;
    return {
      merging: stoppers.length > 0 && meanBytes <= bytes,
      largerRegions: meanBytes > demand.subject.regionBytes / 4,
    };
  }
  const helps = (limitsOf: Parameters<typeof sheetUnder>[1]) =>
    (sheetUnder(demand, limitsOf).value('regions_count')?.mid ?? count) <= helpfulShare * count;
  return {
    merging: stoppers.length > 0 && helps(() => ({ mergeBytes: bytes })),
    largerRegions: helps(({ regionBytes, regionKeys }) => ({
      regionBytes: 2 * regionBytes,
      regionKeys: 2 * regionKeys,
    })),
  };
}
