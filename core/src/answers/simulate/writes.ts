/** Builds the result, the sentences and the headline for the simulated writes. */

import { sum } from '../../base/collections/sum';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { printBytes, printDuration, printShare } from '../../base/units/print';
import { knowsFill } from '../../model/disks/account/known-fill';
import { goesDownWhenFull } from '../../model/disks/account/limits';
import type { OutcomeStatus } from '../../model/results/outcome';
import type { SimulatedStore } from '../../model/results/simulation/store-result';
import type { WritesResult, WrittenResult } from '../../model/results/simulation/writes-result';
import type { RemarkRow } from '../../model/results/statements/remark';
import type { RefusingLimit } from '../../simulator/writes/flows';
import type { Ending } from './ending';
import { growthHeadline, growthLimit, type WritesHeadline } from './growth';
import { keptLogOf, keptLogRemarks } from './kept-log';

const limitNames: Readonly<Record<RefusingLimit, Template>> = {
  'hot-region': tr('one hot Region'),
  'disk-bandwidth': tr('disk bandwidth'),
  cpu: tr('TiKV’s CPU'),
  'tidb-cpu': tr('TiDB’s CPU'),
  network: tr('the network'),
  timestamps: tr('PD’s timestamps'),
  'disk-space': tr('full disks'),
  unavailable: tr('the outage'),
};

const messages = {
  all: tr('All {offered} of writes are accepted.'),
  some: tr('{accepted} of {offered} of writes are accepted, limited by {limit}.'),
  rising: tr(
    'Table {table} has ascending keys, so all inserts go to its last Region. More stores do not help, because only one can lead that Region.',
  ),
  few: tr('Table {table} has too few Regions to spread its writes over the stores.'),
  full: tr('{address} reaches storage.reserve-space after {time}, and refuses writes.'),
  down: tr('{address} has a full disk after {time}, and goes down.'),
  noReserve: tr(
    'TiKV refuses writes in time only from v5.2, and only if storage.reserve-space is above 0. Here a full store goes down, so reads can fail too. The simulation only stops its writes.',
  ),
  catchUp: tr('{address} has caught up after {time}: {byLog} Regions by log, and {bySnapshot} by snapshot.'),
  freed: tr('The space of {table} is free after {time}.'),
  held: tr('{bytes} of deleted or dropped data are still on the disks at the end.'),
  untilCompacted: tr(
    'Deleted rows keep their space until garbage collection has passed and TiKV compacts them.',
  ),
  untilCollected: tr(
    'TiKV frees the space only after garbage collection, which waits for tidb_gc_life_time.',
  ),
  compact: tr(
    'To free the space sooner, run `tikv-ctl --pd ADDRESS compact-cluster -c write,default --bottommost force` once garbage collection has passed. Run it off-peak, because it loads the disks.',
  ),
  collect: tr(
    'Wait for garbage collection. To get the space sooner, lower tidb_gc_life_time. FLASHBACK can then no longer bring back data that is older than the new value.',
  ),
  oldVersions: tr(
    'Old versions of overwritten rows take up to {bytes} of the disks, because tidb_gc_life_time keeps them for {time}.',
  ),
  profile: tr(
    'The simulation counts compressed bytes, as the profile `physical` does. `size` uses the profile `textbook` from the plan file, which gives a higher disk usage.',
  ),
};

const headlines = {
  full: { ...tr('A disk is full and refuses writes after {time}'), short: tr('A disk is full after {time}') },
  fullOfLog: {
    ...tr('The Raft log fills a disk after {time}, and writes are refused'),
    short: tr('Raft log fills a disk after {time}'),
  },
  down: {
    ...tr('A disk is full after {time}, and its TiKV goes down'),
    short: tr('A disk is full after {time}'),
  },
  downByLog: {
    ...tr('The Raft log fills a disk after {time}, and its TiKV goes down'),
    short: tr('Raft log fills a disk after {time}'),
  },
  limited: {
    ...tr('Only {share} of the writes are accepted, limited by {limit}'),
    short: tr('Only {share} of the writes are accepted'),
  },
  room: {
    ...tr('It is unknown whether the writes fit on the disks'),
    short: tr('Cannot tell whether the writes fit'),
  },
  low: { ...tr('A disk is low on space after {time}'), short: tr('Low on space after {time}') },
  lowByLog: {
    ...tr('The Raft log leaves a disk low on space after {time}'),
    short: tr('Low on space after {time}'),
  },
  lowNow: tr('A disk is low on space from the start'),
  backlog: {
    ...tr('Compaction falls behind, because the writes outrun the disks'),
    short: tr('Compaction falls behind'),
  },
  hot: {
    ...tr('All writes are accepted, but one Region of table {table} is hot'),
    short: tr('One Region is hot'),
  },
  hotShort: tr('All writes are accepted, but one Region is hot'),
  speed: {
    ...tr('It is unknown whether the stores keep up with the writes'),
    short: tr('Cannot tell whether the stores keep up'),
  },
  all: tr('All writes are accepted'),
  freed: {
    ...tr('The space of the deleted data is free after {time}'),
    short: tr('The space is free after {time}'),
  },
  held: {
    ...tr('The space of the deleted data is not free yet after {time}'),
    short: tr('The space is not free yet after {time}'),
  },
};

/** Returns the result of the writes, or undefined if the script has no writes. */
export function writesResultOf(ending: Ending): Unrendered<WrittenResult> | undefined {
  const { stage, described } = ending;
  if (stage.writing === undefined) return undefined;
  // `record` holds the measurements: the bytes offered and accepted, what limited them, and the hot Region.
  const { record, pieces, merges, disks } = stage.writing.writes;
  const { hot } = record;
  // Ignore the disks unless the files give both the amount of data and the sizes of the disks.
  const tikvDisks = knowsFill(ending) ? disks.filter(({ isTikv }) => isTikv) : [];
  const earliest = (times: readonly (number | undefined)[]) => {
    const minMs = Math.min(...times.flatMap((ms) => (ms === undefined || Number.isNaN(ms) ? [] : ms)));
    return Number.isFinite(minMs) ? Math.round(minMs) : null;
  };
  // Despite its name, `fullAtMs` is the time at which a store became low on space. It is infinite if the store was
  // low from the start.
  const lowMs = tikvDisks
    .map(({ storeIndex }) => stage.ledger.fullAtMs[storeIndex])
    .map((ms) => (ms === Number.POSITIVE_INFINITY ? 0 : ms));
  const growth = growthLimit(ending);
  const fullMs = earliest(tikvDisks.map(({ refusesAtMs }) => refusesAtMs));
  const lowSpaceMs = earliest(lowMs);
  // The first disk to refuse writes, or else the first to be low on space, shows the cause.
  const fillsDisk = tikvDisks.some(({ blamesLog, refusesAtMs }, index) =>
    fullMs === null
      ? blamesLog.lowSpace && earliest([lowMs[index]]) === lowSpaceMs
      : blamesLog.full && earliest([refusesAtMs]) === fullMs,
  );
  const keptLog = keptLogOf(ending, fillsDisk);
  return {
    series: stage.writing.series(),
    writes: {
      offeredBytes: Math.round(record.offered),
      acceptedBytes: Math.round(record.accepted),
      ...(record.limit === 'tidb-cpu' ? { limit: 'cpu', component: 'tidb' } : { limit: record.limit }),
      lowSpaceMs,
      fullMs,
      hot:
        hot?.range.part.table === undefined
          ? null
          : { table: hot.range.part.table, store: described.stores[hot.storeIndex]?.node.id ?? '' },
      ...(keptLog && { keptLog }),
      ...(growth && { growth }),
    },
    splits: Math.round(pieces.splits),
    merges: Math.round(merges.count),
  };
}

/** Returns the fields that the writes add to the result of one store. */
export function storeWrites(
  { stage }: Ending,
  storeIndex: number,
): Pick<SimulatedStore, 'refusesAtMs' | 'catchUp'> {
  const { disks, absences } = stage.writing?.writes ?? {};
  const [refusesAtMs, catchUp] = [disks?.[storeIndex]?.refusesAtMs, absences?.caughtUp.get(storeIndex)];
  return { ...(refusesAtMs !== undefined && { refusesAtMs }), ...(catchUp && { catchUp }) };
}

const negligibleBytes = 1000;

/** Returns the bytes on all disks that wait for garbage collection or compaction. Less than 1 kB counts as none. */
function unreclaimedBytes({ stage }: Ending): number {
  const { pieces } = stage.writing?.writes ?? {};
  const unreclaimed =
    pieces?.ranges.reduce(
      (total, { isDropped, bytes, deadBytes }) => total + (isDropped ? bytes : deadBytes),
      0,
    ) ?? 0;
  return unreclaimed < negligibleBytes
    ? 0
    : (pieces?.onDisk(unreclaimed) ?? 0) * stage.script.start.demand.subject.copies;
}

export function writeMessages(
  ending: Ending,
  writesResult: Unrendered<WrittenResult> | undefined,
  stores: readonly SimulatedStore[],
): Message[] {
  const { stage } = ending;
  if (writesResult === undefined || stage.writing === undefined) return [];
  const { offeredBytes, acceptedBytes, limit, fullMs, hot } = writesResult.writes;
  const time = (ms: number) => printDuration(ms);
  const bytes = { offered: printBytes(offeredBytes), accepted: printBytes(acceptedBytes) };
  const { record, garbage } = stage.writing.writes;
  const fullStore = stores.find(({ refusesAtMs }) => refusesAtMs === fullMs);
  const [lastToCatchUp] = stores
    .flatMap(({ address, catchUp }) =>
      catchUp && catchUp.byLog + catchUp.bySnapshot > 0 ? { address, ...catchUp } : [],
    )
    .sort((a, b) => b.endsMs - a.endsMs);
  const unreclaimed = unreclaimedBytes(ending);
  return [
    ...(offeredBytes === 0
      ? []
      : [
          limit === null
            ? message(messages.all, bytes)
            : message(messages.some, { ...bytes, limit: message(limitNames[record.limit ?? limit]) }),
        ]),
    ...(hot === null ? [] : [hotTableMessage(ending, hot)]),
    ...(fullStore === undefined
      ? []
      : [
          message(goesDownWhenFull(ending.described) ? messages.down : messages.full, {
            address: fullStore.address,
            time: time(fullMs ?? 0),
          }),
        ]),
    ...(lastToCatchUp === undefined
      ? []
      : [message(messages.catchUp, { ...lastToCatchUp, time: time(lastToCatchUp.endsMs) })]),
    ...garbage.freed.slice(-3).map(({ table, tMs }) => message(messages.freed, { table, time: time(tMs) })),
    ...(unreclaimed === 0 ? [] : [message(messages.held, { bytes: printBytes(unreclaimed) })]),
  ];
}

/**
 * Returns true if a disk fills or over 1 % of the writes are refused. Writes that fail because of an outage do not
 * count, since the outage is judged separately.
 */
export function losesWrites({
  limit,
  fullMs,
  offeredBytes,
  acceptedBytes,
}: Unrendered<WritesResult>): boolean {
  return (
    fullMs !== null || (limit !== null && limit !== 'unavailable' && acceptedBytes < 0.99 * offeredBytes)
  );
}

/**
 * Returns the mark and the headlines for the worst problem with the writes, or for their success. The headlines are
 * alternatives, longest first. Undefined if there is nothing to report.
 */
export function writesHeadline(
  ending: Ending,
  { writes, series = [] }: Partial<Unrendered<WrittenResult>>,
): WritesHeadline | undefined {
  const { stage } = ending;
  if (writes === undefined || stage.writing === undefined) return undefined;
  const { disks, garbage, record } = stage.writing.writes;
  const { fullMs, lowSpaceMs, limit, hot, offeredBytes, acceptedBytes, keptLog } = writes;
  const goesDown = goesDownWhenFull(ending.described);
  const [full, low] = keptLog?.fillsDisk
    ? [goesDown ? headlines.downByLog : headlines.fullOfLog, headlines.lowByLog]
    : [goesDown ? headlines.down : headlines.full, headlines.low];
  const answer = (status: OutcomeStatus, ...wordings: Message[]) => ({ status, headlines: wordings });
  const withTime = (template: Template, ms: number) => message(template, { time: printDuration(ms) });
  if (fullMs !== null) return answer('failed', withTime(full, fullMs));
  if (limit !== null && losesWrites(writes))
    return answer(
      'failed',
      message(headlines.limited, {
        share: printShare(acceptedBytes / offeredBytes),
        limit: message(limitNames[record.limit ?? limit]),
      }),
    );
  if (offeredBytes > 0 && !knowsFill(ending)) return answer('unknown', message(headlines.room));
  const growth = writes.growth && growthHeadline(writes.growth, series, ending);
  if (growth?.status === 'warning') return growth;
  if (lowSpaceMs !== null && offeredBytes > 0)
    return answer('warning', lowSpaceMs === 0 ? message(headlines.lowNow) : withTime(low, lowSpaceMs));
  // Compaction counts as falling behind if its backlog exceeds 1 GiB at the end.
  if ((series.at(-1)?.backlogBytes ?? 0) > 1024 ** 3) return answer('warning', message(headlines.backlog));
  if (hot !== null && limit === null)
    return answer('warning', message(headlines.hot, hot), message(headlines.hotShort));
  // `mayBeTooSlow` is set if the cores or the bandwidth are unknown, and the writes would overload a small machine.
  if (disks.some(({ mayBeTooSlow }) => mayBeTooSlow)) return answer('unknown', message(headlines.speed));
  if (unreclaimedBytes(ending) > 0) return answer('warning', withTime(headlines.held, ending.horizonMs));
  const freed = garbage.freed.at(-1);
  if (freed !== undefined) return answer('ok', withTime(headlines.freed, freed.tMs));
  return offeredBytes > 0 && limit === null ? (growth ?? answer('ok', message(headlines.all))) : undefined;
}

/** Old versions of rows are named as a cause of low space only if they take this fraction of all disk space. */
const notableShare = 0.1;

/** Returns all remarks on the writes: why a table is hot, when deleted data frees its space, and what fills the disks. */
export function writeRemarks(
  ending: Ending,
  { hot, keptLog, fullMs }: Unrendered<WritesResult>,
): RemarkRow[] {
  const isTextbook = ending.script.start.demand.subject.plan?.profile?.value === 'textbook';
  const goesDown = fullMs !== null && goesDownWhenFull(ending.described);
  const why = { part: 'why', rank: 'main' } as const;
  const isDeleted =
    unreclaimedBytes(ending) > 0 || Boolean(ending.stage.writing?.writes.garbage.freed.length);
  const space = compactionNotes(ending).length > 0 ? messages.untilCompacted : messages.untilCollected;
  const awaitsCollection =
    space === messages.untilCollected && ending.failures.length === 0 && unreclaimedBytes(ending) > 0;
  return [
    { ...why, id: 'hot-table', topic: 'hot-region', texts: [hot !== null && hotTableMessage(ending, hot)] },
    { ...why, id: 'space', topic: 'disks:deleted', texts: [isDeleted && message(space)] },
    {
      id: 'goes-down',
      topic: 'disks:down',
      part: 'also',
      rank: 'vital',
      texts: [goesDown && message(messages.noReserve)],
    },
    ...keptLogRemarks(ending, keptLog),
    { ...why, id: 'old-versions', topic: 'disks:versions', texts: oldVersionNotes(ending) },
    { ...why, id: 'compact', topic: 'disks:compact', part: 'todo', texts: compactionNotes(ending) },
    {
      ...why,
      id: 'collect',
      topic: 'disks:collect',
      part: 'todo',
      texts: [awaitsCollection && message(messages.collect)],
    },
    {
      ...why,
      id: 'profile',
      topic: 'data:profile',
      part: 'assumed',
      texts: [isTextbook && message(messages.profile)],
    },
  ];
}

/** `tails` counts the ascending key sequences in the hot range. With only one, all inserts go to one Region. */
function hotTableMessage({ stage }: Ending, hot: NonNullable<WritesResult['hot']>): Message {
  return message(
    stage.writing?.writes.record.hot?.range.part.tails === 1 ? messages.rising : messages.few,
    hot,
  );
}

/** Returns a note if deleted rows still take space. A dropped table needs no compaction, because its files are removed. */
function compactionNotes({ stage: { writing } }: Ending): Message[] {
  const ranges = writing?.writes.pieces.ranges ?? [];
  return ranges.some(({ isDropped, deadBytes }) => !isDropped && deadBytes >= negligibleBytes)
    ? [message(messages.compact)]
    : [];
}

/** Returns a note if a TiKV disk is short of space and old versions of rows take a notable share of the disks. */
function oldVersionNotes({ stage: { writing, world }, script }: Ending): Message[] {
  if (writing === undefined) return [];
  const { garbage, costs, disks } = writing.writes;
  const tikvDisks = disks.filter(({ isTikv }) => isTikv);
  const isShortOfSpace = tikvDisks.some(
    ({ storeIndex, refusesAtMs }) => refusesAtMs !== undefined || world.isFull(storeIndex),
  );
  const { bytes, lifeMs } = garbage.peakOldVersions;
  const onDisks = bytes * costs.diskPerByte * script.start.demand.subject.copies;
  if (
    !isShortOfSpace ||
    onDisks < notableShare * sum(tikvDisks.map(({ storeIndex }) => world.space.capacityOf(storeIndex)))
  )
    return [];
  return [message(messages.oldVersions, { bytes: printBytes(onDisks), time: printDuration(lifeMs) })];
}
