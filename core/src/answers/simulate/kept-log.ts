/** Reports the Raft log that stores have kept for absent stores during simulated writes. */

import { fewest } from '../../base/collections/fewest';
import { message, tr } from '../../base/messages/message';
import { printBytes, printDuration } from '../../base/units/print';
import { longestOutageMinutes } from '../../model/disks/kept-log';
import type { WritesResult } from '../../model/results/simulation/writes-result';
import type { RemarkRow } from '../../model/results/statements/remark';
import type { Ending } from './ending';

const messages = {
  size: tr(
    'While a store is down, the other stores keep the Raft log that it has missed. That log takes up to {bytes} on store {address}.',
  ),
  cure: tr(
    'The Raft log is freed once the failed stores have caught up or are replaced, so keep the outage short. To keep less log, lower raftstore.raft-log-gc-size-limit. A returning store then needs snapshots to catch up.',
  ),
  later: tr('If the outage goes on, the Raft log fills a disk after about {time}.'),
};

/** The kept log gets a note if it takes this fraction of a disk. */
const notableShare = 0.01;

/** Returns the largest log that a store has kept, or undefined if none has kept any. */
export function keptLogOf({ stage, described }: Ending, fillsDisk: boolean): WritesResult['keptLog'] {
  const [disk] =
    stage.writing?.writes.disks.toSorted((a, b) => b.peakKeptLogBytes - a.peakKeptLogBytes) ?? [];
  const bytes = Math.round(disk?.peakKeptLogBytes ?? 0);
  if (disk === undefined || bytes === 0) return undefined;
  return { store: described.stores[disk.storeIndex]?.node.id ?? '', bytes, fillsDisk };
}

/** Returns the remarks on the size of the log, on what to do if it has filled a disk, and on when it will fill one. */
export function keptLogRemarks(ending: Ending, keptLog: WritesResult['keptLog']): RemarkRow[] {
  if (keptLog === undefined) return [];
  const { store, bytes, fillsDisk } = keptLog;
  const storeIndex = ending.described.stores.findIndex(({ node }) => node.id === store);
  const isNotable = fillsDisk || bytes >= notableShare * ending.stage.world.space.capacityOf(storeIndex);
  const fullMs = laterFullMs(ending);
  const listed = { rank: 'main' } as const;
  return [
    {
      ...listed,
      id: fillsDisk ? 'log-fills' : 'kept-log',
      topic: 'disks:log',
      part: 'why',
      texts: [isNotable && message(messages.size, { address: store, bytes: printBytes(bytes) })],
    },
    {
      ...listed,
      id: 'log-cure',
      topic: 'disks:log-limit',
      part: 'also',
      texts: [fillsDisk && message(messages.cure)],
    },
    {
      ...listed,
      id: 'log-later',
      topic: 'disks:later',
      part: 'also',
      rank: 'vital',
      status: 'warning',
      texts: [fullMs !== undefined && message(messages.later, { time: printDuration(fullMs) })],
    },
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
