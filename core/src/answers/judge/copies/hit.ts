/**
 * Locates failed stores in the placement tree, which nests the stores by their location labels. Each tree node is a
 * failure domain. An inner node is called a *split*, and a leaf is called a *pool*.
 */

import { append } from '../../../base/collections/maps';
import { machineTag, type PlacementNode, type PlacementTree } from './placement-tree';
import type { MachineStores, Shape, SplitChild } from './shape';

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

/** Locates the failed `stores` in the tree. */
export function hitOf(tree: PlacementTree, stores: ReadonlySet<number>): Hit {
  const failed = new Map<PlacementNode, number>();
  const children = new Map<PlacementNode, PlacementNode[]>();
  const machines = new Map<PlacementNode, Map<number, number>>();
  for (const store of stores) {
    // A store's chain lists the domains that contain it, from the root to its pool.
    const pool = tree.chains[store]?.at(-1);
    if (pool !== undefined) {
      const machineIndex = tree.machineIndexes[store] ?? 0;
      const failedByMachine = machines.get(pool) ?? new Map<number, number>();
      machines.set(pool, failedByMachine.set(machineIndex, (failedByMachine.get(machineIndex) ?? 0) + 1));
    }
    let parent: PlacementNode | undefined;
    for (const domain of tree.chains[store] ?? []) {
      const failedSoFar = failed.get(domain) ?? 0;
      failed.set(domain, failedSoFar + 1);
      if (failedSoFar === 0 && parent !== undefined) append(children, parent, domain);
      parent = domain;
    }
  }
  return { stores, failed, children, machines };
}

/**
 * Returns the shape of a domain after its failed stores are removed. A shape is the structure of a subtree, without
 * names. The isolation scores and the flag `single` (at most one copy) stay the same.
 */
export function survivingShapeOf(tree: PlacementTree, domain: PlacementNode, hit: Hit): Shape {
  if (!hit.failed.has(domain)) return domain.shape;
  const { shape } = domain;
  if (shape.kind === 'pool') {
    const failedByMachine = hit.machines.get(domain);
    const machines = domain.machines.map((machineStores, index): MachineStores => {
      return {
        stores: machineStores.length - (failedByMachine?.get(index) ?? 0),
        tag: machineTagIn(tree, domain, index),
      };
    });
    return tree.shapes.pool(machines, shape.single);
  }
  const childShapes = domain.children.map((child): SplitChild => {
    return { shape: survivingShapeOf(tree, child, hit), unlabelledScore: child.unlabelledScore };
  });
  return tree.shapes.split(childShapes, shape.pairScore, shape.single);
}

/** Returns the tag of a machine in a pool. Machines with different tags are not interchangeable. */
export function machineTagIn(tree: PlacementTree, domain: PlacementNode, machine: number): string {
  return machineTag(tree.tags, domain.machines[machine] ?? []);
}
