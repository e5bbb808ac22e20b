/**
 * Defines the entries of a Raft log. They are never serialised here, but the size limits count the bytes that they
 * would take in Protocol Buffers, their "encoded size".
 */

import type { ConfChange } from '../membership/conf-change';

/**
 * The type of a log entry. `ConfChange` and `ConfChangeV2` both change the membership. `ConfChange` is the older form,
 * and holds exactly one change.
 */
export enum EntryType {
  Normal,
  ConfChange,
  ConfChangeV2,
}

/** An immutable log entry. A proposal is an entry whose term and index are still 0. */
export interface LogEntry {
  readonly term: number;
  readonly index: number;
  readonly type: EntryType;
  /** The application's command, which is opaque to Raft. Null means no payload. */
  readonly data: unknown;
  /** The size of the payload in bytes. */
  readonly bytes: number;
  /** The payload of a membership entry. Null for a normal entry. */
  readonly change: ConfChange | null;
}

export const noEntries: readonly LogEntry[] = [];

/** Returns a proposal for a command. `bytes` is the size that the encoded command would have. */
export function normalEntry(data: unknown, bytes: number): LogEntry {
  return { term: 0, index: 0, type: EntryType.Normal, data, bytes, change: null };
}

/**
 * The entry without a payload. A new leader appends one first. A leader also appends one in place of a membership
 * change that it refuses.
 */
export const emptyEntry: LogEntry = normalEntry(null, 0);

/** Returns a proposal for a membership change. With `v1`, it has the older entry type, which holds a single change. */
export function confChangeEntry(change: ConfChange, v1 = false): LogEntry {
  const type = v1 ? EntryType.ConfChange : EntryType.ConfChangeV2;
  return { term: 0, index: 0, type, data: null, bytes: changeBytes(change), change };
}

/**
 * Returns the encoded size of a membership change. A field takes one byte for its tag, followed by its value. The
 * transition is omitted if it is 0. Each single change has 2 bytes of framing, 2 for its type, and a field for its
 * id.
 */
function changeBytes(change: ConfChange): number {
  let bytes = change.transition === 0 ? 0 : 2;
  for (const { id } of change.changes) bytes += 2 + 2 + 1 + varintBytes(id);
  return bytes;
}

/**
 * Returns the encoded size of an entry. The type takes 2 bytes. The term, the index and the payload each take a tag
 * byte plus their value, and the payload also has a length prefix. Source: etcd-io/raft raftpb, Entry.Size.
 */
export function encodedBytes(entry: LogEntry): number {
  const headerBytes = 2 + 1 + varintBytes(entry.term) + 1 + varintBytes(entry.index);
  const hasNoPayload = entry.data === null && entry.change === null;
  return hasNoPayload ? headerBytes : headerBytes + 1 + varintBytes(entry.bytes) + entry.bytes;
}

/** Returns the total encoded size of entries. */
export function encodedBytesOf(entries: readonly LogEntry[]): number {
  let bytes = 0;
  for (const entry of entries) bytes += encodedBytes(entry);
  return bytes;
}

/** Returns the total size of the payloads. It is used for flow control and for the limit on uncommitted entries. */
export function payloadBytesOf(entries: readonly LogEntry[]): number {
  let bytes = 0;
  for (const entry of entries) bytes += entry.bytes;
  return bytes;
}

/**
 * Returns how many entries at the array positions `[from, to)` fit in `maxBytes` when encoded. The first always
 * counts as fitting.
 */
export function countWithin(
  entries: readonly LogEntry[],
  from: number,
  to: number,
  maxBytes: number,
): number {
  if (maxBytes === Number.POSITIVE_INFINITY || to - from <= 1) return to - from;
  let bytes = 0;
  for (let position = from; position < to; position++) {
    const entry = entries[position];
    if (entry !== undefined) bytes += encodedBytes(entry);
    if (bytes > maxBytes && position > from) return position - from;
  }
  return to - from;
}

/** Returns the size of a varint, which holds seven bits in each byte. */
function varintBytes(value: number): number {
  if (value < 0x80) return 1;
  if (value < 0x4000) return 2;
  if (value < 0x20_0000) return 3;
  if (value < 0x1000_0000) return 4;
  return 4 + varintBytes(Math.floor(value / 0x1000_0000));
}
