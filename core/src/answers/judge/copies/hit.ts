/**
 * Locates failed stores in the placement tree, which nests the stores by their location labels. An inner node of the
 * tree is called a split, and a leaf a pool. A shape is a node's structure without names.
 */

import { append } from '../../../base/collections/maps';
import { machineMark, type PlacementNode, type PlacementTree } from './placement-tree';
import type { MachineStores, Part, Shape } from './shape';

/** A set of failed stores, indexed by the nodes of the placement tree. */
export interface Hit {
  readonly stores: ReadonlySet<number>;
  /** The number of failed stores in each domain that has any. */
  readonly failed: ReadonlyMap<PlacementNode, number>;
  /** For each domain, its child domains that have failed stores. */
  readonly children: ReadonlyMap<PlacementNode, readonly PlacementNode[]>;
  /** For each pool (a leaf of the tree), the number of failed stores by the index of their machine. */
  readonly machines: ReadonlyMap<PlacementNode, ReadonlyMap<number, number>>;
}

export function hitOf(tree: PlacementTree, stores: ReadonlySet<number>): Hit {
  const failed = new Map<PlacementNode, number>();
  const children = new Map<PlacementNode, PlacementNode[]>();
  const machines = new Map<PlacementNode, Map<number, number>>();
  for (const store of stores) {
    const pool = tree.chains[store]?.at(-1);
    if (pool !== undefined) {
      const index = tree.machineIndexes[store] ?? 0;
      const gone = machines.get(pool) ?? new Map<number, number>();
      machines.set(pool, gone.set(index, (gone.get(index) ?? 0) + 1));
    }
    let above: PlacementNode | undefined;
    for (const node of tree.chains[store] ?? []) {
      const before = failed.get(node) ?? 0;
      failed.set(node, before + 1);
      if (before === 0 && above !== undefined) append(children, above, node);
      above = node;
    }
  }
  return { stores, failed, children, machines };
}

/** Returns the shape of a domain without its failed stores. */
export function survivorsOf(tree: PlacementTree, node: PlacementNode, hit: Hit): Shape {
  if (!hit.failed.has(node)) return node.shape;
  const { shape } = node;
  if (shape.kind === 'pool') {
    const gone = hit.machines.get(node);
    const machines = node.machines.map((on, index): MachineStores => {
      return { stores: on.length - (gone?.get(index) ?? 0), mark: markOf(tree, node, index) };
    });
    return tree.shapes.pool(machines, shape.single);
  }
  const parts = node.children.map((child): Part => {
    return { shape: survivorsOf(tree, child, hit), unnamedWorth: child.unnamedWorth };
  });
  return tree.shapes.split(parts, shape.worth, shape.single);
}

/** Returns the mark of a machine in a pool. Machines with different marks are not interchangeable. */
export function markOf(tree: PlacementTree, node: PlacementNode, machine: number): string {
  return machineMark(tree.marks, node.machines[machine] ?? []);
}
