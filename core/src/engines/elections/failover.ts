import { majority } from '../../base/facts/majority';
import type { RandomStream } from '../../base/random';
import { type ElectionTimes, type ElectionTrial, simulateTrials } from './distribution';
import { type FailoverQuestion, lossNoticeRangeMs } from './questions';
import { type MessageListener, RegionGroup } from './region-group';

/**
 * Returns the times in ms from the loss of a leader's store until a new leader serves. They are infinite if the
 * survivors are not a quorum. Runs up to 200 trials, each of which simulates one Region message by message. Against a
 * run with 100 times as many trials, the error is 0.2 s at the median, 0.5 s at the 90th percentile and 1 s at the
 * 99th.
 */
export function failoverTimes(question: FailoverQuestion): ElectionTimes {
  const { hang, idleShare = 0.5 } = question;
  // For a hanging store, this function is called twice: for the Regions that get requests, and for those that get none.
  // Each call therefore runs half of the trials.
  const trialShare = hang === undefined ? 1 : 0.5;
  return simulateTrials([
    {
      share: trialShare * (1 - idleShare),
      run: (random) => simulateFailover({ ...question, hasWrites: true }, random),
    },
    {
      share: trialShare * idleShare,
      run: (random) => simulateFailover({ ...question, hasWrites: false }, random),
    },
  ]);
}

/** One Region that loses its leader's store, and possibly other stores. */
export interface Failover extends FailoverQuestion {
  /** True if a client writes to the Region on every tick. Otherwise it is idle, and hibernates if the settings allow. */
  readonly hasWrites: boolean;
}

/** Simulates one Region with Raft nodes driven as in TiKV, and returns the time until a new leader can serve. */
export function simulateFailover(
  failover: Failover,
  random: RandomStream,
  listener?: MessageListener,
): ElectionTrial {
  const { voters, survivors, settings, how, hang } = failover;
  if (survivors < majority(voters)) return { ms: Number.POSITIVE_INFINITY, events: 0 };
  const group = new RegionGroup(voters, settings, random, failover.latencyMs);
  loseStores(group, failover, random);
  if (listener !== undefined) group.listen(listener);
  // Each survivor notices the loss of store 1, the leader's, at a random time in this interval.
  const [earliestMs, latestMs] = lossNoticeRangeMs(how, settings);
  for (let id = voters - survivors + 1; id <= voters; id++) {
    group.noticeLoss(
      id,
      1,
      latestMs > earliestMs ? earliestMs + random.below(latestMs - earliestMs) : earliestMs,
    );
    if (hang === undefined) continue;
    // Once the hanging store rates itself as slow (`slowMs`), PD tells each other store to wake its Regions. PD does
    // so in the reply to that store's next heartbeat.
    group.awaken(id, hang.slowMs + random.below(settings.storeHeartbeatMs));
    if (failover.hasWrites) group.sendRequest(id, hang.requestMs);
  }
  return { ms: group.advanceUntilServing(), events: group.events };
}

/**
 * Fails the stores with the lowest ids, including the leader's store 1, at a random point in the cycle of the group's
 * timers.
 */
function loseStores(group: RegionGroup, failover: Failover, random: RandomStream): void {
  const { voters, survivors, settings, hasWrites, how } = failover;
  const { electionTicks, heartbeatTicks, baseTickMs, staleCheckMs, hibernateRegions } = settings;
  const lostIds = Array.from({ length: voters - survivors }, (_, index) => index + 1);
  const failStores = () => {
    for (const id of lostIds) {
      // A deaf store still sends messages, but receives none.
      if (how === 'deaf') group.deafen(id);
      else group.stop(id);
    }
  };
  const [, latestNoticeMs] = lossNoticeRangeMs(how, settings);
  if (hasWrites) {
    group.advanceBy(random.below(baseTickMs));
    if (how === 'power') group.cutPower(lostIds);
    else failStores();
  } else if (!hibernateRegions) {
    const heartbeatMs = heartbeatTicks * baseTickMs;
    group.advanceBy(heartbeatMs + random.below(heartbeatMs));
    failStores();
  } else if (Number.isFinite(latestNoticeMs)) {
    // The group will hibernate, and its followers will notice the broken connection. As a shortcut, stop the leader
    // before the group hibernates, which makes the simulation three times faster. The result is the same, because a
    // hibernating leader sends nothing either.
    failStores();
    group.advanceUntilAsleep(2 * electionTicks * baseTickMs);
  } else {
    // The connections stay open, so only TiKV's periodic check for stale peers wakes this group. A live leader sends a
    // heartbeat at each check, so fail the stores at a random time between two checks.
    group.advanceUntilAsleep(10 * electionTicks * baseTickMs);
    group.advanceBy(staleCheckMs + random.below(staleCheckMs));
    failStores();
  }
}
