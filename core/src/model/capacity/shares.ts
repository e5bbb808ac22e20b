/** The part of its component's work that each process gets. It does not depend on how much work there is. */

import { sum } from '../../base/collections/sum';
import type { Component } from '../results/size-result';
import type { CopyRule } from './copy-rules';
import type { Group } from './fleet';
import { type Holding, spreadCopies, spreadLeaders } from './spread';

/** Of one process. Copies are counted in copies of all data. */
export interface Share {
  readonly component: Component;
  readonly index: number;
  /** Copies while the disks are empty, and when they are full. They differ only if the disks do. */
  readonly whenEmpty: number;
  readonly whenFull: number;
  /** The fewest copies that it needs room for. */
  readonly room: number;
  /** Of a TiKV, its share of the leaders. */
  readonly leaders: number;
}

/** The machines that serve, each group with the shares of its processes. */
export type Situation = readonly { readonly group: Group; readonly shares: readonly Share[] }[];

/**
 * Places the data on `serving`. `isRepair`: other machines have failed, and PD has rebuilt what it can. Machines that
 * are `away` keep their copies, and lead none.
 */
export function situationOf(
  rules: readonly CopyRule[],
  serving: readonly Group[],
  isRepair: boolean,
  away: readonly Group[] = [],
): Situation {
  const storesIn = (groups: readonly Group[]) =>
    groups.flatMap((group) => group.processes.map((one) => ({ group, process: one })));
  const up = storesIn(serving);
  const stores = [...up, ...storesIn(away)];
  const spread = (byDisk: boolean, isCrowded: boolean) =>
    spreadCopies(stores, rules, { byDisk, isRepair, isCrowded }).slice(0, up.length);
  const disks = new Set(
    stores.flatMap(({ process: one }) => (one.component === 'tikv' ? one.diskWeight : [])),
  );
  const whenFull = spread(true, false);
  const whenEmpty = disks.size > 1 ? spread(false, false) : whenFull;
  const room = isRepair ? spread(true, true) : whenFull;
  const leaders = spreadLeaders(up, whenEmpty, rules);
  let at = -1;
  const total = (holdings: readonly Holding[]) => sum([...(holdings[at]?.values() ?? [])]);
  return serving.map((group) => ({
    group,
    shares: group.processes.map(({ component, index }) => {
      at++;
      return {
        component,
        index,
        whenEmpty: total(whenEmpty),
        whenFull: total(whenFull),
        room: total(room),
        leaders: leaders[at] ?? 0,
      };
    }),
  }));
}
