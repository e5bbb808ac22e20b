import { MessageType, newMessage, none, type RaftMessage } from '../message';
import type { Leadership, RaftNode } from '../node';
import { sendAppend } from '../replicate';
import { send } from '../send';
import type { MemberProgress } from '../tracker/progress';

/**
 * Starts to hand the leadership of a Raft group to another member, the transferee. Brings the transferee's log up to
 * date, then tells it to campaign. Source: etcd-io/raft raft.go, MsgTransferLeader; Ongaro's Raft thesis, §3.10.
 */
export function startLeaderTransfer(
  node: RaftNode,
  leadership: Leadership,
  progress: MemberProgress,
  { from: transferee }: RaftMessage,
): void {
  const { id, term, log, settings } = node;
  if (progress.isLearner) {
    settings.observer?.({ id, kind: 'transfer-to-learner' });
    return;
  }
  if (leadership.transferee === transferee) {
    settings.observer?.({ id, kind: 'transfer-in-progress', transferee, term });
    return;
  }
  if (leadership.transferee !== none) {
    const previousTransferee = leadership.transferee;
    leadership.transferee = none;
    settings.observer?.({ id, kind: 'transfer-aborted', transferee: previousTransferee, term });
  }
  if (transferee === id) {
    settings.observer?.({ id, kind: 'transfer-to-self' });
    return;
  }
  settings.observer?.({ id, kind: 'transfer-started', transferee, term });
  // The transfer must finish within one election timeout from now.
  node.electionElapsed = 0;
  leadership.transferee = transferee;
  // `match` is the last log index that the transferee has.
  if (progress.match === log.lastIndex) {
    sendTimeoutNow(node, transferee);
    settings.observer?.({ id, kind: 'transfer-up-to-date', transferee, term });
  } else {
    sendAppend(node, leadership, progress, true);
  }
}

/** Tells the transferee to campaign once it has acknowledged all entries. */
export function continueTransfer(node: RaftNode, leadership: Leadership, progress: MemberProgress): void {
  const { id, term, log, settings } = node;
  const { transferee } = leadership;
  if (progress.id !== transferee || progress.match !== log.lastIndex) return;
  settings.observer?.({ id, kind: 'transfer-caught-up', transferee, term });
  sendTimeoutNow(node, transferee);
}

/** Tells a member to act as if its election timeout had passed, so that it campaigns at once. */
function sendTimeoutNow(node: RaftNode, to: number): void {
  send(node, newMessage(MessageType.TimeoutNow, to));
}
