import { majority } from '../../base/facts/majority';
import type { RandomStream } from '../../base/random';
import { distributionOf, type ElectionTimes, type Trial } from './distribution';
import type { ReturnQuestion } from './questions';
import { RegionGroup } from './region-group';

/**
 * How long after stores are back Regions serve again that had no quorum. A store that starts refuses its vote for one
 * election timeout. 0 where there was a quorum all along, infinite where there is none yet.
 */
export function comebackTimes(question: ReturnQuestion): ElectionTimes {
  return distributionOf([{ share: 1, run: (random) => simulateComeback(question, random) }]);
}

/**
 * Plays one Region: how long after the first of the stores runs again a leader can serve; 0 where the Region had its
 * quorum all along. Clients have asked for it meanwhile, so that nobody sleeps. What TiKV takes to start is not in it.
 */
function simulateComeback(question: ReturnQuestion, random: RandomStream): Trial {
  const { voters, survivors, returning = 1, settings } = question;
  if (survivors >= majority(voters)) return { ms: 0, events: 0 };
  if (survivors + returning < majority(voters)) return { ms: Number.POSITIVE_INFINITY, events: 0 };
  const { baseTickMs, electionTicks } = settings;
  const group = new RegionGroup(voters, settings, random);
  // The first store leads, and may be among the survivors.
  const first = random.below(voters);
  const ids = Array.from({ length: voters }, (_, at) => ((first + at) % voters) + 1);
  const lost = ids.slice(survivors);
  if (question.isPowerCut === true) group.cutPower(lost);
  else for (const id of lost) group.stop(id);
  for (const id of ids.slice(0, survivors)) for (const other of lost) group.noticeLoss(id, other, 1);
  group.write();
  // A leader without a quorum has stepped down by then, and the candidates keep no common time.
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
