/**
 * Hands the output of a Raft node, one member of a Raft group, to the application in batches called `Ready`. Entries
 * are "unstable" until they are on disk.
 */

import { recordApplied, recordWritten } from './durable';
import { encodedBytesOf, type LogEntry, payloadBytesOf } from './log/entry';
import type { RaftSnapshot } from './log/snapshot';
import type { HardState } from './log/storage';
import { appendThread, applyThread, MessageType, newMessage, type RaftMessage } from './message';
import type { Acknowledgement, Outbox, RaftNode } from './node';
import type { ReadState } from './reads';
import type { RaftRole } from './role';
import { stepTrusted } from './step';

/**
 * The state of a node that need not survive a restart: its leader's id and its role. By contrast, the hard state (term,
 * vote and commit index) is kept on disk.
 */
export interface SoftState {
  readonly lead: number;
  readonly role: RaftRole;
}

/**
 * What a node asks the application to do, in this order: write the hard state, entries and snapshot; send the
 * messages; apply the committed entries; call `advance`. With asynchronous storage writes, the application only sends
 * the messages. Some of them then go to two local storage threads, of which one writes and one applies. Source:
 * etcd-io/raft node.go, Ready.
 */
export interface Ready {
  /** This and `hardState` are null if they have not changed since the last `Ready`. */
  readonly softState: SoftState | null;
  readonly hardState: HardState | null;
  /** The answers to read requests. */
  readonly readStates: readonly ReadState[];
  /** The entries to append to storage, replacing those at the same and later indexes. */
  readonly entries: readonly LogEntry[];
  /** A snapshot that replaces everything in storage. */
  readonly snapshot: RaftSnapshot | null;
  readonly committedEntries: readonly LogEntry[];
  readonly messages: readonly RaftMessage[];
  /** True if the write must be durable before the messages are sent. */
  readonly mustSync: boolean;
}

const noMessages: readonly RaftMessage[] = [];
const noReadStates: readonly ReadState[] = [];

/** Returns true if the node has anything for the application to do. Source: etcd-io/raft rawnode.go, HasReady. */
export function hasReady(node: RaftNode): boolean {
  const { log } = node;
  return (
    node.outbox !== null ||
    softStateChanged(node) ||
    hardStateChanged(node) ||
    log.nextSnapshot !== null ||
    log.hasNextUnstableEntries ||
    log.hasNextCommitted(unstableApplyLimit(node))
  );
}

/**
 * Returns the next `Ready`, whose contents are not reported again. Throws if `advance` was not called for the previous
 * `Ready`, because that batch's entries would never count as written. Source: etcd-io/raft rawnode.go, Ready and
 * acceptReady.
 */
export function takeReady(node: RaftNode): Ready {
  if (node.acknowledgement !== null) throw new Error('a ready was taken without advancing past the last');
  const { log, outbox, term, vote } = node;
  const { committed } = log;
  const maxUnstableToApply = unstableApplyLimit(node);
  const entries = log.nextUnstableEntries();
  const snapshot = log.nextSnapshot;
  const committedEntries = log.nextCommitted(maxUnstableToApply);
  const softState = softStateChanged(node) ? { lead: node.lead, role: node.role } : null;
  const hardState = hardStateChanged(node) ? { term, vote, commit: committed } : null;
  const mustSync = entries.length > 0 || vote !== node.acceptedVote || term !== node.acceptedTerm;
  const hasApplyLimit = node.settings.maxApplyingBytes !== Number.POSITIVE_INFINITY;
  const appliedBytes = hasApplyLimit ? encodedBytesOf(committedEntries) : 0;
  const storageTasks = { entries, snapshot, committedEntries, hardState };
  const messages = node.settings.asyncStorageWrites
    ? prepareAsyncWrite(node, outbox, storageTasks)
    : prepareSyncWrite(node, outbox, storageTasks, appliedBytes);
  node.outbox = null;
  // Remember what this batch reports, so that the next batch reports only changes.
  node.acceptedSoftState = node.softState;
  node.acceptedTerm = term;
  node.acceptedVote = vote;
  node.acceptedCommit = committed;
  log.acceptUnstable();
  const lastCommitted = committedEntries.at(-1);
  if (lastCommitted !== undefined) log.acceptApplying(lastCommitted.index, appliedBytes, maxUnstableToApply);
  const readStates = outbox?.readStates ?? noReadStates;
  return { softState, hardState, readStates, entries, snapshot, committedEntries, messages, mustSync };
}

/**
 * Acknowledges that the contents of the last `Ready` are durable and applied. Only synchronous storage writes use it.
 * Source: etcd-io/raft rawnode.go, Advance.
 */
export function advance(node: RaftNode): void {
  const { acknowledgement } = node;
  if (acknowledgement === null) return;
  node.acknowledgement = null;
  const { selfResponses, term, stableIndex, stableTerm, snapshot, appliedIndex } = acknowledgement;
  for (const message of selfResponses) stepTrusted(node, message);
  recordWritten(node, term, stableIndex, stableTerm, snapshot);
  if (appliedIndex === 0) return;
  recordApplied(node, appliedIndex, acknowledgement.appliedBytes, acknowledgement.appliedPayloadBytes);
}

/**
 * Returns how many entries may be applied before they are durable. Synchronous writes need no limit, because `advance`
 * acknowledges writing and applying together.
 */
function unstableApplyLimit({ settings, leadership }: RaftNode): number {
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

/** What a `Ready` asks the application to write and to apply. */
interface StorageTasks {
  readonly entries: readonly LogEntry[];
  readonly snapshot: RaftSnapshot | null;
  readonly committedEntries: readonly LogEntry[];
  readonly hardState: HardState | null;
}

/**
 * Returns the messages to send after a synchronous write. Saves in `node.acknowledgement` what `advance` must process
 * afterwards, including the messages that the node has addressed to itself.
 */
function prepareSyncWrite(
  node: RaftNode,
  outbox: Outbox | null,
  { snapshot, committedEntries }: StorageTasks,
  appliedBytes: number,
): readonly RaftMessage[] {
  const { log } = node;
  const messages = outbox?.messages ?? [];
  const selfResponses: RaftMessage[] = [];
  for (const message of outbox?.afterAppend ?? noMessages) {
    if (message.to === node.id) selfResponses.push(message);
    else messages.push(message);
  }
  const hasUnstableEntries = log.hasUnstableEntries;
  const lastCommitted = committedEntries.at(-1);
  if (selfResponses.length === 0 && !hasUnstableEntries && snapshot === null && lastCommitted === undefined)
    return messages;
  const acknowledgement: Acknowledgement = {
    selfResponses,
    term: node.term,
    stableIndex: hasUnstableEntries ? log.lastIndex : 0,
    stableTerm: hasUnstableEntries ? log.lastTerm : 0,
    snapshot,
    appliedIndex: lastCommitted?.index ?? 0,
    appliedBytes,
    appliedPayloadBytes: payloadBytesOf(committedEntries),
  };
  node.acknowledgement = acknowledgement;
  return messages;
}

/**
 * Returns the messages to send if writes are asynchronous, including the requests to the storage threads. Messages that
 * must wait for the write travel inside the write request, and the writing thread sends them when it is done.
 */
function prepareAsyncWrite(
  node: RaftNode,
  outbox: Outbox | null,
  storageTasks: StorageTasks,
): readonly RaftMessage[] {
  const messages = outbox?.messages ?? [];
  const { entries, snapshot, committedEntries, hardState } = storageTasks;
  const responses = outbox?.afterAppend ?? [];
  if (entries.length > 0 || hardState !== null || snapshot !== null || responses.length > 0) {
    messages.push(storageAppendMessage(node, responses, storageTasks));
  }
  if (committedEntries.length > 0) messages.push(storageApplyMessage(node, committedEntries));
  return messages;
}

function storageAppendMessage(
  node: RaftNode,
  responses: RaftMessage[],
  { entries, snapshot, hardState }: StorageTasks,
): RaftMessage {
  const message = newMessage(MessageType.StorageAppend, appendThread);
  message.from = node.id;
  message.entries = entries;
  message.snapshot = snapshot;
  if (hardState !== null) {
    message.term = hardState.term;
    message.vote = hardState.vote;
    message.commit = hardState.commit;
  }
  message.responses = responses;
  if (node.log.hasUnstableEntries || snapshot !== null) responses.push(storageAppendResponse(node, snapshot));
  return message;
}

/**
 * Returns the response that the writing thread sends to the node after a write. The node ignores responses from older
 * terms, so an earlier write may go unacknowledged. Each response therefore acknowledges all unstable entries,
 * including those of earlier writes. Source: etcd-io/raft rawnode.go, newStorageAppendRespMsg.
 */
function storageAppendResponse(node: RaftNode, snapshot: RaftSnapshot | null): RaftMessage {
  const { log } = node;
  const response = newMessage(MessageType.StorageAppendResp, node.id);
  response.from = appendThread;
  response.term = node.term;
  response.snapshot = snapshot;
  if (log.hasUnstableEntries) {
    response.index = log.lastIndex;
    response.logTerm = log.lastTerm;
  }
  return response;
}

function storageApplyMessage(node: RaftNode, entries: readonly LogEntry[]): RaftMessage {
  const message = newMessage(MessageType.StorageApply, applyThread);
  message.from = node.id;
  message.entries = entries;
  const response = newMessage(MessageType.StorageApplyResp, node.id);
  response.from = applyThread;
  response.entries = entries;
  message.responses = [response];
  return message;
}
