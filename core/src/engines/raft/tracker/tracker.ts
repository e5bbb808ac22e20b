import { majority } from '../../../base/facts/majority';
import type { Configuration } from '../membership/configuration';
import { MemberProgress } from './progress';

const noProgress: readonly MemberProgress[] = [];

/** A Raft leader's record of how far it has replicated its log to each member of its group. */
export class Tracker {
  /** The progress of all members, in ascending order of id. */
  progress: readonly MemberProgress[] = noProgress;
  /** The progress of the voters. During a joint membership change, these are the new voters. */
  incoming: readonly MemberProgress[] = noProgress;
  /** The progress of the old voters during a joint membership change, when a quorum needs a majority of both lists. */
  outgoing: readonly MemberProgress[] = noProgress;

  get(id: number): MemberProgress | undefined {
    for (const progress of this.progress) if (progress.id === id) return progress;
    return undefined;
  }

  /**
   * Adopts a membership. Members keep their progress unless they are in `addedIds`. Replication to a new member starts
   * at the index `next`. A new member counts as active, because a quorum check could come before its first response.
   * Source: etcd-io/raft confchange/confchange.go, initProgress.
   */
  adopt(configuration: Configuration, next: number, addedIds: ReadonlySet<number>): void {
    this.progress = configuration.members.map((id) => {
      const isLearner = configuration.learners.includes(id);
      const existing = addedIds.has(id) ? undefined : this.get(id);
      const progress = existing ?? new MemberProgress(id, next, isLearner);
      progress.isLearner = isLearner;
      if (existing === undefined) progress.recentActive = true;
      return progress;
    });
    const everyoneVotes = !configuration.isJoint && configuration.learners.length === 0;
    this.incoming = everyoneVotes ? this.progress : this.pick(configuration.voters);
    this.outgoing = this.pick(configuration.votersOutgoing);
  }

  /** True if a quorum has responded since the last check. Source: etcd-io/raft tracker/tracker.go, QuorumActive. */
  get quorumActive(): boolean {
    return hasActiveMajority(this.incoming) && hasActiveMajority(this.outgoing);
  }

  private pick(ids: readonly number[]): readonly MemberProgress[] {
    return ids.length === 0 ? noProgress : this.progress.filter(({ id }) => ids.includes(id));
  }
}

function hasActiveMajority(voters: readonly MemberProgress[]): boolean {
  if (voters.length === 0) return true;
  let activeCount = 0;
  for (const { recentActive } of voters) if (recentActive) activeCount++;
  return activeCount >= majority(voters.length);
}
