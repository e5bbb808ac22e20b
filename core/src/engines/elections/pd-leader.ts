/** How long nobody hands out timestamps after PD's leader is lost: etcd elects, and the old leader's lease runs out. */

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
  return { settings, voters, survivors: Math.floor(voters / 2) + 1, how: 'crash', quietShare: 0 };
}

/** In ms. With a lease of 3 s the middle is near the 7 s of tikv/pd#5122. */
export function pdLeaderless(timers: PdTimers, members: number): Interval {
  const { leaseMs } = timers;
  const times = electionTimes(pdElection(timers, members));
  return {
    low: Math.max(times.at(0.1), leaseMs),
    mid: times.at(0.5) + leaseMs,
    high: times.at(0.9) + leaseMs,
  };
}
