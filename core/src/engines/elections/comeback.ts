import { majority } from '../../base/facts/majority';
import type { RandomStream } from '../../base/random';
import type { RaftstoreSettings } from '../raft/tikv/settings';
import type { Trial } from './distribution';
import { RegionGroup } from './region-group';

/** A Region has lost its quorum, and stores come back. */
export interface Comeback {
  readonly voters: number;
  /** How many of them kept running. */
  readonly survivors: number;
  /** How many come back, one after another within one tick. */
  readonly returning: number;
  readonly settings: RaftstoreSettings;
  /** The stores lose power, and what they have not synced. */
  readonly isPowerCut?: boolean;
}

/**
 * Plays one Region: how long after the first of the stores runs again a leader can serve; 0 where the Region had its
 * quorum all along. Clients have asked for it meanwhile, so that nobody sleeps. What TiKV takes to start is not in it.
 */
export function simulateComeback(comeback: Comeback, random: RandomStream): Trial {
  const { voters, survivors, returning, settings } = comeback;
  if (survivors >= majority(voters)) return { ms: 0, events: 0 };
  if (survivors + returning < majority(voters)) return { ms: Number.POSITIVE_INFINITY, events: 0 };
  const { baseTickMs, electionTicks } = settings;
  const group = new RegionGroup(voters, settings, random);
  // The first store leads, and may be among the survivors.
  const first = random.below(voters);
  const ids = Array.from({ length: voters }, (_, at) => ((first + at) % voters) + 1);
  const lost = ids.slice(survivors);
  if (comeback.isPowerCut === true) group.cutPower(lost);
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
