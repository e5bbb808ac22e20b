/**
 * Whether the copies of a lost machine surely find room, by sums alone: most clusters need no more. Where this is not
 * sure PD's checkers have to be played.
 */

import { labelValue } from '../../engines/placement/store/label';
import { isForTiflash } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import type { DescribedStore } from '../../model/description/stores';

/** Copies are not cut: the last bit of a disk may stay free. */
const slack = 1.02;

export class SureRoom {
  private readonly disks: readonly Disk[];
  /** Copies of a Region where one rule without constraints holds for all data; nothing elsewhere. */
  private readonly copies: number | undefined;
  private readonly unevenness: number;

  constructor(private readonly cluster: Description) {
    this.disks = disksOf(cluster);
    this.copies = plainCopies(cluster);
    this.unevenness = unevennessOf(cluster);
  }

  /** Whether it is sure that all copies of lost stores find room. Stores go by their places in the description. */
  isLeftBy(lost: readonly number[]): boolean {
    const { cluster, copies, unevenness } = this;
    const gone = new Set(lost.map((storeIndex) => cluster.stores[storeIndex]?.disk));
    const left = this.disks.filter(({ disk }) => !gone.has(disk));
    // A store has at most one copy of a Region: it never fills where all data find room on it.
    const all = cluster.data.regions * cluster.data.copyBytes * slack;
    if (left.every(({ room, used, stores, hasTiflash }) => !hasTiflash && all * stores - used < room)) {
      return true;
    }
    if (copies === undefined) return false;
    const lostBytes = lost.reduce((sum, storeIndex) => sum + usedBytes(cluster.stores[storeIndex]), 0);
    const level = cluster.view.config.replication.isolationLevel;
    const [own, ...more] = new Set(lost.map((storeIndex) => placeValue(cluster.stores[storeIndex], level)));
    if (more.length > 0) return false;
    const takers = level === '' ? left : left.filter(({ first }) => placeValue(first, level) === own);
    const rooms = takers.map(({ room, used }) => Math.max(0, room - used * unevenness)).sort((a, b) => a - b);
    // The others of an isolated place have no copy of its Regions; elsewhere a Region's other copies may stand on the emptiest.
    const sure = level === '' ? rooms.slice(0, Math.max(0, rooms.length - copies + 1)) : rooms;
    return lostBytes * (1 + unevenness) * slack < sure.reduce((sum, room) => sum + room, 0);
  }
}

function placeValue(store: DescribedStore | undefined, level: string): string {
  return store === undefined ? '' : labelValue(store.store, level);
}

interface Disk {
  readonly disk: number;
  readonly first: DescribedStore;
  readonly stores: number;
  readonly hasTiflash: boolean;
  readonly used: number;
  /** Bytes until PD puts nothing more there. */
  readonly room: number;
}

function disksOf({ stores, view }: Description): readonly Disk[] {
  const { lowSpaceRatio } = view.config.schedule;
  const onDisk = new Map<number, DescribedStore[]>();
  for (const store of stores) onDisk.set(store.disk, [...(onDisk.get(store.disk) ?? []), store]);
  return [...onDisk].flatMap(([disk, all]) => {
    const [first] = all;
    if (first === undefined) return [];
    const { capacityBytes, availableBytes } = first.store;
    return {
      disk,
      first,
      stores: all.length,
      hasTiflash: all.some(({ node }) => node.role === 'tiflash'),
      used: all.reduce((sum, store) => sum + usedBytes(store), 0),
      room: lowSpaceRatio * capacityBytes - (capacityBytes - availableBytes),
    };
  });
}

function usedBytes(store: DescribedStore | undefined): number {
  return store?.node.role === 'tikv' ? store.store.usedBytes : 0;
}

function plainCopies({ classes }: Description): number | undefined {
  const [main, ...others] = classes;
  const rules = main?.rules.filter((rule) => !isForTiflash(rule)) ?? [];
  const isPlain = others.length === 0 && rules.every(({ labelConstraints }) => labelConstraints.length === 0);
  return isPlain ? rules.reduce((sum, { count }) => sum + count, 0) : undefined;
}

/**
 * How much fuller than described a store may be, as a share: none where PD has counted it, else as places differ in size.
 * Endless where that says nothing.
 */
function unevennessOf({ stores, dumps, levels }: Description): number {
  if (stores.some(({ state }) => state !== 'Up')) return Number.POSITIVE_INFINITY;
  if (dumps.includes('store')) return 0;
  const tikv = stores.filter(({ node }) => node.role === 'tikv');
  if (new Set(tikv.map(({ store }) => store.capacityBytes)).size > 1) return Number.POSITIVE_INFINITY;
  return levels.reduce((sum, _, depth) => {
    const counts = new Map<string, number>();
    for (const store of tikv) {
      const path = JSON.stringify(levels.slice(0, depth + 1).map((level) => placeValue(store, level)));
      counts.set(path, (counts.get(path) ?? 0) + 1);
    }
    const sizes = [...counts.values()];
    return sum + Math.max(...sizes) / Math.min(...sizes) - 1;
  }, 0);
}
