/**
 * Estimates how long PD issues no timestamps after its leader fails. PD's leader holds a lease in the etcd that PD's
 * members embed, so etcd must first elect a leader, and then the old lease must expire.
 */

import { majority } from '../../base/facts/majority';
import type { Interval } from '../../base/units/quantity';
import { raftstoreDefaults } from '../raft/tikv/settings';
import { electionTimes } from './election-times';
import type { FailoverQuestion } from './questions';

/** PD's `tick-interval`, `election-interval` and `lease`. */
export interface PdTimers {
  readonly tickMs: number;
  readonly electionMs: number;
  readonly leaseMs: number;
}

/**
 * Models etcd's election as the failover of a Region. The Region never hibernates, and only a bare majority of its
 * voters survive.
 */
export function pdElection({ tickMs, electionMs }: PdTimers, members: number): FailoverQuestion {
  const voters = Math.max(3, members);
  // Use 5 to 20 ticks for one election timeout. More ticks would take longer to simulate and give the same result.
  const electionTicks = Math.min(20, Math.max(5, Math.round(electionMs / tickMs)));
  const settings = {
    ...raftstoreDefaults(''),
    // A tick must be longer than a round trip, or no election ever succeeds.
    baseTickMs: Math.max(10, electionMs / electionTicks),
    electionTicks,
    heartbeatTicks: 1,
    hibernateRegions: false,
  };
  return { settings, voters, survivors: majority(voters), how: 'crash', idleShare: 0 };
}

/** The interval at which etcd looks for expired leases. Source: etcd-io/etcd server/lease/lessor.go, runLoop. */
const expiryCheckMs = 500;

/**
 * Returns the time in ms until another member is PD's leader. It is the sum of these steps:
 * - etcd elects a leader, because the failed member also led etcd.
 * - The new etcd leader restarts every lease and extends it by one election timeout. The old PD leader's lease then
 *   runs out.
 * - etcd notices that the lease has expired.
 *
 * etcd grants no lease shorter than 1.5 election timeouts, rounded up to seconds. With the default timers that is 5
 * s, even if PD's `lease` is shorter. Source: tikv/pd server/server.go, leaderLoop; etcd-io/etcd
 * server/etcdserver/server.go, minTTL and lessor.Promote.
 */
export function pdLeaderlessMs(timers: PdTimers, members: number): Interval {
  const { tickMs, electionMs, leaseMs } = timers;
  const minLeaseMs = Math.ceil((Math.floor(1.5 * Math.floor(electionMs / tickMs)) * tickMs) / 1000) * 1000;
  const leaseExpiryMs = electionMs + Math.max(leaseMs, minLeaseMs);
  const etcdElectionTimes = electionTimes(pdElection(timers, members));
  return {
    low: etcdElectionTimes.quantile(0.1) + leaseExpiryMs,
    mid: etcdElectionTimes.quantile(0.5) + leaseExpiryMs + expiryCheckMs / 2,
    high: etcdElectionTimes.quantile(0.9) + leaseExpiryMs + expiryCheckMs,
  };
}
