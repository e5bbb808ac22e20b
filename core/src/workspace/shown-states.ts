import { groupBy } from '../base/collections/maps';
import { withoutOfflineMarks } from '../input/cluster/as-running';
import type { Cluster } from '../input/cluster/cluster';
import { isWorse, notInPd, stateOfWord } from '../input/cluster/shown';
import { instanceFinder } from '../input/formats/pd/match';
import type { InputFile } from './files';
import { isInState, resolvePath } from './paths';
import { listsStoresOf, stateFolderOf } from './tree/saved-state';

/**
 * Reads pasted output, such as that of `tiup cluster display`, and records in `cluster.shown`:
 * - the worst state of each node that is not up,
 * - the PD leader,
 * - the roles whose nodes all appear in the output.
 *
 * Ignores nodes that are not in the cluster, but records an output none of whose stores is.
 */
export function withShownStates(cluster: Cluster, files: readonly InputFile[]): Cluster {
  // Only a file of pasted output has `nodes`.
  const pastedOutputs = files.filter((file) => file.nodes !== undefined && isOutputOf(cluster, file));
  if (pastedOutputs.length === 0) return cluster;
  const isOutsidePd = (state: string | undefined) => state === undefined || state === 'Tombstone';
  const states = new Map(cluster.shown?.states);
  const seenIds = new Set<string>();
  let pdLeader = cluster.shown?.pdLeader;
  let unmatched: Pick<Cluster, 'unmatchedOutput'> | undefined;
  for (const { path, text, nodes = [] } of pastedOutputs) {
    const findInstance = instanceFinder(
      cluster,
      nodes.filter(({ state }) => state !== undefined),
    );
    const stores = nodes.filter(({ component, state }) => component === 'tikv' && state !== undefined);
    if (stores[0] !== undefined && !stores.some(findInstance)) {
      const areAllUp = stores.every(({ state }) => stateOfWord(state) === 'Up');
      unmatched ??= { unmatchedOutput: { path, address: stores[0].address, areAllUp } };
    }
    for (const node of nodes) {
      const { address, state: word = '' } = node;
      const [id, state] = [findInstance(node)?.id, stateOfWord(word)];
      if (id === undefined || (state === undefined && word !== notInPd)) continue;
      // Any other state outranks N/A and Tombstone, because a store may have joined at that address since.
      if (isOutsidePd(state) && seenIds.has(id)) continue;
      if (isOutsidePd(states.get(id)?.state)) states.delete(id);
      seenIds.add(id);
      if (node.isLeader) pdLeader = id;
      if (!isOutsidePd(state) && !isWorse(state, states.get(id)?.state ?? 'Up')) continue;
      const from = text.indexOf(address);
      const at = {
        block: { path, text, start: 0 },
        from: Math.max(0, from),
        to: from < 0 ? 0 : from + address.length,
      };
      states.set(id, { state, word, at });
    }
  }
  if (unmatched && !cluster.fragment && cluster.base === undefined) return { ...cluster, ...unmatched };
  if (seenIds.size === 0) return cluster;
  const fullySeenRoles = [...groupBy(cluster.instances, ({ role }) => role)].flatMap(([role, instances]) =>
    instances.every(({ id }) => seenIds.has(id)) ? role : [],
  );
  const filteredPath = pastedOutputs.find(({ isFiltered }) => isFiltered)?.path;
  // Keep `unseen` as it is. It lists the settings that are unknown, such as `max-replicas`.
  const { unseen = new Set([]), seenRoles = [] } = cluster.shown ?? {};
  return {
    ...withoutOfflineMarks(cluster, ({ id }) => seenIds.has(id)),
    shown: { unseen, seenRoles: new Set([...seenRoles, ...fullySeenRoles]), states, pdLeader, filteredPath },
  };
}

/** Named output may be that of any cluster. Found output is that of the clusters in its folder. */
function isOutputOf(cluster: Cluster, { path, text, foundAs }: InputFile): boolean {
  if (foundAs === undefined) return true;
  const isBeside = stateFolderOf(path) === resolvePath(cluster.base ?? cluster.path, 'state');
  return isBeside && (isInState(path) || listsStoresOf(cluster, text));
}
