/** Builds the key `tiflash` of a simulation's result, with its sentences and assumptions. */

import { type Message, message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { printBytes } from '../../../base/units/print';
import type { Interval } from '../../../base/units/quantity';
import { hasBucket, isBucket } from '../../../model/results/bucket';
import type { ClientResult } from '../../../model/results/results';
import type { TiflashResult } from '../../../model/results/simulation/tiflash-result';
import { byEnd } from '../../../model/sizing/intervals';
import { restart } from '../../../simulator/simulation/client';
import { assumedCores, backlogOf, bucketMessages, printTimes } from '../../judge/without-bucket';
import { tiflashDuring } from '../after-simulation';
import type { Ending } from '../ending';
import { repairSoFar } from '../repair-result';
import { backlogDuring } from './bucket-outages';
import { coldCaches, handoversOf } from './cold-caches';

const messages = {
  back: tr('TiFlash queries succeed again after {time}.'),
  backlog: tr('A Write Node gathers {bytes} before S3 returns.'),
  overflows: tr('A Write Node’s disk is full before S3 returns.'),
  behind: tr('The Write Nodes may never catch up: the plan’s writes take all their cores.'),
  warm: tr(
    'Compute Nodes fetch {bytes} from S3 into cold caches. Queries are slower until that is done, after {time}.',
  ),
  cold: tr('Compute Nodes must fetch {bytes} into cold caches once S3 returns.'),
  noHotData: tr(
    'Queries are slower until cold caches have filled from S3. To see how long, give the plan `workload.hotData` and the tables with TiFlash replicas.',
  ),
};

const assumed = {
  queries: tr(
    'All TiFlash queries count as failing without S3, although some may find all their files cached.',
  ),
  writes: tr(
    'The Write Nodes share the plan’s writes of today evenly. Other writes of a scenario are left out.',
  ),
  cores: tr('A Write Node is assumed to have {low} to {high} cores to catch up with.'),
  moves: tr(
    'TiFlash’s copies are moved as if S3 were there. A real Write Node stops when it cannot upload one.',
  ),
  hot: tr('The hot data is assumed to be spread evenly over all tables and Regions, and to be read at once.'),
};

export interface OnS3 {
  readonly tiflash: Unrendered<TiflashResult>;
  readonly assumptions: readonly Message[];
}

/** Returns the result for TiFlash on S3, or undefined for a cluster without it. */
export function onS3(ending: Ending, client: ClientResult): OnS3 | undefined {
  const { script, stage } = ending;
  if (!hasBucket(script.cluster.nodes)) return undefined;
  const outages = stage.faults.bucketOutages;
  const backlog = outages.length === 0 ? undefined : backlogOf(script.start);
  const {
    backlogBytes = null,
    fullMs = null,
    caughtUpMs,
  } = backlog ? backlogDuring(outages, backlog, script.untilMs) : {};
  const backMs = client.recoveredMs === null ? null : latest([caughtUpMs, nodesBackMs(ending)]);
  const handovers = handoversOf(ending);
  const { coldBytes, warmMs } = coldCaches(ending, handovers);
  const returns = outages.length > 0 && outages.every(({ toMs }) => toMs !== undefined);
  const notes = backlog ? bucketMessages(backlog) : [];
  if (returns && fullMs !== null) notes.push(message(messages.overflows));
  else if (returns && backlogBytes !== null) notes.push(message(messages.backlog, bytesOf(backlogBytes)));
  if (returns && backlog?.catchUp === null && !backlog.areCoresAssumed) notes.push(message(messages.behind));
  if (backMs !== null) notes.push(message(messages.back, { time: printTimes(backMs) }));
  if (handovers.length > 0) notes.push(cacheMessage(coldBytes, warmMs));
  const movesCopies = stage.ledger.made.length > 0 || ending.operations.some(({ moves }) => moves.length > 0);
  const assumptions = [
    [backlog !== undefined, assumed.queries],
    [backlog?.bytesPerSecond !== undefined, assumed.writes],
    [returns && backlog?.areCoresAssumed, assumed.cores],
    [backlog !== undefined && movesCopies, assumed.moves],
    [coldBytes !== null, assumed.hot],
  ] as const;
  return {
    tiflash: { backMs, backlogBytes, fullMs, coldBytes, warmMs, notes },
    assumptions: assumptions.flatMap(([applies, template]) =>
      applies ? message(template, { ...assumedCores }) : [],
    ),
  };
}

function bytesOf({ mid }: Interval): { bytes: string } {
  return { bytes: printBytes(mid, 'decimal', 'rough') };
}

function cacheMessage(coldBytes: Interval | null, warmMs: Interval | null): Message {
  if (coldBytes === null) return message(messages.noHotData);
  return warmMs === null
    ? message(messages.cold, bytesOf(coldBytes))
    : message(messages.warm, { ...bytesOf(coldBytes), time: printTimes(warmMs) });
}

/** Returns the time at which the last of several causes ends. An undefined cause does not occur; a null cause never ends. */
function latest(causes: readonly (Interval | null | undefined)[]): Interval | null {
  const ends = causes.filter((cause) => cause !== undefined && cause !== null);
  if (ends.length === 0 || causes.includes(null)) return null;
  return byEnd((end) => Math.max(...ends.map((range) => range[end])));
}

/** Returns when lost TiFlash nodes no longer stop queries: they are back, or PD has rebuilt the copies of Write Nodes. */
function nodesBackMs(ending: Ending): Interval | null | undefined {
  const { script, stage, obstacles } = ending;
  const at = stage.periods.findLastIndex(
    (period) =>
      tiflashDuring(script.start, { ...period, domains: period.domains.filter((one) => !isBucket(one)) }) ===
      'fails',
  );
  const failing = stage.periods[at];
  if (failing === undefined) return undefined;
  const returnsMs = stage.periods[at + 1]?.tMs ?? Number.POSITIVE_INFINITY;
  const { endsMs = -1 } = repairSoFar(ending);
  const canRebuild =
    ['write', 'compute'].every((mode) => failing.serving.some(({ tiflashMode }) => tiflashMode === mode)) &&
    !obstacles.some(({ isOfTiflash }) => isOfTiflash);
  const rebuiltMs = canRebuild && endsMs > failing.tMs ? endsMs : Number.POSITIVE_INFINITY;
  const backMs = byEnd((end) => Math.min(rebuiltMs, returnsMs + restart[end]));
  return Number.isFinite(backMs.mid) ? backMs : null;
}
