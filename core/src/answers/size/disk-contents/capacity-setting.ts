/** Names `raftstore.capacity` where that setting limits a store, and not the store's disk. */

import { type Message, message, tr } from '../../../base/messages/message';
import { printBytes } from '../../../base/units/print';
import type { Cluster } from '../../../input/cluster/cluster';
import { cappedStores } from '../../../input/config/capped-stores';
import { isChangedBy, type RemedyChoice } from '../../../model/results/remedy';
import { isOrderForSpace, type Order } from '../order';

const note = tr(
  'raftstore.capacity limits {store} to {bytes}. Raise it before you buy, if the disk is larger.',
);

/** Returns the note if TiKV lacks space, unless a remedy already raises the setting. */
export function capacityNotes(cluster: Cluster, orders: readonly Order[], found: RemedyChoice): Message[] {
  if (!orders.some((order) => order.short && isOrderForSpace(order))) return [];
  const [smallest] = cappedStores(cluster).sort((a, b) => a.capacityBytes - b.capacityBytes);
  return smallest && !isChangedBy(found, 'raftstore.capacity')
    ? [message(note, { store: smallest.store.id, bytes: printBytes(smallest.capacityBytes, 'binary') })]
    : [];
}
