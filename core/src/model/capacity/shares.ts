/** Computes each process's share of its component's work. The shares do not depend on the amount of work. */

import type { Component } from '../results/size-result';
import type { CopyRule } from './copy-rules';
import type { Group, Process } from './fleet';
import { type Holding, type Stores, spreadCopies, spreadLeaders } from './spread';

/** The share of one process. An amount of 1 is one copy of all data. */
export interface Share {
  readonly component: Component;
  /** `index` is the position on its machine, and `serial` the position among all processes of the situation. */
  readonly index: number;
  readonly serial: number;
  /**
   * The copies that the process holds while the disks are empty, and when they are full. These differ only for
   * unequal disks.
   */
  readonly whenEmpty: number;
  readonly whenFull: number;
  /** The fewest copies that the process needs room for. */
  readonly room: number;
  /** For a TiKV, its fraction of all leaders. */
  readonly leaders: number;
}

/** The machines that serve, each group with the shares of its processes. */
export type Situation = readonly { readonly group: Group; readonly shares: readonly Share[] }[];

/**
 * Places the data on `serving`. `isRepair` means that other machines have failed, and PD may use all room. Machines
 * that are `away` keep their copies, but have no leaders.
 */
export function situationOf(
  rules: readonly CopyRule[],
  serving: readonly Group[],
  isRepair: boolean,
  away: readonly Group[] = [],
): Situation {
  const up = storesIn(serving);
  const stores = [...up, ...storesIn(away)];
  const spread = (byDisk: boolean, isCrowded: boolean) =>
    spreadCopies(stores, rules, { byDisk, isCrowded, separatesMachines: isCrowded }).slice(0, up.length);
  const disks = new Set<number>();
  for (const { process: one } of stores) if (one.component === 'tikv') disks.add(one.diskWeight);
  const whenFull = spread(true, false);
  const whenEmpty = disks.size > 1 ? spread(false, false) : whenFull;
  // A count of nodes must not rely on two copies sharing a machine while PD has another machine to use.
  const room = isRepair ? spread(true, true) : whenFull;
  const leaders = spreadLeaders(up, whenEmpty, rules);
  let [serial, store] = [0, 0];
  return serving.map((group) => ({
    group,
    shares: group.processes.map((one) => {
      const at = isStore(one) ? store++ : up.length;
      return {
        component: one.component,
        index: one.index,
        serial: serial++,
        whenEmpty: totalOf(whenEmpty[at]),
        whenFull: totalOf(whenFull[at]),
        room: totalOf(room[at]),
        leaders: leaders[at] ?? 0,
      };
    }),
  }));
}

function isStore({ component, rules }: Process): boolean {
  return component === 'tikv' || rules.length > 0;
}

/** Returns the processes of these machines that can hold copies. */
export function storesIn(groups: readonly Group[]): Stores[] {
  const stores: Stores[] = [];
  for (const group of groups)
    for (const one of group.processes) if (isStore(one)) stores.push({ group, process: one });
  return stores;
}

/** Returns the copies of all rules together. */
export function totalOf(holding: Holding | undefined): number {
  let total = 0;
  for (const copies of holding?.values() ?? []) total += copies;
  return total;
}
