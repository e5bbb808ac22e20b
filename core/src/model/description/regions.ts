/** Gives lazy access to the Regions of a dump. There may be millions, and few are needed as objects. */

import { remembered } from '../../base/collections/remembered';
import type { Region } from '../../engines/placement/model/region';
import { peerRoles, type RunningRegions, type RunningState } from '../../input/cluster/running';
import { regionAt, regionsOf } from '../../input/formats/pd/region-at';

export interface RegionSource {
  readonly count: number;
  /** True if the dump has all Regions of the cluster. `pd-ctl region topsize`, for example, lists only some. */
  readonly isWhole: boolean;
  /** The stores and roles of the peers as columns, without an object for each Region. */
  readonly columns: RegionColumns;
  /** Yields all Regions in the order of the dump. */
  readonly all: () => Generator<Region, void, undefined>;
  readonly find: (id: number) => Region | undefined;
  /** Returns the Region at an index in the dump. */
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

/** A store that has left the cluster, or that the dump of the stores lacks, with its id in PD. */
export interface RemovedStore {
  readonly id: number;
  readonly isTombstone: boolean;
}

/** Returns the removed stores on which Regions still have voters, as after an unfinished unsafe recovery. */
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
