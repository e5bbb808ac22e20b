/** Builds the figures of a simulation in which data is written, and says what limits the writes. */

import { type Message, message, type Template, tr, trAs } from '../../../base/messages/message';
import { printBytes, printDuration, printNumber, printShare } from '../../../base/units/print';
import type { SimulateResult } from '../../../model/results/results';
import { hasKnownDisks } from '../../../model/results/simulation/disk-fill';
import type { WriteLimit, WritesResult } from '../../../model/results/simulation/writes-result';
import type { Statement } from '../../summary';
import { statementsOf } from '../parts';
import { type FigureReading, figureOf } from './figure';

const messages = {
  accepted: tr('Writes accepted'),
  allAccepted: tr('all {offered}, at up to {rate}/s'),
  rate: tr('all, at up to {rate}/s'),
  partlyAccepted: tr('{accepted} of {offered}'),
  hottest: tr('Busiest store'),
  leads: tr('takes {share} of the writes'),
  even: tr('an even share would be {share}'),
  disk: tr('Fullest disk'),
  full: tr('full after {time}'),
  low: tr('low on space after {time}'),
  lowNow: tr('low on space from the start'),
  staysAt: tr('stays {to} full'),
  goes: tr('goes from {from} to {to} full'),
  peaks: tr('goes from {from} to {peak} full, and back to {to}'),
  unknown: tr('unknown'),
  regions: trAs('column', 'Regions'),
  regionCounts: tr('{from} at the start, and {to} at the end'),
  changes: tr('{splits} splits and {merges} merges'),
  catchUp: tr('Catch-up'),
  doneAfter: tr('done after {time}'),
  caughtUp: tr('{byLog} Regions catch up from the Raft log, and {bySnapshot} need a snapshot.'),
  byLog: tr('The Regions of a store that returns catch up from the Raft log, and need no snapshot.'),
  bySnapshot: tr(
    'The Raft log no longer has the missed writes, so {bySnapshot} Regions catch up by snapshot.',
  ),
  hotLeader: tr('At the end, the leader of the hot Region of table {table} is on store {store}.'),
  used: tr('The data on all TiKV disks together goes from {from} to {to}.'),
  noDisks: tr(
    'The files give no amount of data or no disks. Set workload.data and the disks in the plan file.',
  ),
  keepsUp: tr('The stores keep up with the writes, and no disk gets low on space.'),
  outgrows: tr('The writes add more data than the disks have room for.'),
  tidbCpu: tr('The writes need more CPU than TiDB has.'),
};

/** The short forms of the large figures. */
const few = {
  all: tr('all'),
  rate: tr('at up to {rate}/s'),
  ofWrites: tr('of the writes'),
  full: tr('full'),
  filled: trAs('after a share of a disk', 'full'),
  after: tr('after {time}'),
  from: tr('{from} at the start'),
};

const limitTexts: Readonly<Record<WriteLimit, Template>> = {
  'hot-region': tr('One hot Region takes more writes than its leader can handle.'),
  'disk-bandwidth': tr('The writes and their compaction need more disk bandwidth than the stores have.'),
  cpu: tr('The writes need more CPU than TiKV has.'),
  network: tr('The writes need more bandwidth than the network has.'),
  timestamps: tr('The writes need more timestamps than PD can give out.'),
  'disk-space': messages.outgrows,
  unavailable: tr('The writes that are not accepted arrive during the downtime.'),
};

/** Returns the figures about writes. A figure with nothing to report is undefined. */
export function writeFigures(result: SimulateResult, writes: WritesResult) {
  const hasWrites = writes.offeredBytes > 0;
  const catchUp = catchUpOf(result);
  return {
    accepted: figureOf('writes', messages.accepted, hasWrites ? acceptedOf(result, writes) : undefined),
    hottest: figureOf('hot-region', messages.hottest, hasWrites ? hottestOf(result, writes) : undefined),
    disk: figureOf('disks', messages.disk, diskOf(result, writes)),
    regions: figureOf('regions', messages.regions, regionsOf(result)),
    catchUp: figureOf(
      'repair:catch-up',
      messages.catchUp,
      catchUp && {
        text: message(messages.doneAfter, { time: catchUp.time }),
        large: { value: catchUp.time },
      },
    ),
  };
}

/** Says what limits the writes or that nothing does, how much the data grows, and how stores catch up. */
export function writeCauses(result: SimulateResult): Statement[] {
  const { writes, series = [], outcome } = result;
  if (writes === undefined) return [];
  const { limit, component, offeredBytes, acceptedBytes, lowSpaceMs, keptLog, hot } = writes;
  const why = { part: 'why', rank: 'main' } as const;
  const isKnown = hasKnownDisks(result);
  const isLimited = limit !== null && acceptedBytes < 0.99 * offeredBytes;
  // A hot table and a kept log have remarks of their own.
  const isExplained = limit === 'hot-region' ? hot !== null : limit === 'disk-space' && keptLog?.fillsDisk;
  const isAboutSpace = result.failure === '' && hot === null && (!isLimited || limit === 'disk-space');
  const [from, to] = [series[0], series.at(-1)].map((point) => printBytes(point?.usedBytes ?? 0));
  const catchUp = catchUpOf(result);
  return [
    ...statementsOf(
      { id: 'hot-leader', topic: 'hot-region:leader', part: 'why' },
      hot && message(messages.hotLeader, hot),
    ),
    ...statementsOf(
      { id: 'write-limit', topic: 'writes:limit', ...why },
      isLimited && !isExplained && message(component ? messages.tidbCpu : limitTexts[limit]),
    ),
    ...statementsOf(
      { id: 'writes', topic: 'writes:room', part: 'why' },
      offeredBytes > 0 &&
        (!isKnown
          ? message(messages.noDisks)
          : lowSpaceMs
            ? !isLimited && !keptLog?.fillsDisk && message(messages.outgrows)
            : lowSpaceMs === null && !isLimited && outcome.status === 'ok' && message(messages.keepsUp)),
    ),
    ...statementsOf(
      {
        id: 'data-on-disk',
        topic: 'data:written',
        part: 'why',
        rank: isAboutSpace ? 'main' : 'detail',
      },
      isKnown && from !== to && message(messages.used, { from: from ?? '', to: to ?? '' }),
    ),
    ...statementsOf(
      { id: 'catch-up', topic: 'repair:catch-up', ...why },
      catchUp &&
        message(
          catchUp.bySnapshot === 0
            ? messages.byLog
            : catchUp.byLog === 0
              ? messages.bySnapshot
              : messages.caughtUp,
          { byLog: printNumber(catchUp.byLog), bySnapshot: printNumber(catchUp.bySnapshot) },
        ),
    ),
  ];
}

function acceptedOf({ series = [] }: SimulateResult, writes: WritesResult): FigureReading {
  const { offeredBytes, acceptedBytes, limit, growth } = writes;
  const bytes = { offered: printBytes(offeredBytes), accepted: printBytes(acceptedBytes) };
  if (limit === null) {
    const rate = printBytes(Math.max(0, ...series.map(({ written }) => written)));
    // In a run about growth, readers would mistake the total for the growth, although most writes only replace rows.
    return {
      text: message(growth ? messages.rate : messages.allAccepted, { ...bytes, rate }),
      large: { value: message(few.all), note: message(few.rate, { rate }) },
    };
  }
  const [value, note] = [printShare(acceptedBytes / offeredBytes), message(messages.partlyAccepted, bytes)];
  return {
    text: value,
    // Writes lost to downtime get no mark here, because downtime has its own figure and its own goal.
    status: limit === 'unavailable' ? undefined : limit === 'disk-space' ? 'failed' : 'warning',
    note,
    large: { value, note },
  };
}

/**
 * Returns the share of the writes whose leader is on the busiest store. The share is averaged over time and weighted
 * by bytes, so that a short peak does not dominate.
 */
function hottestOf(
  { series = [], stores }: SimulateResult,
  { hot }: WritesResult,
): FigureReading | undefined {
  let [hottestStoreBytes, totalBytes] = [0, 0];
  for (const [index, { tMs, written, hottest: hottestShare }] of series.entries()) {
    const intervalBytes = written * ((series[index + 1]?.tMs ?? tMs) - tMs);
    hottestStoreBytes += intervalBytes * hottestShare;
    totalBytes += intervalBytes;
  }
  if (totalBytes === 0) return undefined;
  const liveCount = stores.filter(({ role, after }) => role === 'tikv' && after.state === 'Up').length;
  const [share, even] = [
    printShare(hottestStoreBytes / totalBytes, 'rough'),
    printShare(1 / liveCount, 'rough'),
  ];
  return {
    text: message(messages.leads, { share }),
    status: hot === null ? undefined : 'warning',
    note: liveCount === 0 || even.text === share.text ? undefined : message(messages.even, { share: even }),
    large: { value: share, note: message(few.ofWrites) },
  };
}

/** Returns when the fullest disk is full or low on space, or else how its fill changes. */
function diskOf(
  result: SimulateResult,
  { lowSpaceMs, fullMs, growth, keptLog, limit }: WritesResult,
): FigureReading {
  if (!hasKnownDisks(result))
    return {
      text: message(messages.unknown),
      large: { value: message(messages.unknown), status: 'unknown' },
    };
  const low =
    lowSpaceMs === null
      ? undefined
      : message(lowSpaceMs === 0 ? messages.lowNow : messages.low, { time: printDuration(lowSpaceMs) });
  if (fullMs !== null) {
    const time = printDuration(fullMs);
    const large = { value: message(few.full), note: message(few.after, { time }) };
    return { text: message(messages.full, { time }), status: 'failed', note: low, large };
  }
  const fills = (result.series ?? []).map(({ fullest }) => fullest);
  const large = {
    value: printShare(Math.max(0, ...fills), 'rough'),
    suffix: message(few.filled),
    note: low ?? message(few.from, { from: printShare(fills[0] ?? 0, 'rough') }),
  };
  const text = fillChange(result, keptLog !== undefined);
  if (low) return { text, status: 'warning', note: low, large };
  // The headline of a run about growth has this figure already.
  const isHeadline = growth && limit === null && result.outcome.decidedBy === undefined;
  return { text, rank: isHeadline ? 'detail' : undefined, large };
}

/** A kept Raft log is freed again, so the first and the last fill would hide it. `namesPeak` adds the highest. */
function fillChange({ series = [] }: SimulateResult, namesPeak: boolean): Message {
  const fills = series.map(({ fullest }) => fullest);
  const [first = 0, last = 0, most] = [fills[0], fills.at(-1), Math.max(...fills)];
  const args = { from: printShare(first), to: printShare(last), peak: printShare(most) };
  if (namesPeak && most >= last + 0.01) return message(messages.peaks, args);
  return message(args.from.text === args.to.text ? messages.staysAt : messages.goes, args);
}

function regionsOf({ splits = 0, merges = 0, series = [] }: SimulateResult): FigureReading | undefined {
  if (Math.round(splits) + Math.round(merges) === 0) return undefined;
  const count = (value = 0) => printNumber(Math.round(value));
  return {
    text: message(messages.regionCounts, {
      from: count(series[0]?.regions),
      to: count(series.at(-1)?.regions),
    }),
    rank: 'detail',
    note: message(messages.changes, { splits: count(splits), merges: count(merges) }),
    large: {
      value: count(series.at(-1)?.regions),
      note: message(few.from, { from: count(series[0]?.regions) }),
    },
  };
}

/** Returns how the stores that came back caught up on the writes that they had missed. */
function catchUpOf({ stores }: SimulateResult) {
  const catchUps = stores.flatMap(({ catchUp }) => catchUp ?? []);
  const sum = (key: 'byLog' | 'bySnapshot') =>
    Math.round(catchUps.reduce((total, catchUp) => total + catchUp[key], 0));
  const [byLog, bySnapshot] = [sum('byLog'), sum('bySnapshot')];
  if (byLog + bySnapshot === 0) return undefined;
  return { byLog, bySnapshot, time: printDuration(Math.max(...catchUps.map(({ endsMs }) => endsMs))) };
}
