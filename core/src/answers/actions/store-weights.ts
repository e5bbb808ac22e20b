/** Provides the actions that drain stores by their Region weight. They were run on PD v8.5.0. */

import { groupBy } from '../../base/collections/maps';
import { withFigures } from '../../model/description/with-stores';
import { type Action, type ClusterState, readOnly } from './action';
import { expectStores, pdCommand, storeIdsWord, storeWords } from './pd-ctl';
import type { NodeStore } from './pd-labels';

/** A store with both its weights, because pd-ctl sets them together. */
export interface WeightedStore extends NodeStore {
  readonly leaderWeight: number;
  readonly regionWeight: number;
}

/** Returns the stores with the weights that they have in a state. */
export function withWeightsIn({ described }: ClusterState, stores: readonly NodeStore[]): WeightedStore[] {
  const byNode = new Map(described.stores.map(({ node, store }) => [node.id, store]));
  return stores.map((store) => {
    const { leaderWeight = 1, regionWeight = 1 } = byNode.get(store.node) ?? {};
    return { ...store, leaderWeight, regionWeight };
  });
}

/** Returns an action that sets the weights and reads them back. Under load, PD can lose a weight that it has accepted. */
function setWeights(stores: readonly WeightedStore[]): Action {
  const byNode = new Map(stores.map(({ node, regionWeight }) => [node, { regionWeight }]));
  return {
    commands: (access) => [
      ...stores.map((store) =>
        pdCommand(
          `store weight ${storeIdsWord(access, [store])} ${store.leaderWeight} ${store.regionWeight}`,
        ),
      ),
      ...[...groupBy(stores, ({ regionWeight }) => regionWeight)].map(([weight, group]) =>
        expectStores(group, 'region_weight', `${weight}`),
      ),
    ],
    apply: (state) => ({
      state: { ...state, described: withFigures(state.described, ({ node }) => byNode.get(node.id) ?? {}) },
    }),
    undo: (before) => [setWeights(withWeightsIn(before, stores))],
  };
}

/**
 * Returns the actions that give stores a Region weight of 0, and wait while they empty. The stores stay Up, so PD can
 * still repair Regions onto them if another store dies.
 */
export function drainStores(stores: readonly WeightedStore[]): Action[] {
  return [
    setWeights(stores.map((store) => ({ ...store, regionWeight: 0 }))),
    readOnly(() => [`until_drained ${storeWords(stores)}`]),
  ];
}
