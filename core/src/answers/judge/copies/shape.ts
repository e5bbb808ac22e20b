/**
 * Defines shapes. A shape is the structure of a failure domain without its names, such as "two racks of three stores
 * each". Domains of the same shape are interchangeable, so every result is computed once per shape.
 */

import { cached, groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';

/**
 * A set of stores that no location label distinguishes. PD's isolation score, which measures how far apart a Region's
 * copies are, is the same whichever of these stores holds a copy.
 */
export interface StorePool {
  readonly kind: 'pool';
  readonly id: number;
  readonly stores: number;
  /** How many copies of one Region the pool can hold. */
  readonly room: number;
  /** True if PD's `isolation-level` allows at most one copy in the whole pool. */
  readonly single: boolean;
  readonly machines: readonly MachineStores[];
}

/** The stores of one machine in a pool. */
export interface MachineStores {
  readonly stores: number;
  /** A tag that distinguishes the machine from other machines of its size. Empty for most machines. */
  readonly tag: string;
}

/** A domain whose child domains differ in one location label. `room` and `single` are as in `StorePool`. */
export interface Split {
  readonly kind: 'split';
  readonly id: number;
  readonly stores: number;
  readonly room: number;
  /** PD's isolation score for two copies in different child domains. */
  readonly pairScore: number;
  readonly single: boolean;
  readonly groups: readonly ShapeGroup[];
}

/** The sibling domains that have the same shape. */
export interface ShapeGroup {
  readonly shape: Shape;
  readonly count: number;
  /**
   * PD's isolation score for two copies, one in this group and one in another group. It is set only if this group's
   * stores lack the split's label.
   */
  readonly unlabelledScore: number | undefined;
}

export type Shape = StorePool | Split;

/** A child of a split that is being built. Equal children become one `ShapeGroup`. */
export interface SplitChild {
  readonly shape: Shape;
  readonly unlabelledScore: number | undefined;
}

/** Creates and interns shapes, so that equal shapes are the same object. */
export class Shapes {
  private readonly cache = new Map<string, Shape>();

  pool(machines: readonly MachineStores[], single: boolean): StorePool {
    const sorted = machines.filter(({ stores }) => stores > 0).sort(compareMachines);
    const stores = sorted.reduce((sum, machine) => sum + machine.stores, 0);
    const room = single ? Math.min(1, stores) : stores;
    const key = `pool ${single} ${runLengths(sorted.map((machine) => `${machine.stores}${machine.tag}`))}`;
    return this.intern(key, (id) => ({ kind: 'pool', id, stores, room, single, machines: sorted }));
  }

  split(children: readonly SplitChild[], pairScore: number, single: boolean): Split {
    const groups = groupEqualChildren(children.filter(({ shape }) => shape.stores > 0));
    const childRoom = sum(groups.map(({ shape, count }) => shape.room * count));
    const room = single ? Math.min(1, childRoom) : childRoom;
    const stores = sum(groups.map(({ shape, count }) => shape.stores * count));
    const key = groups.map(
      ({ shape, count, unlabelledScore }) => `${shape.id}x${count}u${unlabelledScore ?? ''}`,
    );
    return this.intern(`split ${pairScore} ${single} ${key.join(',')}`, (id) => {
      return { kind: 'split', id, stores, room, pairScore, single, groups };
    });
  }

  private intern<T extends Shape>(key: string, make: (id: number) => T): T {
    // The key includes the kind of shape, so the cached shape has the type `T`.
    return cached(this.cache, key, () => make(this.cache.size)) as T;
  }
}

function compareMachines(a: MachineStores, b: MachineStores): number {
  return a.stores - b.stores || (a.tag < b.tag ? -1 : a.tag > b.tag ? 1 : 0);
}

/** Returns a run-length encoding: `1 1 1 2` becomes `1x3 2x1`. */
function runLengths(sorted: readonly string[]): string {
  return [...groupBy(sorted, (item) => item)].map(([item, { length }]) => `${item}x${length}`).join(' ');
}

function groupEqualChildren(children: readonly SplitChild[]): ShapeGroup[] {
  const equalChildren = groupBy(
    children,
    ({ shape, unlabelledScore }) => `${shape.id} ${unlabelledScore ?? ''}`,
  );
  const groups = [...equalChildren.values()].map((members) => ({
    shape: members[0].shape,
    count: members.length,
    unlabelledScore: members[0].unlabelledScore,
  }));
  return groups.sort(
    (a, b) =>
      Number(a.unlabelledScore !== undefined) - Number(b.unlabelledScore !== undefined) ||
      a.shape.id - b.shape.id,
  );
}
