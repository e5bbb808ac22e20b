/** How much of each resource the busiest node uses. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import type { Resource } from '../results/resource';
import type { Component } from '../results/size-result';
import { roleOf } from '../sizing/components';
import type { Outlook, Work } from '../sizing/demand';
import { isAssumedValue } from './assumed-domains';
import { type Group, nodeCount, pathOf } from './fleet';
import type { Pool } from './pools';
import type { Share, Situation } from './shares';
import { isAt } from './tolerance';

/** The use of one resource by one component. Uses are shares of a capacity, and may exceed 1. */
export interface Usage {
  readonly component: Component;
  readonly resource: Resource;
  /** Of the busiest node, with all that shares its machine. */
  readonly use: number;
  /** Of all nodes together, by the component's own work. */
  readonly mean: number;
  readonly limit: number;
  /** The busiest node, machine or domain. The component's role where all nodes are alike. */
  readonly scope: string;
  /** The capacity of the busiest node is a guess. */
  readonly isAssumed: boolean;
  /** The highest use that more nodes can lower. A machine that is full without any of the work needs other settings. */
  readonly scalable: number;
}

/** A pool with the processes that draw on it. */
interface Row {
  readonly group: Group;
  readonly pool: Pool;
  readonly users: readonly Share[];
}

const rowsOf = remembered((situation: Situation) =>
  groupBy(
    situation.flatMap(({ group, shares }) =>
      group.pools.map(
        (pool): Row => ({ group, pool, users: shares.filter(({ index }) => pool.users.includes(index)) }),
      ),
    ),
    ({ pool }) => pool.resource,
  ),
);

/** A work with its amount. */
export interface Load {
  readonly work: Work;
  readonly amount: number;
  readonly perNode: number;
}

/** The amounts of the works in a cluster of these machines. */
export function loadsOf(works: readonly Work[], groups: readonly Group[], outlook: Outlook): Load[] {
  const stores = nodeCount(groups, 'tikv');
  return works.map((work) => ({
    work,
    amount: work.amount(outlook, stores),
    perNode: work.perNode?.[outlook.end] ?? 0,
  }));
}

/** One usage for each load whose nodes serve and have a known capacity. */
export function usagesOf(situation: Situation, loads: readonly Load[]): Usage[] {
  const rows = rowsOf(situation);
  const byResource = groupBy(loads, ({ work }) => work.resource);
  const usagesAt = (resource: Resource, fullness: number) => {
    const own = rows.get(resource) ?? [];
    const drawers = (byResource.get(resource) ?? []).map((load) => drawerOf(load, own, fullness));
    return drawers.flatMap((drawer) => usageOf(drawer, drawers) ?? []);
  };
  const disks = usagesAt('disk-space', 1);
  const tikv = disks.find(({ component }) => component === 'tikv');
  const fullness = tikv === undefined || !(tikv.limit > 0) ? 0 : Math.min(1, tikv.use / tikv.limit);
  return [...byResource.keys()].flatMap((resource) =>
    resource === 'disk-space' ? disks : usagesAt(resource, fullness),
  );
}

/** A load on the processes of its component. */
interface Drawer {
  readonly work: Work;
  readonly rows: readonly Row[];
  readonly drawn: (share: Share) => number;
  readonly mean: number;
}

function drawerOf({ work, amount, perNode }: Load, all: readonly Row[], fullness: number): Drawer {
  const { component, resource, copied, copies, usual, place } = work;
  const rows: Row[] = [];
  const sizes = new Map<Share, { readonly count: number; readonly size: number }>();
  for (const row of all) {
    const own = row.users.filter((share) => share.component === component);
    const size = (row.pool.capacity ?? usual ?? 0) / own.length;
    if (own.length === 0 || size <= 0) continue;
    rows.push(row);
    for (const share of own)
      sizes.set(share, { count: row.group.count, size: Math.min(size, sizes.get(share)?.size ?? size) });
  }
  let capacity = 0;
  for (const { count, size } of sizes.values()) capacity += count * size;
  const near = place === undefined ? [] : rows.filter(({ group }) => isAt(group.place, place));
  const asked =
    near.length === 0
      ? sizes
      : new Map([...sizes].filter(([share]) => near.some(({ users }) => users.includes(share))));
  let askedCapacity = 0;
  for (const { count, size } of asked.values()) askedCapacity += count * size;
  const drawn = (share: Share) => {
    // Any member of PD may be the one that leads. Servers without Regions get queries by their size.
    if (component === 'pd') return amount;
    const queries =
      component === 'tikv' ? share.leaders : (asked.get(share)?.size ?? 0) / (askedCapacity || 1);
    const held =
      resource === 'disk-space'
        ? share.room
        : share.whenEmpty + fullness * (share.whenFull - share.whenEmpty);
    return perNode + amount * ((copied * held) / copies + (1 - copied) * queries);
  };
  let total = 0;
  for (const [share, { count }] of sizes) total += count * drawn(share);
  return { work, rows, drawn, mean: total / capacity };
}

function usageOf({ work, rows, mean }: Drawer, drawers: readonly Drawer[]): Usage | undefined {
  const { component, resource, limit, usual = 0 } = work;
  let scalable = component === 'pd' ? 0 : mean;
  const uses = rows.map(({ pool, users }) => {
    const capacity = pool.capacity ?? usual;
    // What the neighbours may take of the memory is lowered by their limits, and not by more stores.
    const apart = resource === 'memory' ? pool.foreign : 0;
    let fixed = pool.reserved + pool.foreign - apart;
    let variable = 0;
    for (const share of users) {
      const drawn = drawers.find((other) => other.work.component === share.component)?.drawn(share) ?? 0;
      if (share.component === 'pd') fixed += drawn;
      else if (component !== 'pd') variable += drawn;
    }
    if (fixed < limit * capacity) scalable = Math.max(scalable, (fixed + variable) / capacity);
    return (fixed + variable + apart) / capacity;
  });
  const use = Math.max(...uses);
  const worst = rows[uses.indexOf(use)];
  if (worst === undefined) return undefined;
  return {
    component,
    resource,
    limit,
    use: rounded(use),
    mean: rounded(mean),
    scalable: rounded(scalable),
    scope: scopeOf(
      component,
      worst,
      rows.filter((_, at) => (uses[at] ?? 0) > use * (1 - 1e-6)),
      rows,
    ),
    isAssumed: worst.pool.capacity === undefined && work.isUsualAssumed === true,
  };
}

/** The widest name that covers only the busiest nodes. */
function scopeOf(
  component: Component,
  { group, pool, users }: Row,
  busiest: readonly Row[],
  rows: readonly Row[],
): string {
  const node = group.machines[0]?.[users[0]?.index ?? 0];
  const hasNeighbours =
    pool.foreign > 0 ||
    users.some((share) => share.component !== component && share.component !== 'pd') ||
    (pool.resource === 'memory' && users.length > 1);
  if (node === undefined || component === 'pd') return roleOf(component);
  if (hasNeighbours) return `machine=${node.machineName}`;
  if (busiest.length === rows.length) return roleOf(component);
  const busy = new Set(busiest.flatMap((row) => row.users));
  let others = rows.filter((row) =>
    row.users.some((share) => share.component === component && !busy.has(share)),
  );
  if (others.length === 0) return roleOf(component);
  const place = [...group.place];
  for (const [depth, [key, value]] of place.entries()) {
    others = others.filter((row) => row.group.place.get(key) === value);
    if (others.length === 0 && !isAssumedValue(value)) return pathOf(place.slice(0, depth + 1));
  }
  return node.id;
}

/** So that twice 50 % is not more than all. */
function rounded(share: number): number {
  return Math.round(share * 1e11) / 1e11;
}
