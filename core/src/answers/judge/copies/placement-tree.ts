/** Builds the placement tree, from which the formulas compute where PD puts a Region's copies. */

import { append, groupBy } from '../../../base/collections/maps';
import { isolationKey } from '../../../engines/placement/location';
import { type MachineStores, type Shape, Shapes } from './shape';

/** The stores nested by their location labels, as PD nests them. An inner node is called a split, and a leaf a pool. */
export interface PlacementTree {
  readonly root: PlacementNode;
  /** For each store, the domains that contain it, from the root to its pool. Empty for a store that is not a member. */
  readonly chains: readonly (readonly PlacementNode[])[];
  /** For each store, the index of its machine in its pool. */
  readonly machineIndexes: readonly number[];
  readonly shapes: Shapes;
  /** True if the nesting gives PD's distance for every pair of stores: labels are complete, or gaps make no difference. */
  readonly exact: boolean;
  /** For each store, a mark that keeps it from being interchangeable with other stores. Empty for most stores. */
  readonly marks: readonly string[];
}

export interface PlacementNode {
  readonly id: number;
  /** The labels from coarse to fine, such as `zone=z1/host=h1`. Empty at the root. */
  readonly path: string;
  readonly shape: Shape;
  /** The child domains of a split. Empty in a pool. */
  readonly children: readonly PlacementNode[];
  /** The stores of each machine in a pool. Empty in a split. */
  readonly machines: readonly (readonly number[])[];
  /**
   * If these stores lack the label that separates their siblings, PD's score for one of them paired with a sibling's
   * store.
   */
  readonly unnamedWorth: number | undefined;
}

/** The locations of the stores in PD, and what else distinguishes the stores. Lists other than `levels` are by store. */
export interface StoreLocations {
  /** The keys of the location labels, from coarse to fine. */
  readonly levels: readonly string[];
  readonly values: readonly (readonly string[])[];
  readonly machines: readonly string[];
  /** Stores with different marks are never interchangeable. */
  readonly marks: readonly string[];
  /** The index of the isolation level, on which a domain holds at most one copy. -1 if there is none. */
  readonly isolationIndex: number;
}

/**
 * Nests stores by their location labels as PD compares them: from coarse to fine, ignoring case, and with a missing
 * value equal to every other value. So a level with at most one value separates nothing. On a level with several
 * values, stores without a value differ from the others only by their finer labels.
 *
 * The isolation level is case-sensitive and treats a missing value as a value of its own, so it can separate stores
 * that are otherwise one location. `members` are the stores that may be used.
 *
 * Source: tikv/pd pkg/core/store.go CompareLocation, pkg/schedule/filter/filters.go isolationFilter.
 */
export function placementTree(
  stores: StoreLocations,
  members: readonly number[] = [...stores.values.keys()],
): PlacementTree {
  const shapes = new Shapes();
  const builder = new Builder(stores, shapes);
  const root = builder.split(members, 0, wholeCluster);
  const chains: PlacementNode[][] = stores.values.map(() => []);
  const machineIndexes: number[] = [];
  const visit = (node: PlacementNode, above: readonly PlacementNode[]) => {
    const chain = [...above, node];
    for (const child of node.children) visit(child, chain);
    node.machines.forEach((machine, index) => {
      for (const store of machine) {
        chains[store] = chain;
        machineIndexes[store] = index;
      }
    });
  };
  visit(root, []);
  return { root, chains, machineIndexes, shapes, exact: builder.exact, marks: stores.marks };
}

/** Returns the mark of a machine with these stores. The stores' marks can differ, for example if only one store is down. */
export function machineMark(marks: readonly string[], stores: readonly number[]): string {
  const own = stores.map((store) => marks[store] ?? '');
  return own.every((mark) => mark === own[0]) ? (own[0] ?? '') : own.sort().join('+');
}

interface NodeContext {
  readonly path: string;
  /** True if this domain holds at most one copy. */
  readonly single: boolean;
  readonly unnamedWorth: number | undefined;
}

const wholeCluster: NodeContext = { path: '', single: false, unnamedWorth: undefined };

class Builder {
  exact = true;
  private nodes = 0;

  constructor(
    private readonly stores: StoreLocations,
    private readonly shapes: Shapes,
  ) {}

  /** Splits stores by the label of `level` and by the finer labels. */
  split(members: readonly number[], level: number, standing: NodeContext): PlacementNode {
    if (level >= this.stores.levels.length) return this.pool(members, standing);
    const named = new Map<string, number[]>();
    const unnamed: number[] = [];
    for (const store of members) {
      const value = this.value(store, level).toLowerCase();
      if (value === '') unnamed.push(store);
      else append(named, value, store);
    }
    if (named.size <= 1) return this.domain(members, level, standing, [...named.values()][0]?.[0]);
    const inside = { ...standing, single: false, unnamedWorth: undefined };
    const children = [...named.values()].map((group) => this.domain(group, level, inside, group[0]));
    if (unnamed.length > 0) {
      const unnamedWorth = this.finerWorth(unnamed, level);
      if (!this.areApart([unnamed, [...named.values()].flat()], level + 1)) this.exact = false;
      children.push(this.domain(unnamed, level, { ...inside, unnamedWorth }, undefined));
    }
    return this.node(children, this.worth(level), standing);
  }

  /**
   * Builds one domain of a level. At the isolation level it holds one copy for each case-sensitive spelling of its
   * value.
   */
  private domain(
    members: readonly number[],
    level: number,
    standing: NodeContext,
    named: number | undefined,
  ): PlacementNode {
    const step = `${this.stores.levels[level] ?? ''}=${named === undefined ? '' : this.value(named, level)}`;
    const path = standing.path === '' ? step : `${standing.path}/${step}`;
    const inside = named === undefined ? standing : { ...standing, path };
    if (level !== this.stores.isolationIndex) return this.split(members, level + 1, inside);
    const written = groupBy(members, (store) => isolationKey(this.stores.values[store] ?? [], level));
    if (written.size <= 1) return this.split(members, level + 1, { ...inside, single: true });
    if (!this.areApart([...written.values()], level + 1)) this.exact = false;
    const variants = [...written.values()].map((group) =>
      this.split(group, level + 1, { path: inside.path, single: true, unnamedWorth: undefined }),
    );
    return this.node(variants, this.finerWorth(members, level), inside);
  }

  private node(
    children: readonly PlacementNode[],
    worth: number,
    { path, single, unnamedWorth }: NodeContext,
  ): PlacementNode {
    const shape = this.shapes.split(children, worth, single);
    return { id: this.nodes++, path, shape, children, machines: [], unnamedWorth };
  }

  private pool(members: readonly number[], { path, single, unnamedWorth }: NodeContext): PlacementNode {
    const byMachine = groupBy(members, (store) => this.stores.machines[store] ?? '');
    const machines = [...byMachine.values()];
    const sizes = machines.map(
      (on): MachineStores => ({ stores: on.length, mark: machineMark(this.stores.marks, on) }),
    );
    const shape = this.shapes.pool(sizes, single);
    return { id: this.nodes++, path, shape, children: [], machines, unnamedWorth };
  }

  private value(store: number, level: number): string {
    return this.stores.values[store]?.[level] ?? '';
  }

  private worth(level: number): number {
    const finer = this.stores.levels.length - 1 - level;
    return finer < 0 ? 0 : 100 ** finer;
  }

  /** Returns true if any two stores of different groups differ on the first level, from `level` on, that has a value. */
  private areApart(groups: readonly (readonly number[])[], level: number): boolean {
    if (level >= this.stores.levels.length) return true;
    const values = groups.map(
      (group) => new Set(group.map((store) => this.value(store, level).toLowerCase())),
    );
    const all = new Set(values.flatMap((set) => [...set]));
    if (all.size === 1 && all.has('')) return this.areApart(groups, level + 1);
    return !all.has('') && all.size === values.reduce((sum, { size }) => sum + size, 0);
  }

  /** Returns PD's score for two stores that differ on the first finer level on which any of `members` has a value. */
  private finerWorth(members: readonly number[], level: number): number {
    for (let finer = level + 1; finer < this.stores.levels.length; finer++) {
      if (members.some((store) => this.value(store, finer) !== '')) return this.worth(finer);
    }
    return 0;
  }
}
