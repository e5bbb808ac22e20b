/**
 * Computes how much of each resource the busiest node uses. Memory is included only to count nodes, for fleets that
 * do not exist yet and after failures. The memory budgets judge the existing machines.
 */

import { append, cached, groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import type { Resource } from '../results/resource';
import type { Component } from '../results/size-result';
import { roleOf } from '../sizing/components';
import type { Outlook, Work } from '../sizing/work';
import { isAssumedValue } from './assumed-domains';
import { type Group, nodeCount, pathOf } from './fleet';
import type { Pool } from './pools';
import type { Share, Situation } from './shares';
import { isAt } from './tolerance';

/** The use of one resource by one component. Uses are shares of a capacity, and may exceed 1. */
export interface Usage {
  readonly component: Component;
  readonly resource: Resource;
  /** The use on the busiest node, including everything that shares its machine. */
  readonly use: number;
  /** The mean use over all nodes, counting only the component's own work. */
  readonly mean: number;
  readonly limit: number;
  /** The busiest node, machine or domain, or the component's role if all nodes are equally busy. */
  readonly scope: string;
  /** True if the capacity of the busiest node is a guess. */
  readonly isAssumed: boolean;
  /** The highest use that more nodes can lower. A machine that is full without any load needs other settings instead. */
  readonly scalable: number;
  /** True if `use` is the use while queries with a deadline run, instead of the mean. */
  readonly isDeadline?: boolean;
}

/** A pool with the processes that use it. */
interface Row {
  readonly group: Group;
  readonly pool: Pool;
  readonly users: readonly Share[];
}

/**
 * A small cache of rows. The futures reuse a few situations, but a search tries thousands, whose rows would fill the
 * memory.
 */
const recentRows = new Map<Situation, ReadonlyMap<Resource, readonly Row[]>>();
const recentMost = 32;

function rowsOf(situation: Situation, resource: Resource): readonly Row[] {
  if (recentRows.size > recentMost) recentRows.clear();
  return cached(recentRows, situation, rowsByResource).get(resource) ?? [];
}

function rowsByResource(situation: Situation): Map<Resource, Row[]> {
  const rows = new Map<Resource, Row[]>();
  for (const { group, shares } of situation)
    for (const pool of group.pools)
      append(rows, pool.resource, {
        group,
        pool,
        users: filterShares(shares, ({ index }) => pool.users.includes(index)),
      });
  return rows;
}

/** Filters the shares, without copying the array if all pass. Most machines run one process. */
function filterShares(shares: readonly Share[], passes: (share: Share) => boolean): readonly Share[] {
  return shares.every(passes) ? shares : shares.filter(passes);
}

/** A work with its amount. */
export interface Load {
  readonly work: Work;
  readonly amount: number;
  readonly perNode: number;
  /** The factor on the `growing` part of a pool. */
  readonly growth?: number | undefined;
}

/** Returns the amount of each work in a cluster of these machines. */
export function loadsOf(works: readonly Work[], groups: readonly Group[], outlook: Outlook): Load[] {
  const stores = nodeCount(groups, 'tikv');
  return works.map((work) => ({
    work,
    amount: work.amount(outlook, stores),
    perNode: work.perNode?.[outlook.end] ?? 0,
    growth: work.growth?.(outlook.month, outlook.end),
  }));
}

/** Returns one usage for each load whose nodes serve and have a known capacity. */
export function usagesOf(situation: Situation, loads: readonly Load[]): Usage[] {
  return peaksOf(situation, loads).map(usageOf);
}

/**
 * Returns only the usages beyond their limits. This is cheaper than filtering `usagesOf`, and a search calls it
 * thousands of times.
 */
export function usagesBeyond(situation: Situation, loads: readonly Load[]): Usage[] {
  return peaksOf(situation, loads)
    .filter(({ use, drawer }) => isBeyond(rounded(use), drawer.work.limit))
    .map(usageOf);
}

export function isBeyond(use: number, limit: number): boolean {
  return use > limit + 1e-9;
}

const byResource = remembered((loads: readonly Load[]) => groupBy(loads, ({ work }) => work.resource));

function peaksOf(situation: Situation, loads: readonly Load[]): Peak[] {
  const disks = diskPeaksOf(situation, loads);
  const fullness = fullnessOf(disks);
  const peaks: Peak[] = [];
  byResource(loads).forEach((sharing, resource) => {
    peaks.push(
      ...(resource === 'disk-space' ? disks : peaksOn(rowsOf(situation, resource), sharing, fullness)),
    );
  });
  return peaks;
}

function diskPeaksOf(situation: Situation, loads: readonly Load[]): Peak[] {
  const onDisks = byResource(loads).get('disk-space');
  return onDisks === undefined ? [] : peaksOn(rowsOf(situation, 'disk-space'), onDisks, 1);
}

/** Returns the use of TiKV's fullest disk relative to its limit, from 0 to 1. */
function fullnessOf(disks: readonly Peak[]): number {
  const tikv = disks.find(({ drawer }) => drawer.work.component === 'tikv');
  const limit = tikv?.drawer.work.limit ?? 0;
  return tikv === undefined || !(limit > 0) ? 0 : Math.min(1, rounded(tikv.use) / limit);
}

/** Returns a function that gives each process's fraction of `work`, from 0 to 1. */
export function partsOf(situation: Situation, loads: readonly Load[], work: Work): (share: Share) => number {
  const fullness = fullnessOf(diskPeaksOf(situation, loads));
  return divideLoad({ work, amount: 1, perNode: 0 }, rowsOf(situation, work.resource), fullness).drawn;
}

/** Returns the peak of each load. All `loads` are on the same resource. */
function peaksOn(rows: readonly Row[], loads: readonly Load[], fullness: number): Peak[] {
  const drawers: DividedLoad[] = [];
  for (const load of loads) drawers.push(divideLoad(load, rows, fullness));
  const peaks: Peak[] = [];
  for (const drawer of drawers) {
    const peak = peakOf(drawer, drawers);
    if (peak !== undefined) peaks.push(peak);
  }
  return peaks;
}

/** A load, divided among the processes of its component. `drawn` returns the amount of one process. */
interface DividedLoad {
  readonly work: Work;
  readonly rows: readonly Row[];
  readonly drawn: (share: Share) => number;
  readonly mean: number;
  readonly growth: number;
}

/** The same process on `count` machines. `size` is its part of the smallest pool that it uses. */
interface Sized {
  readonly share: Share;
  readonly count: number;
  readonly size: number;
  /** True if the process is in the place where the queries arrive. */
  readonly isNear: boolean;
}

function divideLoad(
  { work, amount, perNode, growth = 1 }: Load,
  all: readonly Row[],
  fullness: number,
): DividedLoad {
  const { component, resource, copied, copies, usual, place, costOn } = work;
  // Memory load is divided evenly: connections do not depend on a server's memory, or on whether that is known.
  const isEven = resource === 'memory';
  const isOwn = (share: Share) => share.component === component;
  const rows: Row[] = [];
  // Indexed by the serial of the process.
  const sizes: Sized[] = [];
  let isAnyNear = false;
  for (const row of all) {
    const own = filterShares(row.users, isOwn);
    const known = row.pool.capacity ?? usual;
    const size = (known ?? (isEven ? Number.POSITIVE_INFINITY : 0)) / own.length;
    if (own.length === 0 || size <= 0) continue;
    if (known !== undefined) rows.push(row);
    const isNear = place !== undefined && isAt(row.group.place, place);
    isAnyNear ||= isNear;
    for (const share of own) {
      const least = Math.min(size, sizes[share.serial]?.size ?? size);
      sizes[share.serial] = { share, count: row.group.count, size: least, isNear };
    }
  }
  let capacity = 0;
  let askedCapacity = 0;
  const users = sizes.filter(Boolean);
  for (const { count, size, isNear } of users) {
    capacity += count * size;
    if (isNear === isAnyNear) askedCapacity += count * (isEven ? 1 : size);
  }
  const drawn = (share: Share) => {
    // Any PD member may be the leader. Servers without Regions receive queries in proportion to their size.
    if (component === 'pd') return amount;
    const sized = sizes[share.serial];
    const asked = sized?.isNear !== isAnyNear ? 0 : isEven ? 1 : sized.size;
    const queries = component === 'tikv' ? share.leaders : asked / (askedCapacity || 1);
    const held =
      resource === 'disk-space'
        ? share.room
        : share.whenEmpty + fullness * (share.whenFull - share.whenEmpty);
    const cost = costOn === undefined || sized === undefined ? 1 : costOn(sized.size);
    return perNode + cost * amount * ((copied * held) / copies + (1 - copied) * queries);
  };
  let total = 0;
  for (const { share, count } of users) total += count * drawn(share);
  return { work, rows, drawn, mean: total / capacity, growth };
}

/** The use of each row of a divided load, and the highest of these uses. */
interface Peak {
  readonly drawer: DividedLoad;
  readonly uses: readonly number[];
  readonly use: number;
  readonly worst: Row;
  readonly scalable: number;
}

/**
 * The fraction of memory above which caches alone overfill a machine. Such a machine needs other settings, not more
 * nodes.
 */
const fixedMemoryMost = 0.9;

function peakOf(drawer: DividedLoad, drawers: readonly DividedLoad[]): Peak | undefined {
  const { component, resource, limit, usual = 0 } = drawer.work;
  let scalable = component === 'pd' ? 0 : drawer.mean;
  let use = Number.NEGATIVE_INFINITY;
  const uses: number[] = [];
  for (const { pool, users } of drawer.rows) {
    const capacity = pool.capacity ?? usual;
    const isMemory = resource === 'memory';
    let apart = isMemory ? pool.foreign : 0;
    let fixed = pool.reserved + pool.foreign - apart + (pool.growing ?? 0) * (drawer.growth - 1);
    let variable = 0;
    for (const share of users) {
      const drawn =
        (share.component === component ? drawer : lastingOf(drawers, share.component))?.drawn(share) ?? 0;
      const idle = pool.idle?.[share.index] ?? 0;
      if (isMemory && share.component !== component) apart += idle + drawn;
      else {
        fixed += idle;
        if (share.component === 'pd') fixed += drawn;
        else if (component !== 'pd') variable += drawn;
      }
    }
    const own = (fixed + variable + apart) / capacity;
    const room = (isMemory ? fixedMemoryMost : limit) * capacity;
    // Memory that other components use is lowered by their settings, and not by more nodes of this component.
    if (fixed < room)
      scalable = Math.max(scalable, fixed + apart < room ? own : (fixed + variable) / capacity);
    uses.push(own);
    use = Math.max(use, own);
  }
  const at = uses.indexOf(use);
  const worst = at < 0 ? undefined : drawer.rows[at];
  return worst && { drawer, uses, use, worst, scalable };
}

function lastingOf(drawers: readonly DividedLoad[], component: Component): DividedLoad | undefined {
  return drawers.find(({ work }) => work.component === component && !work.isDeadline);
}

function usageOf({ drawer: { work, rows, mean }, uses, use, worst, scalable }: Peak): Usage {
  const { component, resource, limit } = work;
  const busiest = rows.filter((_, at) => (uses[at] ?? 0) > use * (1 - 1e-6));
  return {
    component,
    resource,
    limit,
    use: rounded(use),
    mean: rounded(mean),
    scalable: rounded(scalable),
    scope: scopeOf(component, worst, busiest, rows),
    isAssumed: worst.pool.capacity === undefined && work.isUsualAssumed === true,
    ...(work.isDeadline && { isDeadline: true }),
  };
}

/** Returns the widest name that covers only the busiest nodes. */
function scopeOf(
  component: Component,
  { group, pool, users }: Row,
  busiest: readonly Row[],
  rows: readonly Row[],
): string {
  const node = group.machines[0]?.[users[0]?.index ?? 0];
  const isSharedMachine =
    pool.foreign > 0 ||
    users.some((share) => share.component !== component && share.component !== 'pd') ||
    (pool.resource === 'memory' && users.length > 1);
  if (node === undefined) return roleOf(component);
  if (component === 'pd' && !(isSharedMachine && pool.resource === 'memory')) return 'pd';
  if (isSharedMachine) return `machine=${node.machineName}`;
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

/** Rounds off floating-point noise, so that 50 % plus 50 % does not exceed 100 %. */
function rounded(share: number): number {
  return Math.round(share * 1e11) / 1e11;
}
