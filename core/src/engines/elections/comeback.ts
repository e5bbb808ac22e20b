import { majority } from '../../base/facts/majority';
import type { RandomStream } from '../../base/random';
import { type ElectionTimes, type ElectionTrial, simulateTrials } from './distribution';
import type { ComebackQuestion } from './questions';
import { RegionGroup } from './region-group';

/**
 * Returns how long Regions without a quorum take to serve again after their stores restart. A restarted store waits one
 * election timeout before it votes, and that wait is included. The time is 0 if the quorum was never lost, and infinite
 * if the restarts do not restore it.
 */
export function comebackTimes(question: ComebackQuestion): ElectionTimes {
  return simulateTrials([{ share: 1, run: (random) => simulateComeback(question, random) }]);
}

/**
 * Simulates one Region and returns the time from the first restart until a leader can serve, or 0 if the quorum was
 * never lost. Clients keep sending requests, so no peer hibernates. TiKV's own start-up time is not included.
 */
function simulateComeback(question: ComebackQuestion, random: RandomStream): ElectionTrial {
  const { voters, survivors, returning = 1, settings } = question;
  if (survivors >= majority(voters)) return { ms: 0, events: 0 };
  if (survivors + returning < majority(voters)) return { ms: Number.POSITIVE_INFINITY, events: 0 };
  const { baseTickMs, electionTicks } = settings;
  const group = new RegionGroup(voters, settings, random);
  // The first `survivors` stores of `ids` keep running. The list starts at a random store, so the leader (store 1) may
  // or may not survive.
  const rotation = random.below(voters);
  const ids = Array.from({ length: voters }, (_, index) => ((rotation + index) % voters) + 1);
  const lostIds = ids.slice(survivors);
  if (question.isPowerCut === true) group.cutPower(lostIds);
  else for (const id of lostIds) group.stop(id);
  // The survivors notice the loss after 1 ms.
  for (const id of ids.slice(0, survivors)) for (const lostId of lostIds) group.noticeLoss(id, lostId, 1);
  // A client write keeps the group from hibernating.
  group.write();
  // Wait for 4 to 6 election timeouts. By then a leader without a quorum has stepped down, and the candidates' timers
  // have drifted apart.
  group.advanceBy(
    (4 * electionTicks + random.below(2 * electionTicks)) * baseTickMs + random.below(baseTickMs),
  );
  let sinceFirstRestartMs = 0;
  for (const [index, id] of lostIds.slice(0, returning).entries()) {
    if (index > 0) {
      const gapMs = random.below(baseTickMs / returning);
      group.advanceBy(gapMs);
      sinceFirstRestartMs += gapMs;
    }
    group.restart(id);
  }
  return { ms: sinceFirstRestartMs + group.advanceUntilServing(), events: group.events };
}
