/** What can be asked about elections, and the answers from Raft groups that run message by message. */

import type { RaftstoreSettings } from '../raft/tikv/settings';
import { simulateComeback } from './comeback';
import { distributionOf, type ElectionTimes } from './distribution';
import { simulateFailover } from './failover';
import type { HangTimers } from './hang';

/**
 * How stores are lost:
 * - `crash`: the processes end and their connections break at once.
 * - `silence`: hosts lose the network: only unanswered pings tell.
 * - `power`: the same, and the stores lose what they have not synced.
 * - `pause`: the processes stand still and answer no pings. To the others that is `silence`.
 * - `hang`: the raftstore is stuck, and the connections answer pings. Requests and PD wake the Regions.
 * - `deaf`: the stores still send and hear nothing: a leader keeps its followers quiet until it steps down.
 */
export type Loss = 'crash' | 'silence' | 'power' | 'pause' | 'hang' | 'deaf';

/** Regions lose the store of their leader. */
export interface ElectionQuestion {
  readonly settings: RaftstoreSettings;
  readonly voters: number;
  /** How many voters keep running; other stores than the leader's may be lost with it. */
  readonly survivors: number;
  readonly how: Loss;
  /** For a `hang`. Without it only the checks for stale peers wake a Region. */
  readonly hang?: HangTimers | undefined;
  /**
   * The share of Regions, from 0 to 1, that nobody reads or writes when it happens: they hibernate where the settings
   * let them. No file tells it; half is assumed.
   */
  readonly quietShare?: number;
  /** One way between two stores. */
  readonly latencyMs?: number;
}

/** Regions without a quorum get stores back. */
export interface ReturnQuestion {
  readonly settings: RaftstoreSettings;
  readonly voters: number;
  /** How many voters kept running. */
  readonly survivors: number;
  /** How many come back together; 1 is assumed. */
  readonly returning?: number;
  /** The stores lose power, and what they have not synced. */
  readonly isPowerCut?: boolean;
}

export type Question = ElectionQuestion | ReturnQuestion;

/** A distribution belongs to the settings. The seed of a simulation only draws from it. */
const seed = 1;

/**
 * When the others see that their connection is broken, in milliseconds from the first on and before the second. Of a
 * process that ended they hear at once, but a store tells its Regions one after another: half a second is assumed. A
 * silent host is pinged within 10 s, and has 3 s to answer. Source: tikv/tikv src/server/config.rs,
 * `grpc-keepalive-time` and `grpc-keepalive-timeout`.
 */
export const noticedMs: Readonly<Record<Loss, readonly [number, number]>> = {
  crash: [1, 500],
  silence: [3000, 13_000],
  power: [3000, 13_000],
  pause: [3000, 13_000],
  deaf: [3000, 13_000],
  hang: [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY],
};

/**
 * How long Regions are without a leader, from the loss of its store until another serves, in milliseconds: two hundred
 * of them, played message by message. Infinite where the survivors are no quorum. Against a hundred times as many, the
 * time of half of them is off by 0.2 s, that of nine tenths by 0.5 s, that of 99 in a hundred by 1 s.
 */
function failoverTimes({
  settings,
  voters,
  survivors,
  how,
  hang,
  quietShare = 0.5,
  latencyMs = 1,
}: ElectionQuestion): ElectionTimes {
  const failover = {
    settings,
    voters,
    survivors,
    noticedMs: noticedMs[how],
    latencyMs,
    hang,
    isDeaf: how === 'deaf',
    isPowerCut: how === 'power',
  };
  // A hang takes two questions, for Regions with requests and without. Together they cost as much as another.
  const part = hang === undefined ? 1 : 0.5;
  return distributionOf(seed, [
    {
      share: part * (1 - quietShare),
      run: (random) => simulateFailover({ ...failover, written: true }, random),
    },
    { share: part * quietShare, run: (random) => simulateFailover({ ...failover, written: false }, random) },
  ]);
}

/**
 * How long after stores are back Regions serve again that had no quorum. A store that starts refuses its vote for one
 * election timeout. 0 where there was a quorum all along, infinite where there is none yet.
 */
function comebackTimes({
  settings,
  voters,
  survivors,
  returning = 1,
  isPowerCut = false,
}: ReturnQuestion): ElectionTimes {
  const comeback = { settings, voters, survivors, returning, isPowerCut };
  return distributionOf(seed, [{ share: 1, run: (random) => simulateComeback(comeback, random) }]);
}

/** Runs Raft groups for a question. */
export function simulateElections(question: Question): ElectionTimes {
  return 'how' in question ? failoverTimes(question) : comebackTimes(question);
}
