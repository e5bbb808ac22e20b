import { majority } from '../../base/facts/majority';

/** A voter's acknowledgement of every index up to `match`. */
export interface Ack {
  readonly id: number;
  readonly match: number;
}

/**
 * Returns the greatest index that a majority has acknowledged. It is infinite without voters, so that an empty half
 * of a joint configuration has no effect. It counts instead of sorting, because groups are small and that allocates
 * nothing. Source: etcd-io/raft quorum/majority.go, CommittedIndex; paper 5.3.
 */
export function majorityIndex(acks: readonly Ack[]): number {
  if (acks.length === 0) return Number.POSITIVE_INFINITY;
  const needed = majority(acks.length);
  let best = 0;
  for (const { match } of acks) {
    if (match <= best) continue;
    let reached = 0;
    for (const other of acks) if (other.match >= match) reached++;
    if (reached >= needed) best = match;
  }
  return best;
}

/**
 * Returns the greatest index that majorities of both halves have acknowledged. Source: etcd-io/raft quorum/joint.go;
 * thesis 4.3.
 */
export function jointIndex(incoming: readonly Ack[], outgoing: readonly Ack[]): number {
  const index = majorityIndex(incoming);
  return outgoing.length === 0 ? index : Math.min(index, majorityIndex(outgoing));
}

export type VoteResult = 'won' | 'lost' | 'pending';

/**
 * Returns the result of an election in one half; an empty half wins. Source: etcd-io/raft quorum/majority.go,
 * VoteResult.
 */
export function majorityVote(voters: readonly number[], votes: ReadonlyMap<number, boolean>): VoteResult {
  if (voters.length === 0) return 'won';
  let granted = 0;
  let missing = 0;
  for (const id of voters) {
    const vote = votes.get(id);
    if (vote === undefined) missing++;
    else if (vote) granted++;
  }
  const needed = majority(voters.length);
  if (granted >= needed) return 'won';
  return granted + missing >= needed ? 'pending' : 'lost';
}

/** Returns `won` if both halves are won, and `lost` if either is lost. Source: etcd-io/raft quorum/joint.go, VoteResult. */
export function jointVote(
  incoming: readonly number[],
  outgoing: readonly number[],
  votes: ReadonlyMap<number, boolean>,
): VoteResult {
  const one = majorityVote(incoming, votes);
  const other = majorityVote(outgoing, votes);
  if (one === other) return one;
  return one === 'lost' || other === 'lost' ? 'lost' : 'pending';
}
