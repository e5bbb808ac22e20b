/** Collects what dumps and pasted output show of the nodes, for the drawing. */

import { shownStateOf } from '../../input/cluster/as-running';
import type { Cluster } from '../../input/cluster/cluster';
import type { RunningStoreState } from '../../input/cluster/running';
import type { SeenNode } from '../results/report';
import type { Description } from './describe';

const storeStates: Readonly<Record<RunningStoreState, SeenNode['state']>> = {
  Up: undefined,
  Disconnected: 'down',
  Down: 'down',
  Offline: 'leaving',
  Tombstone: 'gone',
};

/** Returns the nodes that are not up, and the stores whose fill was measured. */
export function seenNodes(cluster: Cluster, { nodes }: Description): SeenNode[] {
  const { running, replication, instances } = cluster;
  const states = new Map(instances.map((one) => [one.id, shownStateOf(cluster, one)]));
  const stores = new Map([...(running?.storeOf ?? [])].map(([{ id }, store]) => [id, store]));
  return nodes.flatMap(({ id, isDown }): SeenNode[] => {
    const store = stores.get(id);
    const state = isDown ? 'down' : storeStates[states.get(id) ?? 'Up'];
    const [capacity, available] = [store?.capacityBytes?.value, store?.availableBytes?.value];
    const fill = capacity && available !== undefined ? 1 - available / capacity : undefined;
    if (state === undefined && fill === undefined) return [];
    const isLow = fill !== undefined && fill > replication.lowSpaceRatio.value;
    return [
      {
        id,
        ...(state && { state }),
        ...(fill !== undefined && { fill }),
        ...(isLow && { isLowOnSpace: true }),
      },
    ];
  });
}
