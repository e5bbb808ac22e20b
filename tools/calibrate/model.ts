/** Clients that each wait for their answer, before two tiers of CPUs. The formulas of `size` have the same terms. */

import { atLeast } from '#core/base/facts/versions';
import { usualRoundTripMs } from '#core/model/facts/round-trips';
import { transactionOf } from './benchmarks';
import type { Measure, Setup } from './points';

/** Where the fit starts, and how far it may go (the deviation of the logarithm). Costs in µs of a core, times in ms. */
export const priors = {
  tidbPoint: [200, 1],
  tidbRange: [500, 1],
  tidbKey: [300, 1],
  tidbCommit: [200, 1],
  // Reads saturate TiDB first in every report. TiDB's performance-tuning-practices measures 106 to 310 µs for a mix.
  tikvPoint: [80, 0.2],
  tikvRange: [400, 0.2],
  tikvKey: [400, 1],
  tikvCommit: [300, 1],
  /** Cores of a node that serve no query. */
  idleCores: [0.5, 0.5],
  /** By how much reads cost more with the share of writes. */
  mixing: [0.5, 1],
  /** By how much the load at which queues grow without end is above a peak: batches grow with the load. */
  batching: [0.1, 1],
  /** Factor on all work. The release notes of v5.0 give 39 % more throughput in TPC-C for clustered indexes. */
  beforeV5: [1.39, 0.5],
  /** Factor on range scans. */
  beforeV6: [1, 0.5],
  pointTime: [0.3, 0.5],
  rangeTime: [1, 0.5],
  keyTime: [0.5, 1],
  commitTime: [2, 1],
  readQueueing: [0.5, 1],
  writeQueueing: [0.5, 1],
  /** By how much the 95th percentile of one statement exceeds the mean, as a share. */
  tail: [0.6, 1],
} as const;

export type Coefficients = Readonly<Record<keyof typeof priors, number>>;

/** Factors by which an environment, or a benchmark in it, differs from the general model. */
export type Local = Readonly<Record<'tidb' | 'tikv' | 'time' | 'queueing' | 'tail', number>>;

export const general: Local = { tidb: 1, tikv: 1, time: 1, queueing: 1, tail: 1 };

export type Modelled = Readonly<Record<Measure | 'capacity', number>>;

/** What a setup gives, by the coefficients. `capacity`: transactions a second with the busier tier at 100 %. */
export function modelOf(setup: Setup): (c: Coefficients, local: Local) => Modelled {
  const { queries, points, ranges, keys, commits } = transactionOf(setup.benchmark);
  const [isV5, isV6] = [atLeast(setup.version, 'v5.0.0'), atLeast(setup.version, 'v6.0.0')];
  const network = networkMs(setup, isV5 ? 1 : 2);
  const writeShare = 1 - (points + ranges) / queries;
  // The delays of a transaction's statements even out in part.
  const evening = queries ** 0.25;
  return (c, local) => {
    const release = isV5 ? 1 : c.beforeV5;
    const scans = ranges * (isV6 ? 1 : c.beforeV6);
    const mixed = 1 + c.mixing * writeShare;
    const onNode = (cores: number) => release * (1 + c.idleCores / cores);
    const onTidb =
      (points * c.tidbPoint + scans * c.tidbRange) * mixed + keys * c.tidbKey + commits * c.tidbCommit;
    const onTikv =
      (points * c.tikvPoint + scans * c.tikvRange) * mixed + keys * c.tikvKey + commits * c.tikvCommit;
    const tidb = onTidb * onNode(setup.tidbCores) * local.tidb;
    const tikv = onTikv * onNode(setup.tikvCores) * local.tikv;
    const capacity =
      1e6 * Math.min((setup.tidbNodes * setup.tidbCores) / tidb, (setup.tikvNodes * setup.tikvCores) / tikv);
    const reading = (points * c.pointTime + scans * c.rangeTime) * release * local.time;
    const writing = (keys * c.keyTime + commits * c.commitTime) * release * local.time;
    const waiting = (reading * c.readQueueing + writing * c.writeQueueing) * local.queueing;
    const limit = capacity * (1 + c.batching * local.queueing);
    const throughput = limit * useOf((1000 * setup.threads) / limit, network + reading + writing, waiting);
    const mean = (1000 * setup.threads) / throughput;
    const p95 = mean + ((mean - network) * c.tail * local.tail) / evening;
    return { capacity, throughput, p95, cpu: tidb / queries };
  };
}

/** Each query goes to TiDB and on to a leader; a commit takes two timestamps, and a leader and its majority in each phase. */
function networkMs({ benchmark, environment }: Setup, phases: number): number {
  const { queries, commits } = transactionOf(benchmark);
  const near = usualRoundTripMs.host.mid;
  const far = /\bAZ\b/.test(environment) ? usualRoundTripMs.zone.mid : near;
  const toLeader = (near + 2 * far) / 3;
  return queries * (near + toLeader) + commits * (2 * toLeader + phases * (toLeader + far));
}

/** Little's law, `round = use × latency`, with `latency = idle + waiting × use / (1 − use)`, solved for the use. */
function useOf(round: number, idle: number, waiting: number): number {
  return (2 * round) / (idle + round + Math.sqrt((idle - round) ** 2 + 4 * waiting * round));
}
