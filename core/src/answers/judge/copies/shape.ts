/**
 * Defines shapes: the structure of a domain as PD sees it, without names. Two domains of the same shape are
 * interchangeable, so every result for a domain is computed once for its shape.
 */

import { cached, groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';

/** A set of stores that no location label distinguishes, so that PD rates every choice among them equally. */
export interface Pool {
  readonly kind: 'pool';
  readonly id: number;
  readonly stores: number;
  /** The number of copies of one Region that fit. */
  readonly room: number;
  /** True if the whole domain holds at most one copy, because it is a domain of the isolation level. */
  readonly single: boolean;
  readonly machines: readonly MachineStores[];
}

/** The stores of one machine in a pool. */
export interface MachineStores {
  readonly stores: number;
  /** A mark that distinguishes the machine from other machines of its size. Empty for most machines. */
  readonly mark: string;
}

/** A domain whose child domains differ in one location label. */
export interface Split {
  readonly kind: 'split';
  readonly id: number;
  readonly stores: number;
  readonly room: number;
  /** PD's isolation score for two copies in different child domains. */
  readonly worth: number;
  readonly single: boolean;
  readonly groups: readonly Group[];
}

/** The sibling domains that have the same shape. */
export interface Group {
  readonly shape: Shape;
  readonly count: number;
  /** Set for stores without the split's label: PD's score for such a store paired with a store of another group. */
  readonly unnamedWorth: number | undefined;
}

export type Shape = Pool | Split;

/** A child of a split that is being built. */
export interface Part {
  readonly shape: Shape;
  readonly unnamedWorth: number | undefined;
}

/** Creates and interns shapes, so that equal shapes are the same object. */
export class Shapes {
  private readonly known = new Map<string, Shape>();

  pool(machines: readonly MachineStores[], single: boolean): Pool {
    const sorted = machines.filter(({ stores }) => stores > 0).sort(compareMachines);
    const stores = sorted.reduce((sum, machine) => sum + machine.stores, 0);
    const room = single ? Math.min(1, stores) : stores;
    const key = `pool ${single} ${runs(sorted.map((machine) => `${machine.stores}${machine.mark}`))}`;
    return this.intern(key, (id) => ({ kind: 'pool', id, stores, room, single, machines: sorted }));
  }

  split(parts: readonly Part[], worth: number, single: boolean): Split {
    const groups = grouped(parts.filter(({ shape }) => shape.stores > 0));
    const places = sum(groups.map(({ shape, count }) => shape.room * count));
    const room = single ? Math.min(1, places) : places;
    const stores = sum(groups.map(({ shape, count }) => shape.stores * count));
    const key = groups.map(({ shape, count, unnamedWorth }) => `${shape.id}x${count}u${unnamedWorth ?? ''}`);
    return this.intern(`split ${worth} ${single} ${key.join(',')}`, (id) => {
      return { kind: 'split', id, stores, room, worth, single, groups };
    });
  }

  private intern<T extends Shape>(key: string, make: (id: number) => T): T {
    // The key includes the kind of shape, so the cached shape has the type `T`.
    return cached(this.known, key, () => make(this.known.size)) as T;
  }
}

function compareMachines(a: MachineStores, b: MachineStores): number {
  return a.stores - b.stores || (a.mark < b.mark ? -1 : a.mark > b.mark ? 1 : 0);
}

/** Returns a run-length encoding: `1 1 1 2` becomes `1x3 2x1`. */
function runs(sorted: readonly string[]): string {
  return [...groupBy(sorted, (item) => item)].map(([item, { length }]) => `${item}x${length}`).join(' ');
}

function grouped(parts: readonly Part[]): Group[] {
  const alike = groupBy(parts, ({ shape, unnamedWorth }) => `${shape.id} ${unnamedWorth ?? ''}`);
  const groups = [...alike.values()].map((all) => ({
    shape: all[0].shape,
    count: all.length,
    unnamedWorth: all[0].unnamedWorth,
  }));
  return groups.sort(
    (a, b) =>
      Number(a.unnamedWorth !== undefined) - Number(b.unnamedWorth !== undefined) || a.shape.id - b.shape.id,
  );
}
