import { majority } from '../../base/facts/majority';
import type { RandomStream } from '../../base/random';
import { distributionOf, type ElectionTimes, type Trial } from './distribution';
import { type ElectionQuestion, noticedMs } from './questions';
import { RegionGroup } from './region-group';

/**
 * How long Regions are without a leader, from the loss of its store until another serves, in milliseconds: two hundred
 * of them, played message by message. Infinite where the survivors are no quorum. Against a hundred times as many, the
 * time of half of them is off by 0.2 s, that of nine tenths by 0.5 s, that of 99 in a hundred by 1 s.
 */
export function failoverTimes(question: ElectionQuestion): ElectionTimes {
  const { hang, quietShare = 0.5 } = question;
  // A hang takes two questions, for Regions with requests and without. Together they cost as much as another.
  const part = hang === undefined ? 1 : 0.5;
  return distributionOf([
    {
      share: part * (1 - quietShare),
      run: (random) => simulateFailover({ ...question, written: true }, random),
    },
    { share: part * quietShare, run: (random) => simulateFailover({ ...question, written: false }, random) },
  ]);
}

/** One Region that loses its leader's store, and perhaps others. */
export interface Failover extends ElectionQuestion {
  /** A client writes to it with every tick. Else nobody asks for it, and it hibernates where the settings let it. */
  readonly written: boolean;
}

/** Plays one Region by real Raft nodes as TiKV drives them: how long after the loss a new leader can serve. */
export function simulateFailover(failover: Failover, random: RandomStream): Trial {
  const { voters, survivors, settings, how, hang } = failover;
  if (survivors < majority(voters)) return { ms: Number.POSITIVE_INFINITY, events: 0 };
  const group = new RegionGroup(voters, settings, random, failover.latencyMs);
  loseStores(group, failover, random);
  const [from, to] = noticedMs[how];
  for (let id = voters - survivors + 1; id <= voters; id++) {
    group.noticeLoss(id, 1, to > from ? from + random.below(to - from) : from);
    if (hang === undefined) continue;
    // PD's order comes with the answer to the store's next heartbeat.
    group.awaken(id, hang.slowMs + random.below(settings.storeHeartbeatMs));
    if (failover.written) group.ask(id, hang.requestMs);
  }
  return { ms: group.untilServed(), events: group.events };
}

/** The loss comes at no particular moment of the group's clocks. */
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
    // A leader that sleeps says nothing: its followers fall asleep alike where it is gone, and that costs a third.
    lose();
    group.fallAsleep(2 * electionTicks * baseTickMs);
  } else {
    // Only checks for stale peers wake the group, and by its own a sleeping leader tells the others that it is there.
    group.fallAsleep(10 * electionTicks * baseTickMs);
    group.pass(staleCheckMs + random.below(staleCheckMs));
    lose();
  }
}
