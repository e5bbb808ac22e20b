import { none } from './message';
import type { Leadership, RaftNode } from './node';
import { broadcastHeartbeat } from './replicate';
import { startCampaign } from './roles/election';
import { checkQuorum } from './roles/leader';

/**
 * Advances a Raft node's clock by one tick. When the election timeout of a non-leader has passed, it starts a campaign,
 * provided that it may become the leader (`promotable`). Source: etcd-io/raft raft.go, tickElection and tickHeartbeat.
 */
export function tick(node: RaftNode): void {
  node.electionElapsed++;
  if (node.leadership !== null) {
    tickLeader(node, node.leadership);
  } else if (node.electionElapsed >= node.electionTimeout && node.promotable) {
    node.electionElapsed = 0;
    campaign(node);
  }
}

/** Starts a campaign at once, with a pre-vote if that is enabled. */
export function campaign(node: RaftNode): void {
  startCampaign(node, node.settings.preVote ? 'pre-vote' : 'vote');
}

function tickLeader(node: RaftNode, leadership: Leadership): void {
  const { electionTicks, heartbeatTicks } = node.settings;
  leadership.heartbeatElapsed++;
  if (node.electionElapsed >= electionTicks) {
    node.electionElapsed = 0;
    if (node.settings.checkQuorum) checkQuorum(node, leadership);
    // A leader transfer that takes longer than an election timeout has failed, so cancel it.
    leadership.transferee = none;
  }
  // `node.leadership` is null if the quorum check has just made the leader step down.
  if (node.leadership === null || leadership.heartbeatElapsed < heartbeatTicks) return;
  leadership.heartbeatElapsed = 0;
  broadcastHeartbeat(node, leadership);
}
