import { majority } from '../../base/facts/majority';
import type { RandomStream } from '../../base/random';
import { distributionOf, type ElectionTimes, type Trial } from './distribution';
import type { ReturnQuestion } from './questions';
import { RegionGroup } from './region-group';

/**
 * Returns how long Regions without a quorum take to serve again after their stores restart. A restarted store refuses
 * to vote for one election timeout. The time is 0 if the quorum was never lost, and infinite if there is still none.
 */
export function comebackTimes(question: ReturnQuestion): ElectionTimes {
  return distributionOf([{ share: 1, run: (random) => simulateComeback(question, random) }]);
}

/**
 * Simulates one Region and returns the time from the first restart until a leader can serve, or 0 if the quorum was
 * never lost. Clients keep sending requests, so no peer hibernates. TiKV's own start-up time is not included.
 */
function simulateComeback(question: ReturnQuestion, random: RandomStream): Trial {
  const { voters, survivors, returning = 1, settings } = question;
  if (survivors >= majority(voters)) return { ms: 0, events: 0 };
  if (survivors + returning < majority(voters)) return { ms: Number.POSITIVE_INFINITY, events: 0 };
  const { baseTickMs, electionTicks } = settings;
  const group = new RegionGroup(voters, settings, random);
  // Store 1 is the leader, and may be among the survivors.
  const first = random.below(voters);
  const ids = Array.from({ length: voters }, (_, at) => ((first + at) % voters) + 1);
  const lost = ids.slice(survivors);
  if (question.isPowerCut === true) group.cutPower(lost);
  else for (const id of lost) group.stop(id);
  for (const id of ids.slice(0, survivors)) for (const other of lost) group.noticeLoss(id, other, 1);
  group.write();
  // After this time, a leader without a quorum has stepped down, and the candidates' timers have drifted apart.
  group.pass((4 * electionTicks + random.below(2 * electionTicks)) * baseTickMs + random.below(baseTickMs));
  let sinceMs = 0;
  for (const [at, id] of lost.slice(0, returning).entries()) {
    if (at > 0) {
      const laterMs = random.below(baseTickMs / returning);
      group.pass(laterMs);
      sinceMs += laterMs;
    }
    group.restart(id);
  }
  return { ms: sinceMs + group.untilServed(), events: group.events };
}
