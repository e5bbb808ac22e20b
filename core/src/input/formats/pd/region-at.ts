/** Reads complete Regions from a dump for the placement engine, including keys, pending peers and down peers. */

import { JsonCursor } from '../../../base/text/json/cursor';
import type { LongText } from '../../../base/text/tree/long-text';
import type { DownPeer, Peer, Region } from '../../../engines/placement/model/region';
import type { RunningRegions } from '../../cluster/running';
import { numberAt, readPeer } from './peer';

/** Returns the Region at a row of the columns, or undefined if there is no such row. */
export function regionAt({ offsets, text }: RunningRegions, row: number): Region | undefined {
  const offset = offsets[row];
  return offset === undefined ? undefined : readRegion(cursorAt(text, offset));
}

/** Yields all Regions of the columns in order, in one pass through the dump. */
export function* regionsOf({ count, offsets, text }: RunningRegions): Generator<Region, void, undefined> {
  const cursor = cursorAt(text, offsets[0] ?? 0);
  for (let row = 0; row < count && cursor.fault === undefined; cursor.item()) {
    if (cursor.kind() === 'object' && cursor.offset === offsets[row]) {
      row++;
      yield readRegion(cursor);
    } else cursor.skip();
  }
}

function cursorAt(text: LongText, offset: number): JsonCursor {
  return new JsonCursor('', 0, text.from(offset), offset);
}

function readRegion(cursor: JsonCursor): Region {
  const found: { -readonly [K in keyof Region]: Region[K] } = {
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
  if (cursor.kind() !== 'object') return found;
  cursor.enter();
  for (let key = cursor.key(); key !== undefined; key = cursor.key()) {
    if (key === 'id') found.id = numberAt(cursor);
    else if (key === 'start_key') found.startKey = keyAt(cursor);
    else if (key === 'end_key') found.endKey = keyAt(cursor);
    else if (key === 'approximate_size') found.approximateSizeMib = numberAt(cursor);
    else if (key === 'approximate_keys') found.approximateKeys = numberAt(cursor);
    else if (key === 'leader') found.leader = leaderOf(readPeer(cursor));
    else if (key === 'peers') found.peers = listAt(cursor, readPeer);
    else if (key === 'pending_peers') found.pendingPeers = listAt(cursor, readPeer).map(({ id }) => id);
    else if (key === 'down_peers') found.downPeers = listAt(cursor, readDownPeer);
    else cursor.skip();
  }
  return found;
}

/** Returns null for the empty object that PD prints if a Region has no leader. */
function leaderOf(peer: Peer): Peer | null {
  return peer.storeId === 0 ? null : peer;
}

/** Reads a hexadecimal key in lower case. PD prints it in upper case. */
function keyAt(cursor: JsonCursor): string {
  if (cursor.kind() === 'string') return cursor.string().toLowerCase();
  cursor.skip();
  return '';
}

/** Reads a list. `null` is read as an empty list. */
function listAt<T>(cursor: JsonCursor, read: (cursor: JsonCursor) => T): readonly T[] {
  if (cursor.kind() !== 'array') {
    cursor.skip();
    return [];
  }
  const items: T[] = [];
  cursor.enter();
  while (cursor.item()) items.push(read(cursor));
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
    else if (key === 'down_seconds' || key === 'down_sec') downSeconds = numberAt(cursor);
    else cursor.skip();
  }
  return { peerId, downSeconds };
}
