/**
 * Decides which master key opens the data of TiKV or of TiFlash's learner. Source: tikv/tikv, components/encryption,
 * `DataKeyManager::new`.
 */

import type { Values } from '../stored-topology';

export const encryptionPrefix = 'security.encryption.';
export const methodKey = 'data-encryption-method';

export type KeyTable = 'master-key' | 'previous-master-key';

/** The settings below `security.encryption`, by the rest of their path. String values are unquoted. */
export type Encryption = Values;

/** The fields of a key's configuration table. Empty for data that was never encrypted. */
export type MasterKey = Values;

export const noKey: MasterKey = new Map();

/** The marker for a TiKV that has written its data keys without encryption. */
const exposed: MasterKey = new Map([['type', 'plaintext']]);

/** The fields that identify a key. The other fields only say how to access it. */
const identity = ['type', 'path', 'vendor', 'region', 'key-id', 'azure.keyvault-url', 'azure.hsm-url'];

/** Returns the entries whose key starts with `path`, with that prefix removed. `path` ends with a dot. */
export function below(values: Iterable<readonly [string, string]>, path: string): Values {
  return new Map(
    [...values].flatMap(([key, value]) => (key.startsWith(path) ? [[key.slice(path.length), value]] : [])),
  );
}

function keyIn(encryption: Encryption, table: KeyTable): MasterKey {
  return below(encryption, `${table}.`);
}

function isSecure(key: MasterKey): boolean {
  return (key.get('type') ?? 'plaintext') !== 'plaintext';
}

function isSameKey(one: MasterKey, other: MasterKey): boolean {
  const textOf = (key: MasterKey, field: string) => key.get(field) || (field === 'vendor' ? 'aws' : '');
  return identity.every((field) => textOf(one, field) === textOf(other, field));
}

/**
 * Returns the key that the data of a running server needs. A server that names a key may have encrypted data with it,
 * whatever its current method is.
 */
export function keyInUse(encryption: Encryption): MasterKey {
  const key = keyIn(encryption, 'master-key');
  if (isSecure(key)) return key;
  return isSecure(keyIn(encryption, 'previous-master-key')) ? exposed : noKey;
}

/** Returns the key that the data needs after a successful start. */
export function keyAfterStart(encryption: Encryption, needed: MasterKey): MasterKey {
  const key = keyIn(encryption, 'master-key');
  if (needed.size > 0) return isSecure(key) ? key : exposed;
  return (encryption.get(methodKey) ?? 'plaintext') === 'plaintext' ? noKey : key;
}

/**
 * Returns why a server whose data needs the key `needed` cannot start: the table that must name that key, or
 * `exposed` if the data keys are stored in plain text. A secure key fails on such data keys without trying the
 * previous key (`MemAesGcmBackend::decrypt_content`). Returns undefined if the server starts.
 */
export function obstacleToStart(encryption: Encryption, needed: MasterKey): KeyTable | 'exposed' | undefined {
  const key = keyIn(encryption, 'master-key');
  if (!isSecure(needed)) return needed.size > 0 && isSecure(key) ? 'exposed' : undefined;
  if (isSameKey(key, needed) || isSameKey(keyIn(encryption, 'previous-master-key'), needed)) return undefined;
  return isSecure(key) ? 'previous-master-key' : 'master-key';
}
