/** Names nodes for the shell functions of a planned stop, which take lists with commas. */

import { sanitizeLine } from '../../../base/messages/sanitize';
import type { Instance } from '../../../input/cluster/cluster';
import { storeAddressOf } from '../../../input/formats/pd/match';
import type { Description } from '../../../model/description/describe';
import { holdsRegions } from '../../../model/description/stores';
import type { ClusterAccess, NamedNode } from '../action';
import { podAddressWord, podName, podWord } from '../pods';
import { hostPort, shellWord } from '../shell';

/** Returns the names of an instance of TiUP. */
export function namedInstance(instance: Instance): NamedNode {
  const { id, role, name } = instance;
  const inPd = role === 'pd' && name !== undefined ? name.value : hostPort(storeAddressOf(instance));
  return { id, role, inPd, holdsRegions: holdsRegions(instance) };
}

/** Returns the stores that evict-leader-scheduler has already, if PD's ids of them are known. */
export function evictedStoresOf({ stores }: Description): Description['stores'] {
  return stores.filter(({ store, hasPdId }) => store.pauseLeaderIn && hasPdId);
}

/** A line break in a name from a file would begin a line of its own in the printed commands. */
const listWord = (words: readonly string[]) => sanitizeLine([...new Set(words)].join(',')) || "''";

function idWord(access: ClusterAccess, { id }: NamedNode): string {
  if (access.platform === 'tiup') return shellWord(hostPort(id));
  const namespace = id.slice(podName(id).length + 1);
  return podWord(access, id, '', namespace && `.${podName(namespace)}`);
}

function pdWord(access: ClusterAccess, { id, inPd }: NamedNode): string {
  return access.platform === 'tiup' ? shellWord(inPd) : podAddressWord(access, id);
}

/** Returns the nodes as TiUP or Kubernetes lists them, in one shell word. */
export function idsWord(access: ClusterAccess, nodes: readonly NamedNode[]): string {
  return listWord(nodes.map((node) => idWord(access, node)));
}

/** Returns the stores or members as PD lists them, in one shell word. */
export function pdNamesWord(access: ClusterAccess, nodes: readonly NamedNode[]): string {
  return listWord(nodes.map((node) => pdWord(access, node)));
}

/** Returns the value of the shell variable `DOWN`: every name of the nodes that are down already. */
export function downWord(access: ClusterAccess): string {
  return listWord((access.down ?? []).flatMap((node) => [idWord(access, node), pdWord(access, node)]));
}
