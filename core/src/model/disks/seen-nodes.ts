/**
 * Collects the state and the disk fill of the nodes, as dumps and pasted command output show them. The diagram of the
 * cluster displays these.
 */

import { shownStateOf } from '../../input/cluster/as-running';
import type { Cluster } from '../../input/cluster/cluster';
import type { RunningStoreState } from '../../input/cluster/running';
import type { Description } from '../description/describe';
import type { SeenNode } from '../results/report';
import { diskLimitsOf, diskStateAt } from './account/limits';

/** Translates PD's store states to those of the diagram. */
const storeStates: Readonly<Record<RunningStoreState, SeenNode['state']>> = {
  Up: undefined,
  Disconnected: 'down',
  Down: 'down',
  Offline: 'leaving',
  Tombstone: 'gone',
};

/** Returns the nodes that are not up, and the stores whose fill was measured. */
export function seenNodes(cluster: Cluster, described: Description): SeenNode[] {
  const { running, instances } = cluster;
  const stateById = new Map(instances.map((instance) => [instance.id, shownStateOf(cluster, instance)]));
  const dumpedStoreById = new Map([...(running?.storeOf ?? [])].map(([{ id }, store]) => [id, store]));
  return described.nodes.flatMap(({ id, role, isDown }): SeenNode[] => {
    const store = dumpedStoreById.get(id);
    const state = isDown ? 'down' : storeStates[stateById.get(id) ?? 'Up'];
    const [capacity, available] = [store?.capacityBytes?.value, store?.availableBytes?.value];
    const fill = capacity && available !== undefined ? 1 - available / capacity : undefined;
    if (state === undefined && fill === undefined) return [];
    const isLow = fill !== undefined && diskStateAt(diskLimitsOf(described, capacity, role), fill) !== 'fine';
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
