/** The Regions of a dump, one by one: there may be millions, and few are asked for in full. */

import { remembered } from '../../base/collections/remembered';
import type { Region } from '../../engines/placement/model/region';
import { peerRoles, type RunningRegions, type RunningState } from '../../input/cluster/running';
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

const voterStores = remembered(({ stores, roles }: RunningRegions): readonly number[] => {
  const learner = peerRoles.indexOf('learner');
  const ids = new Set<number>();
  for (let peer = 0; peer < stores.length; peer++) if (roles[peer] !== learner) ids.add(stores[peer] ?? 0);
  return [...ids].sort((a, b) => a - b);
});

/** PD's id of a store that has left the cluster, or that the dump of the stores lacks. */
export interface RemovedStore {
  readonly id: number;
  readonly isTombstone: boolean;
}

/** The removed stores on which Regions still have voters, as after an unsafe recovery that did not finish. */
export function removedVoterStores({
  regions,
  stores = [],
}: Pick<RunningState, 'regions' | 'stores'>): RemovedStore[] {
  if (regions === undefined) return [];
  const states = new Map(stores.map(({ id, state }) => [id, state]));
  return voterStores(regions).flatMap((id) => {
    const state = states.get(id);
    return state === undefined || state === 'Tombstone' ? { id, isTombstone: state !== undefined } : [];
  });
}
