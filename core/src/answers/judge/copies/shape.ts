/**
 * Where copies can stand, as PD sees it, without names: two domains of one shape can be exchanged and nothing
 * changes. Everything that is worked out for a domain is worked out once for its shape.
 */

import { cached, groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';

/** Stores that no location label tells apart, so that each choice of them is as good as another. */
export interface Pool {
  readonly kind: 'pool';
  readonly id: number;
  readonly stores: number;
  /** Copies of one Region that fit. */
  readonly room: number;
  /** At most one copy in all: a domain of the isolation level. */
  readonly single: boolean;
  readonly machines: readonly MachineStores[];
}

/** The stores of one machine in a pool. */
export interface MachineStores {
  readonly stores: number;
  /** What sets it apart from others of its size; empty for most. */
  readonly mark: string;
}

/** Domains that differ in one location label. */
export interface Split {
  readonly kind: 'split';
  readonly id: number;
  readonly stores: number;
  readonly room: number;
  /** What PD's isolation score gives for two copies in different domains. */
  readonly worth: number;
  readonly single: boolean;
  readonly groups: readonly Group[];
}

/** Equal domains side by side. */
export interface Group {
  readonly shape: Shape;
  readonly count: number;
  /** Stores without the label, and what PD gives for such a store and one of another group. */
  readonly unnamedWorth: number | undefined;
}

export type Shape = Pool | Split;

/** A child of a split that is about to be made. */
export interface Part {
  readonly shape: Shape;
  readonly unnamedWorth: number | undefined;
}

/** Makes shapes so that equal ones are one object. */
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
    // A key names one kind of shape, so that what is known under it is of that kind.
    return cached(this.known, key, () => make(this.known.size)) as T;
  }
}

function compareMachines(a: MachineStores, b: MachineStores): number {
  return a.stores - b.stores || (a.mark < b.mark ? -1 : a.mark > b.mark ? 1 : 0);
}

/** `1 1 1 2` as `1x3 2x1`. */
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
