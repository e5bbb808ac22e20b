/** Handles proposals on a Raft leader. A proposal is a command or a membership change. */

import { appendEntries } from './append';
import type { ConfChangeObjection } from './events';
import { confChangeEntry, emptyEntry, type LogEntry } from './log/entry';
import { type ConfChange, leaveJoint } from './membership/conf-change';
import { none } from './message';
import type { Leadership, RaftNode } from './node';
import { broadcastAppend } from './replicate';
import { StepResult } from './step-result';

/** Appends proposals to the leader's log and broadcasts them. Source: etcd-io/raft raft.go, stepLeader, MsgProp. */
export function leaderPropose(
  node: RaftNode,
  leadership: Leadership,
  proposals: readonly LogEntry[],
): StepResult {
  // A removed leader serves until it steps down, but accepts no new proposals.
  if (!node.configuration.members.includes(node.id)) return StepResult.ProposalDropped;
  const { transferee } = leadership;
  // Drop proposals during a leader transfer. The log must not grow, so that the new leader can catch up.
  if (transferee !== none) {
    const { id, term } = node;
    node.settings.observer?.({ id, kind: 'proposal-during-transfer', transferee, term });
    return StepResult.ProposalDropped;
  }
  const entries = proposals.some(({ change }) => change !== null)
    ? proposals.map((proposal, batchIndex) => admitProposal(node, leadership, proposal, batchIndex))
    : proposals;
  if (!appendEntries(node, leadership, entries)) return StepResult.ProposalDropped;
  broadcastAppend(node, leadership);
  return StepResult.Ok;
}

/**
 * Returns the entry to append for a proposal. Marks a valid membership change as pending, and replaces an invalid
 * change with an empty entry.
 */
function admitProposal(
  node: RaftNode,
  leadership: Leadership,
  proposal: LogEntry,
  batchIndex: number,
): LogEntry {
  const { change, type } = proposal;
  if (change === null) return proposal;
  const objection = objectionTo(node, leadership, change);
  if (objection === undefined || !node.settings.validateConfChanges) {
    leadership.pendingConfIndex = node.log.lastIndex + batchIndex + 1;
    return proposal;
  }
  node.settings.observer?.({
    id: node.id,
    kind: 'change-ignored',
    change,
    type,
    configuration: node.configuration,
    objection,
    pendingIndex: leadership.pendingConfIndex,
    applied: node.log.applied,
  });
  return emptyEntry;
}

/**
 * Returns why a membership change is invalid now, or undefined if it is valid. Only one change may be pending, and a
 * joint configuration must end before the next change (Ongaro's Raft thesis, §4.1 and 4.3).
 */
function objectionTo(
  node: RaftNode,
  { pendingConfIndex }: Leadership,
  { changes }: ConfChange,
): ConfChangeObjection | undefined {
  const isJoint = node.configuration.isJoint;
  // An empty list of changes is the request to leave the joint configuration.
  const leavesJoint = changes.length === 0;
  if (pendingConfIndex > node.log.applied) return 'unapplied-change';
  if (isJoint && !leavesJoint) return 'joint';
  return !isJoint && leavesJoint ? 'not-joint' : undefined;
}

const leaveJointEntry = confChangeEntry(leaveJoint);

/** Proposes to leave a joint configuration that ends automatically, without a request from the application. */
export function proposeLeave(node: RaftNode, leadership: Leadership): void {
  const { id, configuration, settings } = node;
  const result = leaderPropose(node, leadership, [leaveJointEntry]);
  const kind = result === StepResult.Ok ? 'auto-leave' : 'auto-leave-dropped';
  settings.observer?.({ id, kind, configuration });
}
