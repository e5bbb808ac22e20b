/**
 * Builds the placement tree, which is used to compute where PD puts a Region's copies. Stores are identified by index.
 * PD gives each pair of copies an isolation score: a pair in different zones scores higher than a pair that differs
 * only by rack.
 */

import { append, groupBy } from '../../../base/collections/maps';
import { isolationKey } from '../../../engines/placement/location';
import { type MachineStores, type Shape, Shapes } from './shape';

/** The stores nested by their location labels, as PD nests them. An inner node is called a split, and a leaf a pool. */
export interface PlacementTree {
  readonly root: PlacementNode;
  /** For each store, the domains that contain it, from the root to its pool. Empty for a store that is not in the tree. */
  readonly chains: readonly (readonly PlacementNode[])[];
  /** For each store, the index of its machine in its pool. */
  readonly machineIndexes: readonly number[];
  /** The registry of this tree's shapes. A shape is a domain's structure without names. */
  readonly shapes: Shapes;
  /** True if the tree gives PD's score for every pair of stores. Missing labels can make that impossible. */
  readonly exact: boolean;
  /**
   * For each store, a tag for what sets it apart, such as being down. Only stores with equal tags are interchangeable.
   * Most tags are empty.
   */
  readonly tags: readonly string[];
}

/** One domain of the tree. */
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
   * Set only on a domain of unlabelled stores, such as the stores without a rack beside the domains `rack=r1` and
   * `rack=r2`. It is PD's isolation score between a store of this domain and a store of a sibling domain.
   */
  readonly unlabelledScore: number | undefined;
}

/**
 * The locations of the stores in PD, and what else distinguishes the stores. `values`, `machines` and `tags` have one
 * entry for each store.
 */
export interface StoreLocations {
  /** The keys of the location labels, from coarse to fine. */
  readonly levels: readonly string[];
  /** For each store, its value for each key in `levels`. */
  readonly values: readonly (readonly string[])[];
  readonly machines: readonly string[];
  /** Stores with different tags are never interchangeable. */
  readonly tags: readonly string[];
  /** The index in `levels` of the isolation level, on which a domain holds at most one copy. -1 if there is none. */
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
  const visit = (node: PlacementNode, ancestors: readonly PlacementNode[]) => {
    const chain = [...ancestors, node];
    for (const child of node.children) visit(child, chain);
    node.machines.forEach((machine, index) => {
      for (const store of machine) {
        chains[store] = chain;
        machineIndexes[store] = index;
      }
    });
  };
  visit(root, []);
  return { root, chains, machineIndexes, shapes, exact: builder.exact, tags: stores.tags };
}

/** Returns the tag of a machine with these stores. The stores' tags can differ, for example if only one store is down. */
export function machineTag(tags: readonly string[], stores: readonly number[]): string {
  const storeTags = stores.map((store) => tags[store] ?? '');
  return storeTags.every((tag) => tag === storeTags[0]) ? (storeTags[0] ?? '') : storeTags.sort().join('+');
}

/** What the builder knows about a tree node before it builds the children. See `PlacementNode` for the fields. */
interface NodeContext {
  readonly path: string;
  readonly holdsAtMostOneCopy: boolean;
  readonly unlabelledScore: number | undefined;
}

const wholeCluster: NodeContext = { path: '', holdsAtMostOneCopy: false, unlabelledScore: undefined };

class Builder {
  exact = true;
  private nextId = 0;

  constructor(
    private readonly stores: StoreLocations,
    private readonly shapes: Shapes,
  ) {}

  /** Splits stores by the label of `level` and by the finer labels. */
  split(members: readonly number[], level: number, context: NodeContext): PlacementNode {
    if (level >= this.stores.levels.length) return this.pool(members, context);
    const storesByValue = new Map<string, number[]>();
    const unlabelled: number[] = [];
    for (const store of members) {
      const value = this.labelValue(store, level).toLowerCase();
      if (value === '') unlabelled.push(store);
      else append(storesByValue, value, store);
    }
    if (storesByValue.size <= 1)
      return this.domain(members, level, context, [...storesByValue.values()][0]?.[0]);
    const innerContext = { ...context, unlabelledScore: undefined };
    const children = [...storesByValue.values()].map((group) =>
      this.domain(group, level, innerContext, group[0]),
    );
    if (unlabelled.length > 0) {
      // The stores without a value form one more child. The tree is exact only if a finer label separates each of
      // them from each labelled store.
      const unlabelledScore = this.finerPairScore(unlabelled, level);
      if (!this.areApart([unlabelled, [...storesByValue.values()].flat()], level + 1)) this.exact = false;
      children.push(this.domain(unlabelled, level, { ...innerContext, unlabelledScore }, undefined));
    }
    return this.splitNode(children, this.pairScore(level), context);
  }

  /**
   * Builds one domain of a level. Its label value is read from `labelledStore`, which is undefined for an unlabelled
   * domain. At the isolation level, each spelling of the value (`z1`, `Z1`) may hold one copy.
   */
  private domain(
    members: readonly number[],
    level: number,
    context: NodeContext,
    labelledStore: number | undefined,
  ): PlacementNode {
    const pathSegment = `${this.stores.levels[level] ?? ''}=${labelledStore === undefined ? '' : this.labelValue(labelledStore, level)}`;
    const path = context.path === '' ? pathSegment : `${context.path}/${pathSegment}`;
    const innerContext = labelledStore === undefined ? context : { ...context, path };
    if (level !== this.stores.isolationIndex) return this.split(members, level + 1, innerContext);
    const storesBySpelling = groupBy(members, (store) =>
      isolationKey(this.stores.values[store] ?? [], level),
    );
    if (storesBySpelling.size <= 1)
      return this.split(members, level + 1, { ...innerContext, holdsAtMostOneCopy: true });
    if (!this.areApart([...storesBySpelling.values()], level + 1)) this.exact = false;
    const variants = [...storesBySpelling.values()].map((group) =>
      this.split(group, level + 1, {
        path: innerContext.path,
        holdsAtMostOneCopy: true,
        unlabelledScore: undefined,
      }),
    );
    return this.splitNode(variants, this.finerPairScore(members, level), innerContext);
  }

  private splitNode(
    children: readonly PlacementNode[],
    pairScore: number,
    { path, holdsAtMostOneCopy, unlabelledScore }: NodeContext,
  ): PlacementNode {
    const shape = this.shapes.split(children, pairScore, holdsAtMostOneCopy);
    return { id: this.nextId++, path, shape, children, machines: [], unlabelledScore };
  }

  private pool(
    members: readonly number[],
    { path, holdsAtMostOneCopy, unlabelledScore }: NodeContext,
  ): PlacementNode {
    const byMachine = groupBy(members, (store) => this.stores.machines[store] ?? '');
    const machines = [...byMachine.values()];
    const sizes = machines.map(
      (machineStores): MachineStores => ({
        stores: machineStores.length,
        tag: machineTag(this.stores.tags, machineStores),
      }),
    );
    const shape = this.shapes.pool(sizes, holdsAtMostOneCopy);
    return { id: this.nextId++, path, shape, children: [], machines, unlabelledScore };
  }

  private labelValue(store: number, level: number): string {
    return this.stores.values[store]?.[level] ?? '';
  }

  /** Returns PD's score for two stores that first differ on `level`. Each level counts 100 times the next finer one. */
  private pairScore(level: number): number {
    const finerLevels = this.stores.levels.length - 1 - level;
    return 100 ** finerLevels;
  }

  /**
   * Returns true if the next label in use separates the groups: every store has a value for it, and no two groups share
   * a value. The search starts at `level` and skips labels that none of the stores has. Also returns true if no label
   * is left.
   */
  private areApart(groups: readonly (readonly number[])[], level: number): boolean {
    if (level >= this.stores.levels.length) return true;
    const values = groups.map(
      (group) => new Set(group.map((store) => this.labelValue(store, level).toLowerCase())),
    );
    const allValues = new Set(values.flatMap((set) => [...set]));
    if (allValues.size === 1 && allValues.has('')) return this.areApart(groups, level + 1);
    return !allValues.has('') && allValues.size === values.reduce((sum, { size }) => sum + size, 0);
  }

  /** Finds the first level after `level` on which any of `members` has a value, and returns that level's `pairScore`. */
  private finerPairScore(members: readonly number[], level: number): number {
    for (let finer = level + 1; finer < this.stores.levels.length; finer++) {
      if (members.some((store) => this.labelValue(store, finer) !== '')) return this.pairScore(finer);
    }
    return 0;
  }
}
