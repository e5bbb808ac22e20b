/** Estimates how long PD issues no timestamps after its leader fails: an etcd election, then the old lease's expiry. */

import { majority } from '../../base/facts/majority';
import type { Interval } from '../../base/units/quantity';
import { raftstoreDefaults } from '../raft/tikv/settings';
import { electionTimes } from './election-times';
import type { ElectionQuestion } from './questions';

/** PD's `tick-interval`, `election-interval` and `lease`. */
export interface PdTimers {
  readonly tickMs: number;
  readonly electionMs: number;
  readonly leaseMs: number;
}

/** Returns the election of PD's members as a Raft group that never hibernates and has a bare majority left. */
export function pdElection({ tickMs, electionMs }: PdTimers, members: number): ElectionQuestion {
  const voters = Math.max(3, members);
  // Finer ticks would take longer to simulate and give the same result.
  const electionTicks = Math.min(20, Math.max(5, Math.round(electionMs / tickMs)));
  const settings = {
    ...raftstoreDefaults(''),
    // A tick must be longer than a round trip, or no election ever succeeds.
    baseTickMs: Math.max(10, electionMs / electionTicks),
    electionTicks,
    heartbeatTicks: 1,
    hibernateRegions: false,
  };
  return { settings, voters, survivors: majority(voters), how: 'crash', quietShare: 0 };
}

/** The interval at which etcd looks for expired leases. Source: etcd-io/etcd server/lease/lessor.go, runLoop. */
const expiryCheckMs = 500;

/**
 * Returns the time in ms until another member is PD's leader. The failed member also led etcd, so etcd elects first.
 * The new etcd leader renews every lease and adds one election timeout. etcd's minimum lease is 1.5 election
 * timeouts, rounded up to seconds: 5 s by default, even if PD's `lease` is shorter. Source: tikv/pd server/server.go,
 * leaderLoop; etcd-io/etcd server/etcdserver/server.go, minTTL and lessor.Promote.
 */
export function pdLeaderless(timers: PdTimers, members: number): Interval {
  const { tickMs, electionMs, leaseMs } = timers;
  const leastLeaseMs = Math.ceil((Math.floor(1.5 * Math.floor(electionMs / tickMs)) * tickMs) / 1000) * 1000;
  const expiresMs = electionMs + Math.max(leaseMs, leastLeaseMs);
  const times = electionTimes(pdElection(timers, members));
  return {
    low: times.at(0.1) + expiresMs,
    mid: times.at(0.5) + expiresMs + expiryCheckMs / 2,
    high: times.at(0.9) + expiresMs + expiryCheckMs,
  };
}
