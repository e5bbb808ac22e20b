import { appendWritten, applied } from './durable';
import { type Entry, encodedBytesOf, payloadBytesOf } from './log/entry';
import type { Snapshot } from './log/snapshot';
import type { HardState } from './log/storage';
import { appendThread, applyThread, type Message, MessageType, newMessage } from './message';
import type { Acknowledgement, Outbox, RaftNode } from './node';
import type { ReadState } from './reads';
import type { Role } from './role';
import { stepChecked } from './step';

/** The volatile state of a node, which need not survive a restart. */
export interface SoftState {
  readonly lead: number;
  readonly role: Role;
}

/**
 * The work that a node asks of the application, in this order: write the hard state, entries and snapshot; send the
 * messages; apply the committed entries; call `advance`. With asynchronous storage writes, the application only sends
 * the messages, some of which go to the two storage threads. Source: etcd-io/raft node.go, Ready.
 */
export interface Ready {
  /** Each of the two states is null if it has not changed since the last `Ready`. */
  readonly softState: SoftState | null;
  readonly hardState: HardState | null;
  readonly readStates: readonly ReadState[];
  /** The entries to append to storage, replacing those at the same and later indexes. */
  readonly entries: readonly Entry[];
  /** A snapshot that replaces everything in storage. */
  readonly snapshot: Snapshot | null;
  readonly committedEntries: readonly Entry[];
  readonly messages: readonly Message[];
  /** True if the write must be durable before the messages are sent. */
  readonly mustSync: boolean;
}

const noMessages: readonly Message[] = [];
const noReadStates: readonly ReadState[] = [];

/** Returns true if the node has work for the application. Source: etcd-io/raft rawnode.go, HasReady. */
export function hasReady(node: RaftNode): boolean {
  const { log } = node;
  return (
    node.outbox !== null ||
    softStateChanged(node) ||
    hardStateChanged(node) ||
    log.nextSnapshot !== null ||
    log.hasNextUnstableEntries ||
    log.hasNextCommitted(applyAhead(node))
  );
}

/**
 * Returns the pending work, which is not reported again. Throws if `advance` was not called for the previous `Ready`,
 * whose entries would then never count as written. Source: etcd-io/raft rawnode.go, Ready and acceptReady.
 */
export function takeReady(node: RaftNode): Ready {
  if (node.acknowledgement !== null) throw new Error('a ready was taken without advancing past the last');
  const { log, outbox, term, vote } = node;
  const { committed } = log;
  const ahead = applyAhead(node);
  const entries = log.nextUnstableEntries();
  const snapshot = log.nextSnapshot;
  const committedEntries = log.nextCommitted(ahead);
  const softState = softStateChanged(node) ? { lead: node.lead, role: node.role } : null;
  const hardState = hardStateChanged(node) ? { term, vote, commit: committed } : null;
  const mustSync = entries.length > 0 || vote !== node.acceptedVote || term !== node.acceptedTerm;
  const limited = node.settings.maxApplyingBytes !== Number.POSITIVE_INFINITY;
  const appliedBytes = limited ? encodedBytesOf(committedEntries) : 0;
  const work = { entries, snapshot, committedEntries, hardState };
  const messages = node.settings.asyncStorageWrites
    ? withStorageMessages(node, outbox, work)
    : withAcknowledgement(node, outbox, work, appliedBytes);
  node.outbox = null;
  node.acceptedSoftState = node.softState;
  node.acceptedTerm = term;
  node.acceptedVote = vote;
  node.acceptedCommit = committed;
  log.acceptUnstable();
  const last = committedEntries.at(-1);
  if (last !== undefined) log.acceptApplying(last.index, appliedBytes, ahead);
  const readStates = outbox?.readStates ?? noReadStates;
  return { softState, hardState, readStates, entries, snapshot, committedEntries, messages, mustSync };
}

/**
 * Acknowledges that the work of the last `Ready` is durable and applied. Only synchronous storage writes use it.
 * Source: etcd-io/raft rawnode.go, Advance.
 */
export function advance(node: RaftNode): void {
  const { acknowledgement } = node;
  if (acknowledgement === null) return;
  node.acknowledgement = null;
  const { own, term, stableIndex, stableTerm, snapshot, appliedIndex } = acknowledgement;
  for (const message of own) stepChecked(node, message);
  appendWritten(node, term, stableIndex, stableTerm, snapshot);
  if (appliedIndex === 0) return;
  applied(node, appliedIndex, acknowledgement.appliedBytes, acknowledgement.appliedPayloadBytes);
}

/** Returns how many entries may be applied before they are durable. Unlimited if `advance` acknowledges both together. */
function applyAhead({ settings, leadership }: RaftNode): number {
  if (!settings.asyncStorageWrites) return Number.POSITIVE_INFINITY;
  return leadership === null ? 0 : settings.maxApplyUnpersisted;
}

function softStateChanged(node: RaftNode): boolean {
  return node.softState !== node.acceptedSoftState;
}

function hardStateChanged({
  term,
  vote,
  log,
  acceptedTerm,
  acceptedVote,
  acceptedCommit,
}: RaftNode): boolean {
  return term !== acceptedTerm || vote !== acceptedVote || log.committed !== acceptedCommit;
}

/** The writes that a `Ready` asks for. */
interface Work {
  readonly entries: readonly Entry[];
  readonly snapshot: Snapshot | null;
  readonly committedEntries: readonly Entry[];
  readonly hardState: HardState | null;
}

/** Returns the messages to send after a synchronous write. Keeps the node's messages to itself for `advance`. */
function withAcknowledgement(
  node: RaftNode,
  outbox: Outbox | null,
  { snapshot, committedEntries }: Work,
  appliedBytes: number,
): readonly Message[] {
  const { log } = node;
  const messages = outbox?.messages ?? [];
  const own: Message[] = [];
  for (const message of outbox?.afterAppend ?? noMessages) {
    if (message.to === node.id) own.push(message);
    else messages.push(message);
  }
  const unstable = log.hasUnstableEntries;
  const last = committedEntries.at(-1);
  if (own.length === 0 && !unstable && snapshot === null && last === undefined) return messages;
  const acknowledgement: Acknowledgement = {
    own,
    term: node.term,
    stableIndex: unstable ? log.lastIndex : 0,
    stableTerm: unstable ? log.lastTerm : 0,
    snapshot,
    appliedIndex: last?.index ?? 0,
    appliedBytes,
    appliedPayloadBytes: payloadBytesOf(committedEntries),
  };
  node.acknowledgement = acknowledgement;
  return messages;
}

/** Returns the messages for asynchronous writes. Messages that need durability are attached to the write as responses. */
function withStorageMessages(node: RaftNode, outbox: Outbox | null, work: Work): readonly Message[] {
  const messages = outbox?.messages ?? [];
  const { entries, snapshot, committedEntries, hardState } = work;
  const answers = outbox?.afterAppend ?? [];
  if (entries.length > 0 || hardState !== null || snapshot !== null || answers.length > 0) {
    messages.push(storageAppend(node, answers, work));
  }
  if (committedEntries.length > 0) messages.push(storageApply(node, committedEntries));
  return messages;
}

function storageAppend(node: RaftNode, answers: Message[], { entries, snapshot, hardState }: Work): Message {
  const message = newMessage(MessageType.StorageAppend, appendThread);
  message.from = node.id;
  message.entries = entries;
  message.snapshot = snapshot;
  if (hardState !== null) {
    message.term = hardState.term;
    message.vote = hardState.vote;
    message.commit = hardState.commit;
  }
  message.responses = answers;
  if (node.log.hasUnstableEntries || snapshot !== null) answers.push(storageAppendAnswer(node, snapshot));
  return message;
}

/**
 * Returns the response to a write. It covers the last unstable entry, not only this write, because responses from
 * older terms are ignored and later ones must make up for them. Source: etcd-io/raft rawnode.go,
 * newStorageAppendRespMsg.
 */
function storageAppendAnswer(node: RaftNode, snapshot: Snapshot | null): Message {
  const { log } = node;
  const answer = newMessage(MessageType.StorageAppendResp, node.id);
  answer.from = appendThread;
  answer.term = node.term;
  answer.snapshot = snapshot;
  if (log.hasUnstableEntries) {
    answer.index = log.lastIndex;
    answer.logTerm = log.lastTerm;
  }
  return answer;
}

function storageApply(node: RaftNode, entries: readonly Entry[]): Message {
  const message = newMessage(MessageType.StorageApply, applyThread);
  message.from = node.id;
  message.entries = entries;
  const answer = newMessage(MessageType.StorageApplyResp, node.id);
  answer.from = applyThread;
  answer.entries = entries;
  message.responses = [answer];
  return message;
}
