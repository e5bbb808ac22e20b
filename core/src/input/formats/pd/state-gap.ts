/** Says why the given lists of stores do not show which of a cluster's stores are up. */

import { type Message, message, tr } from '../../../base/messages/message';
import { writtenPath } from '../../../base/text/rendered-path';
import { type Cluster, isTiKV } from '../../cluster/cluster';
import type { UnmatchedOutput } from '../../cluster/running';
import { isDownState } from '../../cluster/shown';
import { storeAddressOf } from './match';
import { messages as dumpMessages } from './messages';

const messages = {
  unmatched: tr('a store in {path} is not up, and that output matches no node'),
  filtered: tr('only some stores are listed, so others may be down too'),
  unlisted: tr('{address} is down and still has Regions, but the files do not list it'),
};

/** Returns the sentences for output that matches no node, with one address from each side. */
export function mismatchMessage({ path, instances }: Cluster, { address }: UnmatchedOutput): Message {
  const store = instances.find(isTiKV);
  const args = {
    listed: address,
    topology: writtenPath(path).replace(/.*\//, ''),
    written: store ? storeAddressOf(store) : '–',
  };
  return message(dumpMessages.noCluster, args);
}

/** Returns the path of a filtered list, unless another output has the state of each TiKV. */
export function onlyFilteredList({ running, shown }: Cluster): string | undefined {
  if (running?.state.stores !== undefined || shown?.seenRoles.has('tikv')) return undefined;
  return running?.state.singleStores ? running.state.place.block.path : shown?.filteredPath;
}

/** Returns a clause on why a further loss cannot be called safe, or undefined if the lists leave no such doubt. */
export function stateGapOf(cluster: Cluster): Message | undefined {
  const { running, unmatchedOutput } = cluster;
  if (unmatchedOutput?.areAllUp === false) return message(messages.unmatched, { path: unmatchedOutput.path });
  if (onlyFilteredList(cluster) !== undefined) return message(messages.filtered);
  const down = [...(running?.unlisted ?? [])]
    .flatMap((instance) => running?.storeOf.get(instance) ?? [])
    .find(({ state, regions }) => isDownState(state) && regions !== 0);
  return down && message(messages.unlisted, { address: down.address });
}
