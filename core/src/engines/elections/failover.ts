import { majority } from '../../base/facts/majority';
import type { RandomStream } from '../../base/random';
import { distributionOf, type ElectionTimes, type Trial } from './distribution';
import { type ElectionQuestion, noticedMs } from './questions';
import { RegionGroup } from './region-group';

/**
 * Returns the times in ms from the loss of a leader's store until a new leader serves. Simulates up to 200 Regions,
 * message by message. The times are infinite if the survivors are not a quorum. Compared with 100 times as many
 * trials, the error is 0.2 s at the median, 0.5 s at the 90th percentile and 1 s at the 99th.
 */
export function failoverTimes(question: ElectionQuestion): ElectionTimes {
  const { hang, quietShare = 0.5 } = question;
  // A hang needs two questions, for Regions with and without requests, so each gets half of the trials.
  const part = hang === undefined ? 1 : 0.5;
  return distributionOf([
    {
      share: part * (1 - quietShare),
      run: (random) => simulateFailover({ ...question, written: true }, random),
    },
    { share: part * quietShare, run: (random) => simulateFailover({ ...question, written: false }, random) },
  ]);
}

/** One Region that loses its leader's store, and possibly other stores. */
export interface Failover extends ElectionQuestion {
  /** True if a client writes to the Region on every tick. Otherwise it is idle, and hibernates if the settings allow. */
  readonly written: boolean;
}

/** Simulates one Region with Raft nodes driven as in TiKV, and returns the time until a new leader can serve. */
export function simulateFailover(failover: Failover, random: RandomStream): Trial {
  const { voters, survivors, settings, how, hang } = failover;
  if (survivors < majority(voters)) return { ms: Number.POSITIVE_INFINITY, events: 0 };
  const group = new RegionGroup(voters, settings, random, failover.latencyMs);
  loseStores(group, failover, random);
  const [from, to] = noticedMs[how];
  for (let id = voters - survivors + 1; id <= voters; id++) {
    group.noticeLoss(id, 1, to > from ? from + random.below(to - from) : from);
    if (hang === undefined) continue;
    // PD sends the order to wake up in its reply to the store's next heartbeat.
    group.awaken(id, hang.slowMs + random.below(settings.storeHeartbeatMs));
    if (failover.written) group.ask(id, hang.requestMs);
  }
  return { ms: group.untilServed(), events: group.events };
}

/** Fails the stores at a random point in the cycle of the group's timers. */
function loseStores(group: RegionGroup, failover: Failover, random: RandomStream): void {
  const { voters, survivors, settings, written, how } = failover;
  const { electionTicks, heartbeatTicks, baseTickMs, staleCheckMs, hibernateRegions } = settings;
  const lost = Array.from({ length: voters - survivors }, (_, at) => at + 1);
  const lose = () => {
    for (const id of lost) {
      if (how === 'deaf') group.deafen(id);
      else group.stop(id);
    }
  };
  if (written) {
    group.pass(random.below(baseTickMs));
    if (how === 'power') group.cutPower(lost);
    else lose();
  } else if (!hibernateRegions) {
    const heartbeatMs = heartbeatTicks * baseTickMs;
    group.pass(heartbeatMs + random.below(heartbeatMs));
    lose();
  } else if (Number.isFinite(noticedMs[how][1])) {
    // A hibernating leader sends nothing, so its followers hibernate the same way without it, at a third of the cost.
    lose();
    group.fallAsleep(2 * electionTicks * baseTickMs);
  } else {
    // Only stale-peer checks wake this group. A hibernating leader's own check shows the followers that it is alive.
    group.fallAsleep(10 * electionTicks * baseTickMs);
    group.pass(staleCheckMs + random.below(staleCheckMs));
    lose();
  }
}
