/**
 * Computes each process's share of the copies and of the leaders. The shares do not depend on the amount of data or
 * of queries.
 */

import type { RepairWay } from '../../input/formats/plan/plan';
import type { CopyRule } from '../mean-shares/copy-rule';
import { type CopiesByRule, spreadCopies, spreadLeaders } from '../mean-shares/spread';
import type { Component } from '../results/size-result';
import type { FleetGroup, FleetProcess, StoreOfGroup } from './fleet';

/** The share of one process. Copies are counted so that 1 is one copy of all data. */
export interface Share {
  readonly component: Component;
  /** The position of the process on its machine. */
  readonly index: number;
  /** The position of the process among the processes of all groups of machines. */
  readonly serial: number;
  /** The copies that the process holds while the disks are nearly empty. PD then gives all stores equal amounts. */
  readonly whenEmpty: number;
  /** The copies that it holds when the disks are nearly full. PD then divides them in proportion to the disks. */
  readonly whenFull: number;
  /**
   * The copies that its disk must have room for. This normally equals `whenFull`. It can differ after a repair, in
   * which PD may use any free space.
   */
  readonly room: number;
  /** For a TiKV, its fraction of all leaders. */
  readonly leaders: number;
}

/** The serving machines in groups of equal ones. Each group comes with the shares of its processes. */
export type ServingGroups = readonly {
  readonly group: FleetGroup;
  readonly shares: readonly Share[];
  /** Set after a loss. The shares are then those of a complete repair, and `withinRoom` limits them. */
  readonly repair?: RepairState | undefined;
}[];

export interface RepairState {
  readonly way: RepairWay;
  /** The fill at which PD stops adding replicas to a disk. */
  readonly lowSpace: number;
  /** Returns the situation with all nodes up. */
  readonly before: () => ServingGroups;
}

/**
 * Places the data on the `serving` machines. `repair` is set if other machines have failed, and PD may use all free
 * space. Machines that are `away` keep their copies, but have no leaders.
 */
export function situationOf(
  rules: readonly CopyRule[],
  serving: readonly FleetGroup[],
  repair?: RepairState,
  away: readonly FleetGroup[] = [],
): ServingGroups {
  const servingStores = storesIn(serving);
  const stores = [...servingStores, ...storesIn(away)];
  // `isCrowded` means that space is short, so PD keeps copies apart only as far as `isolation-level` demands.
  const spread = ({ byDisk = false, isCrowded = false }) =>
    spreadCopies(stores, rules, {
      byDisk,
      isCrowded,
      separatesMachines: isCrowded && repair?.way !== 'anywhere',
    }).slice(0, servingStores.length);
  const distinctDiskWeights = new Set<number>();
  for (const { process: machineProcess } of stores)
    if (machineProcess.component === 'tikv') distinctDiskWeights.add(machineProcess.diskWeight);
  const whenFull = spread({ byDisk: true });
  const whenEmpty = distinctDiskWeights.size > 1 ? spread({ byDisk: false }) : whenFull;
  // A repair uses the crowded placement. Only `anywhere` lets the copies of a Region share a machine while there are
  // enough machines.
  const room = repair ? spread({ byDisk: true, isCrowded: true }) : whenFull;
  const leaders = spreadLeaders(servingStores, whenEmpty, rules);
  let [serial, nextStoreIndex] = [0, 0];
  return serving.map((group) => ({
    group,
    repair,
    shares: group.processes.map((machineProcess) => {
      // A process that is not a store gets an index past the end, so all its shares are 0.
      const storeIndex = mayHoldCopies(machineProcess) ? nextStoreIndex++ : servingStores.length;
      return {
        component: machineProcess.component,
        index: machineProcess.index,
        serial: serial++,
        whenEmpty: totalCopiesOf(whenEmpty[storeIndex]),
        whenFull: totalCopiesOf(whenFull[storeIndex]),
        room: totalCopiesOf(room[storeIndex]),
        leaders: leaders[storeIndex] ?? 0,
      };
    }),
  }));
}

/** Returns true for a TiKV, and for any other process on which a placement rule may put copies. */
function mayHoldCopies({ component, rules }: FleetProcess): boolean {
  return component === 'tikv' || rules.length > 0;
}

/** Returns the processes of these machines that can hold copies. */
export function storesIn(groups: readonly FleetGroup[]): StoreOfGroup[] {
  const stores: StoreOfGroup[] = [];
  for (const group of groups)
    for (const machineProcess of group.processes)
      if (mayHoldCopies(machineProcess)) stores.push({ group, process: machineProcess });
  return stores;
}

/** Returns the copies that a store holds under all rules together. */
export function totalCopiesOf(holding: CopiesByRule | undefined): number {
  let total = 0;
  for (const copies of holding?.values() ?? []) total += copies;
  return total;
}
