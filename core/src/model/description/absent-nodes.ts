/** Lists the nodes that the files show as down or leaving. All commands use this list, so that they agree. */

import { remembered } from '../../base/collections/remembered';
import { isDisconnected } from '../../engines/placement/store/state';
import { isDownState } from '../../input/cluster/shown';
import type { Description } from './describe';
import type { Node } from './nodes';
import { type DescribedStore, holdsRegions } from './stores';

export interface AbsentNodes {
  /** These nodes do not answer. They count as failed in addition to any failure that is asked about. */
  readonly silent: ReadonlySet<Node>;
  /** PD is emptying these stores. They receive no new copies, and they still serve unless they are also silent. */
  readonly leaving: ReadonlySet<Node>;
}

/**
 * Returns the absent nodes. For TiKV and TiFlash, the state of the store is used instead of `node.isDown`, because
 * the simulator can bring a store back.
 */
export const absentNodes = remembered(({ nodes, stores, view }: Description): AbsentNodes => {
  const silentStores = new Set(
    stores.flatMap((store) => (isSilentStore(store, view.nowMs) ? store.node : [])),
  );
  return {
    silent: new Set(nodes.filter((node) => (holdsRegions(node) ? silentStores.has(node) : node.isDown))),
    leaving: new Set(stores.flatMap(({ node, state }) => (state === 'Offline' ? node : []))),
  };
});

/** Returns the nodes that are silent or leaving, in the order of the files. */
export function outOfService(described: Description): Node[] {
  const { silent, leaving } = absentNodes(described);
  return silent.size + leaving.size === 0
    ? []
    : described.nodes.filter((node) => silent.has(node) || leaving.has(node));
}

/**
 * Returns true if PD counts no Region on a store. A PD that has just restarted counts none on any store, so in a whole
 * list another store must have some. Without such a list, the store must be one that PD empties.
 */
export function isCountedEmpty({ source }: Description, { store, state, hasPdId }: DescribedStore): boolean {
  const { stores, singleStores } = source.cluster.running?.state ?? {};
  const isCredible = stores?.some(({ regions }) => regions) ?? (state === 'Down' || state === 'Offline');
  return hasPdId && isCredible && (stores ?? singleStores)?.find(({ id }) => id === store.id)?.regions === 0;
}

/**
 * Returns true if a store does not answer. PD prints a leaving store as Offline, never as Disconnected or Down, so
 * such a store is judged by its last heartbeat. Source: tikv/pd, `BuildStoreInfo`.
 */
function isSilentStore({ state, store }: DescribedStore, nowMs: number): boolean {
  return isDownState(state) || (state === 'Offline' && isDisconnected(store, nowMs));
}
