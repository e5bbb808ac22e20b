/** Reports the Raft log that stores have kept for absent stores during simulated writes. */

import { fewest } from '../../base/collections/fewest';
import { type Message, message, tr } from '../../base/messages/message';
import { printBytes, printDuration } from '../../base/units/print';
import { longestOutageMinutes } from '../../model/disks/kept-log';
import type { WritesResult } from '../../model/results/simulation/writes-result';
import type { Ending } from './ending';

const messages = {
  size: tr('The Raft log that is kept for absent stores takes up to {bytes} on {address}.'),
  cure: tr(
    'It is freed once they have caught up, or PD has replaced their replicas. For a longer outage, lower raftstore.raft-log-gc-size-limit. A store then needs snapshots to catch up.',
  ),
  later: tr('If the outage goes on, the Raft log fills a disk after about {time}.'),
};

/** The kept log gets a note if it takes this fraction of a disk. */
const notableShare = 0.01;

/** Returns the largest log that a store has kept, or undefined if none has kept any. */
export function keptLogOf({ stage, cluster }: Ending, fillsDisk: boolean): WritesResult['keptLog'] {
  const [disk] =
    stage.writing?.writes.disks.toSorted((a, b) => b.peakKeptLogBytes - a.peakKeptLogBytes) ?? [];
  const bytes = Math.round(disk?.peakKeptLogBytes ?? 0);
  if (disk === undefined || bytes === 0) return undefined;
  return { store: cluster.stores[disk.storeIndex]?.node.id ?? '', bytes, fillsDisk };
}

/** Returns notes on the size of the log, on what to do if it has filled a disk, and on when it will fill one. */
export function keptLogNotes(ending: Ending, keptLog: WritesResult['keptLog']): Message[] {
  if (keptLog === undefined) return [];
  const { store, bytes, fillsDisk } = keptLog;
  const storeIndex = ending.cluster.stores.findIndex(({ node }) => node.id === store);
  const isNotable = fillsDisk || bytes >= notableShare * ending.stage.world.capacityOf(storeIndex);
  const fullMs = laterFullMs(ending);
  return [
    ...(isNotable ? [message(messages.size, { address: store, bytes: printBytes(bytes) })] : []),
    ...(fillsDisk ? [message(messages.cure)] : []),
    ...(fullMs === undefined ? [] : [message(messages.later, { time: printDuration(fullMs) })]),
  ];
}

/** Returns when the log will fill a disk if the last writes go on. Undefined unless PD cannot rebuild the replicas. */
function laterFullMs({ stage: { writing, world }, obstacles }: Ending): number | undefined {
  if (writing === undefined || obstacles.length === 0) return undefined;
  const { absences, disks } = writing.writes;
  const keptNow = absences.keptLogs();
  const isFullAfter = (minutes: number) => {
    const kept = absences.keptLogs(60 * minutes);
    return disks.some(
      ({ storeIndex, roomBytes }) => (kept[storeIndex] ?? 0) - (keptNow[storeIndex] ?? 0) >= roomBytes,
    );
  };
  const minutes = isFullAfter(longestOutageMinutes) && fewest(isFullAfter, 0, longestOutageMinutes);
  return minutes ? world.nowMs + minutes * 60_000 : undefined;
}
