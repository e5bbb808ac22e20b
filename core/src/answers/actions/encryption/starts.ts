/**
 * Checks that servers can still open their encrypted data after an action or a rollback changes their configuration. A
 * holder is a store, or a set of Pods that share one configuration.
 */

import { message, type Template, tr } from '../../../base/messages/message';
import type { ActionResult, ClusterState } from '../action';
import type { KeyHolder } from './key-holder';
import { keyAfterStart, keyInUse, type MasterKey, noKey, obstacleToStart } from './master-key';
import { podHolders } from './pod-holders';
import { tiupHolders } from './tiup-holders';

/** The refusal for each result of `obstacleToStart`. */
const refusals = {
  'previous-master-key': {
    reason: tr(
      '{node} would not start: its data needs today’s master key, and security.encryption.previous-master-key does not name it.',
    ),
    instead: tr(
      'Copy today’s security.encryption.master-key to security.encryption.previous-master-key in the new file.',
    ),
  },
  'master-key': {
    reason: tr(
      '{node} would not start without its master key. Data that was once encrypted needs the key also when encryption is off.',
    ),
    instead: tr(
      'Keep security.encryption.master-key, and set security.encryption.data-encryption-method to plaintext.',
    ),
  },
  exposed: {
    reason: tr(
      '{node} would not start: it has stored its data keys without a master key, and cannot take one again.',
    ),
    instead: tr('Scale out new stores with the key in their own configuration, then scale in the old ones.'),
  },
} satisfies Record<string, { readonly reason: Template; readonly instead: Template }>;

export const noWayBack = tr(
  'The stores do not start with the old configuration any more: their data keys are stored in another way.',
);

function holdersOf(state: ClusterState): KeyHolder[] {
  return [...tiupHolders(state), ...podHolders(state)];
}

/** Returns the master key that the data of each holder needs, by the holder's id. */
function neededKeys(state: ClusterState): Map<string, MasterKey> {
  return new Map(
    holdersOf(state).map(({ id, encryption }) => [id, state.masterKeys?.get(id) ?? keyInUse(encryption)]),
  );
}

/**
 * Returns `after` with its `masterKeys` updated for the holders that are new or restarted. Returns a refusal if any
 * holder could not start, even if it is not restarted now: TiUP or TiDB Operator writes the files of all holders, and
 * any holder may restart at any time.
 */
export function checkEncryptedStart(
  before: ClusterState,
  after: ClusterState,
  isRestarted: (id: string) => boolean,
): ActionResult {
  const neededById = neededKeys(before);
  const masterKeys = new Map<string, MasterKey>();
  for (const { id, encryption } of holdersOf(after)) {
    const key = neededById.get(id) ?? noKey;
    const obstacle = obstacleToStart(encryption, key);
    if (obstacle !== undefined) {
      const { reason, instead } = refusals[obstacle];
      return { refusal: message(reason, { node: id }), instead };
    }
    // Record a key only if the holder has encryption settings, or its data already needs a key.
    if (encryption.size > 0 || key.size > 0)
      masterKeys.set(id, isRestarted(id) || !neededById.has(id) ? keyAfterStart(encryption, key) : key);
  }
  return {
    state: masterKeys.size === 0 && after.masterKeys === undefined ? after : { ...after, masterKeys },
  };
}

/**
 * Returns the state to roll back to from `reached`. It is `old` plus the master keys that the data needs by now: if
 * encryption was enabled, its master key stays, and if the key was rotated, `master-key` and `previous-master-key`
 * swap. Returns `old` itself if the servers start with it, and undefined if no key makes them start.
 */
export function rollbackStateWithKeys(old: ClusterState, reached: ClusterState): ClusterState | undefined {
  const neededById = neededKeys(reached);
  const blockedHolders = (state: ClusterState) =>
    holdersOf(state).flatMap((holder) => {
      const key = neededById.get(holder.id) ?? noKey;
      const obstacle = obstacleToStart(holder.encryption, key);
      return obstacle === undefined ? [] : [{ holder, key, obstacle }];
    });
  let state: ClusterState | undefined = old;
  // Write the needed key into each holder that would not start. The obstacle's name is the configuration table that
  // must hold the key. No key helps with `exposed`, where the data keys are stored without a master key.
  for (const { holder, key, obstacle } of blockedHolders(old))
    state = obstacle === 'exposed' ? undefined : state && holder.withKey(state, obstacle, key, reached);
  return state === undefined || state === old || blockedHolders(state).length === 0 ? state : undefined;
}
