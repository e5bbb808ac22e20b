/** The states of nodes that pasted output beside a topology shows. */

import { groupBy } from '../base/collections/maps';
import type { Cluster } from '../input/cluster/cluster';
import { isWorse, stateOfWord } from '../input/cluster/shown';
import { instanceFinder } from '../input/formats/pd/match';
import type { InputFile } from './files';

/** The cluster with the worst state that any of the files gives each of its nodes. Nodes that it lacks are passed over. */
export function withShownStates(cluster: Cluster, files: readonly InputFile[]): Cluster {
  const outputs = files.filter(({ nodes }) => nodes !== undefined);
  if (outputs.length === 0) return cluster;
  const states = new Map(cluster.shown?.states);
  const seen = new Set<string>();
  let pdLeader = cluster.shown?.pdLeader;
  for (const { path, text, nodes = [] } of outputs) {
    const find = instanceFinder(
      cluster,
      nodes.filter(({ state }) => state !== undefined),
    );
    for (const node of nodes) {
      const { address, state: word = '' } = node;
      const [id, state] = [find(node)?.id, stateOfWord(word)];
      if (id === undefined || state === undefined || state === 'Tombstone') continue;
      seen.add(id);
      if (node.isLeader) pdLeader = id;
      if (!isWorse(state, states.get(id)?.state ?? 'Up')) continue;
      const from = text.indexOf(address);
      const at = {
        block: { path, text, start: 0 },
        from: Math.max(0, from),
        to: from < 0 ? 0 : from + address.length,
      };
      states.set(id, { state, word, at });
    }
  }
  if (seen.size === 0) return cluster;
  const roles = [...groupBy(cluster.instances, ({ role }) => role)].flatMap(([role, own]) =>
    own.every(({ id }) => seen.has(id)) ? role : [],
  );
  const { unseen = new Set([]), seenRoles = [] } = cluster.shown ?? {};
  return { ...cluster, shown: { unseen, seenRoles: new Set([...seenRoles, ...roles]), states, pdLeader } };
}
