/**
 * Reads complete Regions from a dump, including their keys, pending peers and down peers. `RunningRegions` keeps only a
 * few fields of each Region, plus its offset in the dump's text. The other fields are read from that text on demand.
 */

import { JsonCursor } from '../../../base/text/json/cursor';
import type { LongText } from '../../../base/text/tree/long-text';
import type { DownPeer, Peer, Region } from '../../../engines/placement/model/region';
import type { RunningRegions } from '../../cluster/running';
import { readJsonNumber, readPeer } from './peer';

/** Returns the Region with the index `row`, or undefined if there is none. */
export function regionAt({ offsets, text }: RunningRegions, row: number): Region | undefined {
  const offset = offsets[row];
  return offset === undefined ? undefined : readRegion(cursorAt(text, offset));
}

/** Yields all Regions in order, in one pass through the dump. */
export function* regionsOf({ count, offsets, text }: RunningRegions): Generator<Region, void, undefined> {
  const cursor = cursorAt(text, offsets[0] ?? 0);
  // `cursor.item()` moves to the next list item. An item that is not at a stored offset, such as a duplicate, is skipped.
  for (let row = 0; row < count && cursor.fault === undefined; cursor.item()) {
    if (cursor.kind() === 'object' && cursor.offset === offsets[row]) {
      row++;
      yield readRegion(cursor);
    } else cursor.skip();
  }
}

/** Returns a cursor that streams the text from `offset`. It starts with an empty buffer. */
function cursorAt(text: LongText, offset: number): JsonCursor {
  return new JsonCursor('', 0, text.from(offset), offset);
}

function readRegion(cursor: JsonCursor): Region {
  const region: { -readonly [K in keyof Region]: Region[K] } = {
    id: 0,
    startKey: '',
    endKey: '',
    peers: [],
    leader: null,
    pendingPeers: [],
    downPeers: [],
    approximateSizeMib: 0,
    approximateKeys: 0,
  };
  if (cursor.kind() !== 'object') return region;
  cursor.enter();
  for (let key = cursor.key(); key !== undefined; key = cursor.key()) {
    if (key === 'id') region.id = readJsonNumber(cursor);
    else if (key === 'start_key') region.startKey = readRangeKey(cursor);
    else if (key === 'end_key') region.endKey = readRangeKey(cursor);
    else if (key === 'approximate_size') region.approximateSizeMib = readJsonNumber(cursor);
    else if (key === 'approximate_keys') region.approximateKeys = readJsonNumber(cursor);
    else if (key === 'leader') region.leader = leaderOf(readPeer(cursor));
    else if (key === 'peers') region.peers = readList(cursor, readPeer);
    else if (key === 'pending_peers') region.pendingPeers = readList(cursor, readPeer).map(({ id }) => id);
    else if (key === 'down_peers') region.downPeers = readList(cursor, readDownPeer);
    else cursor.skip();
  }
  return region;
}

/** Returns null for the empty object that PD prints if a Region has no leader. */
function leaderOf(peer: Peer): Peer | null {
  return peer.storeId === 0 ? null : peer;
}

/** Reads a hexadecimal range key, and converts it from PD's upper case to lower case. */
function readRangeKey(cursor: JsonCursor): string {
  if (cursor.kind() === 'string') return cursor.string().toLowerCase();
  cursor.skip();
  return '';
}

/** Reads a list. `null` is read as an empty list. */
function readList<T>(cursor: JsonCursor, readItem: (cursor: JsonCursor) => T): readonly T[] {
  if (cursor.kind() !== 'array') {
    cursor.skip();
    return [];
  }
  const items: T[] = [];
  cursor.enter();
  while (cursor.item()) items.push(readItem(cursor));
  return items;
}

/** Reads an entry such as `{"down_seconds": 3600, "peer": {…}}`. */
function readDownPeer(cursor: JsonCursor): DownPeer {
  let peerId = 0;
  let downSeconds = 0;
  if (cursor.kind() !== 'object') {
    cursor.skip();
    return { peerId, downSeconds };
  }
  cursor.enter();
  for (let key = cursor.key(); key !== undefined; key = cursor.key()) {
    if (key === 'peer') peerId = readPeer(cursor).id;
    else if (key === 'down_seconds' || key === 'down_sec') downSeconds = readJsonNumber(cursor);
    else cursor.skip();
  }
  return { peerId, downSeconds };
}
