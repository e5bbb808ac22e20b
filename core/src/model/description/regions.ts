/** Gives lazy access to the Regions of a dump. There may be millions, and few are needed as objects. */

import { remembered } from '../../base/collections/remembered';
import type { Region } from '../../engines/placement/model/region';
import { peerRoles, type RunningRegions, type RunningState } from '../../input/cluster/running';
import { regionAt, regionsOf } from '../../input/formats/pd/region-at';

export interface RegionSource {
  readonly count: number;
  /** True if the dump has all Regions of the cluster. `pd-ctl region topsize`, for example, lists only some. */
  readonly isWhole: boolean;
  /** The stores and roles of the peers as parallel arrays, without an object for each Region. */
  readonly columns: RegionColumns;
  /** Yields all Regions in the order of the dump. */
  readonly all: () => Generator<Region, void, undefined>;
  readonly find: (id: number) => Region | undefined;
  /** Returns the Region at an index in the dump. */
  readonly at: (index: number) => Region | undefined;
}

/** The arrays of a dump of Regions, without its source text and the positions in it. */
export type RegionColumns = Omit<RunningRegions, 'place' | 'text' | 'offsets'>;

export function regionSource(regions: RunningRegions, isWhole: boolean): RegionSource {
  return {
    count: regions.count,
    isWhole,
    columns: regions,
    all: () => regionsOf(regions),
    at: (index) => regionAt(regions, index),
    find: (id) => {
      const index = regions.ids.indexOf(id);
      return index < 0 ? undefined : regionAt(regions, index);
    },
  };
}

/** Returns the ids of the stores that have a voter, ascending. `stores` and `roles` have one entry for each peer. */
const voterStores = remembered(({ stores, roles }: RunningRegions): readonly number[] => {
  const learnerRoleCode = peerRoles.indexOf('learner');
  const ids = new Set<number>();
  for (let peerIndex = 0; peerIndex < stores.length; peerIndex++)
    if (roles[peerIndex] !== learnerRoleCode) ids.add(stores[peerIndex] ?? 0);
  return [...ids].sort((a, b) => a - b);
});

/** A store that has left the cluster (`isTombstone`), or that the dump of the stores lacks. `id` is its id in PD. */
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
