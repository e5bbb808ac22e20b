/** Lists TiKV's disks with the data that each must have room for, so that an answer can say which of them set a limit. */

import { sum } from '../../../base/collections/sum';
import type { Fleet, FleetGroup } from '../fleet';
import { maxSkewOf } from '../placed-copies';
import { rowsOf } from '../pool-rows';
import { type ServingGroups, storesIn } from '../shares';

/** The disks of `count` TiKV stores that are alike. */
export interface Disks {
  readonly group: FleetGroup;
  readonly count: number;
  /** The size of each store's disk, and the part of it that other files take. */
  readonly bytes: number;
  readonly otherBytes: number;
  /** The data on each store, where 1 is one replica of all data. */
  readonly held: number;
}

/** Returns true if the stores differ in their room, so that PD fills them unevenly. */
export function hasUnequalDisks({ groups }: Fleet): boolean {
  return maxSkewOf(storesIn(groups)) > 1;
}

/** Returns how many replicas of all data these disks hold. */
export function replicasOn(disks: readonly Disks[]): number {
  return sum(disks.map(({ count, held }) => count * held));
}

/** Returns the disks of known size among the serving machines. */
export function disksIn(situation: ServingGroups): Disks[] {
  return rowsOf(situation, 'disk-space').flatMap(({ group, pool, users }) => {
    const stores = users.filter(({ component }) => component === 'tikv');
    if (stores.length === 0 || pool.capacity === undefined) return [];
    return {
      group,
      count: group.count * stores.length,
      bytes: pool.capacity / stores.length,
      otherBytes: pool.foreign / stores.length,
      held: sum(stores.map(({ room }) => room)) / stores.length,
    };
  });
}
