/** How long nobody hands out timestamps after PD's leader is lost: etcd elects, and the old leader's lease runs out. */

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

/** PD's members as a Raft group that never sleeps, with a bare majority left. */
export function pdElection({ tickMs, electionMs }: PdTimers, members: number): ElectionQuestion {
  const voters = Math.max(3, members);
  // Finer ticks would cost more to play, and change nothing.
  const electionTicks = Math.min(20, Math.max(5, Math.round(electionMs / tickMs)));
  const settings = {
    ...raftstoreDefaults(''),
    // A tick must outlast a round trip, or nobody is ever elected.
    baseTickMs: Math.max(10, electionMs / electionTicks),
    electionTicks,
    heartbeatTicks: 1,
    hibernateRegions: false,
  };
  return { settings, voters, survivors: majority(voters), how: 'crash', quietShare: 0 };
}

/** etcd looks for expired leases so often. Source: etcd-io/etcd server/lease/lessor.go, runLoop. */
const expiryCheckMs = 500;

/**
 * In ms, until another member is PD's leader. The lost one led etcd too, so etcd elects first. Its new leader renews
 * every lease, and adds one election timeout. etcd grants no lease below one and a half election timeouts, in whole
 * seconds: 5 s by default, whatever PD's `lease` asks for. Source: tikv/pd server/server.go, leaderLoop; etcd-io/etcd
 * server/etcdserver/server.go, minTTL and lessor.Promote.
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
