/** The Regions of a dump, one by one: there may be millions, and few are asked for in full. */

import type { Region } from '../../engines/placement/model/region';
import type { RunningRegions } from '../../input/cluster/running';
import { regionAt, regionsOf } from '../../input/formats/pd/region-at';

export interface RegionSource {
  readonly count: number;
  /** It has all Regions of the cluster; `pd-ctl region topsize` lists some alone. */
  readonly isWhole: boolean;
  /** By store and role, without an object a Region. */
  readonly columns: RegionColumns;
  /** In the order of the dump. */
  readonly all: () => Generator<Region, void, undefined>;
  readonly find: (id: number) => Region | undefined;
  /** By its place in the dump. */
  readonly at: (row: number) => Region | undefined;
}

export type RegionColumns = Omit<RunningRegions, 'place' | 'text' | 'offsets'>;

export function regionSource(regions: RunningRegions, isWhole: boolean): RegionSource {
  return {
    count: regions.count,
    isWhole,
    columns: regions,
    all: () => regionsOf(regions),
    at: (row) => regionAt(regions, row),
    find: (id) => {
      const row = regions.ids.indexOf(id);
      return row < 0 ? undefined : regionAt(regions, row);
    },
  };
}
