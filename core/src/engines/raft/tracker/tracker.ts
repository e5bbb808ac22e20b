import { majority } from '../../../base/facts/majority';
import type { Configuration } from '../membership/configuration';
import { Progress } from './progress';

const nobody: readonly Progress[] = [];

/** The progress of every member, with separate lists of the voters of both halves for computing the quorum. */
export class Tracker {
  /** The progress of all members, in ascending order of id. */
  progress: readonly Progress[] = nobody;
  incoming: readonly Progress[] = nobody;
  outgoing: readonly Progress[] = nobody;

  get(id: number): Progress | undefined {
    for (const progress of this.progress) if (progress.id === id) return progress;
    return undefined;
  }

  /**
   * Adopts a configuration. Remaining members keep their progress, and new ones start at `next`. New members count as
   * active, because a quorum check could come before their first response. Source: etcd-io/raft
   * confchange/confchange.go, initProgress.
   */
  adopt(configuration: Configuration, next: number, fresh: ReadonlySet<number>): void {
    this.progress = configuration.members.map((id) => {
      const isLearner = configuration.learners.includes(id);
      const kept = fresh.has(id) ? undefined : this.get(id);
      const progress = kept ?? new Progress(id, next, isLearner);
      progress.isLearner = isLearner;
      if (kept === undefined) progress.recentActive = true;
      return progress;
    });
    const everyoneVotes = !configuration.isJoint && configuration.learners.length === 0;
    this.incoming = everyoneVotes ? this.progress : this.pick(configuration.voters);
    this.outgoing = this.pick(configuration.votersOutgoing);
  }

  /** True if a quorum has responded since the last check. Source: etcd-io/raft tracker/tracker.go, QuorumActive. */
  get quorumActive(): boolean {
    return activeMajority(this.incoming) && activeMajority(this.outgoing);
  }

  private pick(ids: readonly number[]): readonly Progress[] {
    return ids.length === 0 ? nobody : this.progress.filter(({ id }) => ids.includes(id));
  }
}

function activeMajority(voters: readonly Progress[]): boolean {
  if (voters.length === 0) return true;
  let active = 0;
  for (const { recentActive } of voters) if (recentActive) active++;
  return active >= majority(voters.length);
}
