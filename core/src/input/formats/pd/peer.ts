/** Reads a peer of a Region from PD's JSON with a streaming cursor. Each function consumes exactly one JSON value. */

import type { JsonCursor } from '../../../base/text/json/cursor';
import type { Peer, PeerRole } from '../../../engines/placement/model/region';

/** The roles by their lower-case name or their number in PD's JSON. Any other peer is a voter. */
const roleByName: Readonly<Record<string, PeerRole>> = {
  learner: 'learner',
  incomingvoter: 'incomingVoter',
  demotingvoter: 'demotingVoter',
  '1': 'learner',
  '2': 'incomingVoter',
  '3': 'demotingVoter',
};

/** Reads a peer such as `{"id": 4, "store_id": 1, "role_name": "Voter"}`. A value that is not an object gives store id 0. */
export function readPeer(cursor: JsonCursor): Peer {
  let id = 0;
  let storeId = 0;
  let role: PeerRole = 'voter';
  let isWitness = false;
  if (cursor.kind() !== 'object') {
    cursor.skip();
    return { id, storeId, role, isWitness };
  }
  cursor.enter();
  for (let key = cursor.key(); key !== undefined; key = cursor.key()) {
    if (key === 'id') id = readJsonNumber(cursor);
    else if (key === 'store_id') storeId = readJsonNumber(cursor);
    else if (key === 'role' || key === 'role_name') {
      // `plain` returns the source text of a number.
      const text = cursor.kind() === 'string' ? cursor.string() : cursor.plain();
      role = roleByName[text.toLowerCase()] ?? role;
    } else if (key === 'is_learner' || key === 'is_witness') {
      const isSet = readBoolean(cursor);
      if (isSet && key === 'is_learner') role = 'learner';
      if (isSet && key === 'is_witness') isWitness = true;
    } else cursor.skip();
  }
  return { id, storeId, role, isWitness };
}

/** Reads a number, which may be in quotes. Returns 0 for any other value. */
export function readJsonNumber(cursor: JsonCursor): number {
  const kind = cursor.kind();
  if (kind === 'string') return Number(cursor.string());
  if (kind === 'number') return cursor.number();
  cursor.skip();
  return 0;
}

/** Reads a boolean. The cursor's kind `word` covers `true`, `false` and `null`. */
function readBoolean(cursor: JsonCursor): boolean {
  if (cursor.kind() === 'word') return cursor.plain() === 'true';
  cursor.skip();
  return false;
}
