/** Builds the key `tiflash` of a simulation's result for TiFlash on S3, with its sentences and assumptions. */

import { type Message, message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { printBytes } from '../../../base/units/print';
import type { Interval } from '../../../base/units/quantity';
import { hasBucket, isBucket } from '../../../model/results/bucket';
import type { ClientResult } from '../../../model/results/results';
import type { TiflashResult } from '../../../model/results/simulation/tiflash-result';
import type { RemarkRow } from '../../../model/results/statements/remark';
import { roundedAtEachEnd } from '../../../model/sizing/intervals';
import { restartTime } from '../../../simulator/simulation/client';
import { assumedCores, backlogOf, printTimes, s3OutageMessages } from '../../judge/without-bucket';
import { tiflashDuring } from '../after-simulation';
import type { Ending } from '../ending';
import { repairSoFar } from '../repair-result';
import { backlogDuring } from './bucket-outages';
import { coldCaches, handoversOf } from './cold-caches';

const messages = {
  back: tr('TiFlash queries succeed again after {time}.'),
  backlog: tr('A Write Node keeps {bytes} of new data on its disk until S3 returns.'),
  overflows: tr('A Write Node’s disk is full before S3 returns.'),
  behind: tr('The Write Nodes may never catch up, because the workload’s writes take all their cores.'),
  warm: tr(
    'Compute Nodes fetch {bytes} from S3 into cold caches. Queries are slower until the caches have filled after {time}.',
  ),
  cold: tr('Compute Nodes must fetch {bytes} into cold caches once S3 returns.'),
  noHotData: tr(
    'TiFlash queries are slower until cold caches have filled from S3. To see how long, add `workload.hotData` and the tables with TiFlash replicas to the plan file.',
  ),
};

const assumptionTemplates = {
  queries: tr(
    'All TiFlash queries count as failing without S3, although some may find all their files cached.',
  ),
  writes: tr(
    'The Write Nodes share the current writes of the plan file evenly. Other writes of a scenario are left out.',
  ),
  cores: tr('A Write Node is assumed to have {low} to {high} cores to catch up with.'),
  moves: tr(
    'TiFlash’s replicas are moved as if S3 were there. A real Write Node stops when it cannot upload one.',
  ),
  hot: tr('The hot data is assumed to be spread evenly over all tables and Regions, and to be read at once.'),
};

export interface TiflashOnS3 {
  readonly tiflash: Unrendered<TiflashResult>;
  readonly remarks: readonly RemarkRow[];
  readonly assumptions: readonly Message[];
}

/** Returns the result for TiFlash on S3, or undefined for a cluster without it. */
export function tiflashOnS3Result(ending: Ending, client: ClientResult): TiflashOnS3 | undefined {
  const { script, stage } = ending;
  if (!hasBucket(script.described.nodes)) return undefined;
  const outages = stage.faults.bucketOutages;
  const backlog = outages.length === 0 ? undefined : backlogOf(script.start);
  const {
    backlogBytes = null,
    fullMs = null,
    caughtUpMs,
  } = backlog ? backlogDuring(outages, backlog, script.untilMs) : {};
  const queriesBackMs = client.recoveredMs === null ? null : latestEnd([caughtUpMs, nodesBackMs(ending)]);
  // In a handover, a Compute Node takes over Regions that its cache does not hold yet.
  const handovers = handoversOf(ending);
  const { coldBytes, warmMs } = coldCaches(ending, handovers);
  const doesS3Return = outages.length > 0 && outages.every(({ toMs }) => toMs !== undefined);
  const [stops, fills] = backlog ? s3OutageMessages(backlog) : [];
  const overflows = doesS3Return && fullMs !== null;
  // A null `catchUp` means that the Write Nodes have no cores to spare for the backlog.
  const staysBehind = doesS3Return && backlog?.catchUp === null && !backlog.areCoresAssumed;
  const why = { part: 'why', rank: 'main' } as const;
  const problem = { ...why, part: 'also', rank: 'vital', status: 'warning' } as const;
  const remarks: RemarkRow[] = [
    { ...why, id: 'tiflash', topic: 'tiflash:cause', texts: [stops] },
    { ...why, id: 's3-fills', topic: 'tiflash:disk', part: 'also', texts: [fills] },
    {
      ...problem,
      id: 's3-overflows',
      topic: 'tiflash:full',
      texts: [overflows && message(messages.overflows)],
    },
    {
      ...why,
      id: 's3-backlog',
      topic: 'tiflash:backlog',
      texts: [
        doesS3Return &&
          !overflows &&
          backlogBytes !== null &&
          message(messages.backlog, bytesArgument(backlogBytes)),
      ],
    },
    {
      ...problem,
      id: 's3-behind',
      topic: 'tiflash:behind',
      texts: [staysBehind && message(messages.behind)],
    },
    {
      ...why,
      id: 'tiflash-back',
      topic: 'tiflash:back',
      rank: 'vital',
      texts: [queriesBackMs !== null && message(messages.back, { time: printTimes(queriesBackMs) })],
    },
    {
      ...why,
      id: 'cold-caches',
      topic: 'tiflash:caches',
      part: 'also',
      texts: [handovers.length > 0 && cacheMessage(coldBytes, warmMs)],
    },
  ];
  const movesCopies =
    stage.ledger.repairs.length > 0 || ending.operations.some(({ moves }) => moves.length > 0);
  const assumptions = [
    [backlog !== undefined, assumptionTemplates.queries],
    [backlog?.bytesPerSecond !== undefined, assumptionTemplates.writes],
    [doesS3Return && backlog?.areCoresAssumed, assumptionTemplates.cores],
    [backlog !== undefined && movesCopies, assumptionTemplates.moves],
    [coldBytes !== null, assumptionTemplates.hot],
  ] as const;
  return {
    remarks,
    tiflash: { backMs: queriesBackMs, backlogBytes, fullMs, coldBytes, warmMs },
    assumptions: assumptions.flatMap(([applies, template]) =>
      applies ? message(template, { ...assumedCores }) : [],
    ),
  };
}

function bytesArgument({ mid }: Interval): { bytes: string } {
  return { bytes: printBytes(mid, 'decimal', 'rough') };
}

function cacheMessage(coldBytes: Interval | null, warmMs: Interval | null): Message {
  if (coldBytes === null) return message(messages.noHotData);
  return warmMs === null
    ? message(messages.cold, bytesArgument(coldBytes))
    : message(messages.warm, { ...bytesArgument(coldBytes), time: printTimes(warmMs) });
}

/**
 * Returns when queries succeed again, given the end time of each cause of their failure. An entry is undefined if the
 * cause does not occur, and null if it never ends. The result is null if no cause occurs, or if some cause never ends.
 */
function latestEnd(causes: readonly (Interval | null | undefined)[]): Interval | null {
  const ends = causes.filter((cause) => cause !== undefined && cause !== null);
  if (ends.length === 0 || causes.includes(null)) return null;
  return roundedAtEachEnd((end) => Math.max(...ends.map((range) => range[end])));
}

/**
 * Returns the time at which queries recover from the loss of TiFlash nodes: either the nodes are back, or PD has
 * rebuilt the Write Nodes' copies. Returns null if queries never recover, and undefined if no such loss made them fail.
 */
function nodesBackMs(ending: Ending): Interval | null | undefined {
  const { script, stage, obstacles } = ending;
  // Outages of S3 itself are left out, because the caller handles them.
  const lastFailingIndex = stage.periods.findLastIndex(
    (period) =>
      tiflashDuring(script.start, { ...period, domains: period.domains.filter((one) => !isBucket(one)) }) ===
      'fails',
  );
  const failing = stage.periods[lastFailingIndex];
  if (failing === undefined) return undefined;
  const returnsMs = stage.periods[lastFailingIndex + 1]?.tMs ?? Number.POSITIVE_INFINITY;
  const { endsMs = -1 } = repairSoFar(ending);
  // A rebuild helps only if a Write Node and a Compute Node still serve, and no obstacle concerns TiFlash's copies.
  const canRebuild =
    ['write', 'compute'].every((mode) => failing.serving.some(({ tiflashMode }) => tiflashMode === mode)) &&
    !obstacles.some(({ isOfTiflash }) => isOfTiflash);
  const rebuiltMs = canRebuild && endsMs > failing.tMs ? endsMs : Number.POSITIVE_INFINITY;
  // A node that returns needs `restartTime` before it serves again.
  const backMs = roundedAtEachEnd((end) => Math.min(rebuiltMs, returnsMs + restartTime[end]));
  return Number.isFinite(backMs.mid) ? backMs : null;
}
