import { majority } from '../../base/facts/majority';
import type { RandomStream } from '../../base/random';
import type { RaftstoreSettings } from '../raft/tikv/settings';
import type { Trial } from './distribution';
import type { HangTimers } from './hang';
import { RegionGroup } from './region-group';

/** A Region loses its leader's store, and perhaps others. Times in milliseconds. */
export interface Failover {
  readonly voters: number;
  /** How many of them keep running. */
  readonly survivors: number;
  readonly settings: RaftstoreSettings;
  /** A client writes to it with every tick. Else nobody asks for it, and it hibernates where the settings let it. */
  readonly written: boolean;
  /**
   * Each survivor sees at a moment of its own, from the first on and before the second, that its connection to the
   * leader's store is broken. Infinite where that store hangs but answers pings.
   */
  readonly noticedMs: readonly [number, number];
  /** The leader's store hangs. Only a Region that is `written` gets requests. */
  readonly hang?: HangTimers | undefined;
  /** The lost stores keep running and sending. */
  readonly isDeaf?: boolean;
  /** The stores lose power, and what they have not synced. */
  readonly isPowerCut?: boolean;
  /** One way between two stores. */
  readonly latencyMs?: number;
}

/** Plays one Region by real Raft nodes as TiKV drives them: how long after the loss a new leader can serve. */
export function simulateFailover(failover: Failover, random: RandomStream): Trial {
  const { voters, survivors, settings, noticedMs, hang } = failover;
  if (survivors < majority(voters)) return { ms: Number.POSITIVE_INFINITY, events: 0 };
  const group = new RegionGroup(voters, settings, random, failover.latencyMs);
  loseStores(group, failover, random);
  const [from, to] = noticedMs;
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
  const { voters, survivors, settings, written, noticedMs } = failover;
  const { electionTicks, heartbeatTicks, baseTickMs, staleCheckMs, hibernateRegions } = settings;
  const lost = Array.from({ length: voters - survivors }, (_, at) => at + 1);
  const lose = () => {
    for (const id of lost) {
      if (failover.isDeaf === true) group.deafen(id);
      else group.stop(id);
    }
  };
  if (written) {
    group.pass(random.below(baseTickMs));
    if (failover.isPowerCut === true) group.cutPower(lost);
    else lose();
  } else if (!hibernateRegions) {
    const heartbeatMs = heartbeatTicks * baseTickMs;
    group.pass(heartbeatMs + random.below(heartbeatMs));
    lose();
  } else if (Number.isFinite(noticedMs[1])) {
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
