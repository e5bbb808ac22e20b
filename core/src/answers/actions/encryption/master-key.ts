/**
 * Decides which master key opens the data of TiKV, or of the TiKV process that is embedded in TiFlash. The data is
 * encrypted with data keys, and the master key encrypts these data keys. Source: tikv/tikv, components/encryption,
 * `DataKeyManager::new`.
 */

import type { YamlValues } from '../stored-topology';

export const encryptionPrefix = 'security.encryption.';
export const methodKey = 'data-encryption-method';

/** The two configuration tables that describe a master key. */
export type KeyTable = 'master-key' | 'previous-master-key';

/** The settings below `security.encryption`, keyed by their path without that prefix. String values are unquoted. */
export type Encryption = YamlValues;

/** The fields of a key's configuration table. Empty for data that was never encrypted. */
export type MasterKey = YamlValues;

export const noKey: MasterKey = new Map();

/**
 * Stands in for the master key of a server that once used encryption but now stores its data keys in plain text. Unlike
 * `noKey`, this map is not empty, so `size` tells the two apart.
 */
const plaintextKey: MasterKey = new Map([['type', 'plaintext']]);

/** The fields that identify a key. The other fields only say how to access it. */
const identityFields = ['type', 'path', 'vendor', 'region', 'key-id', 'azure.keyvault-url', 'azure.hsm-url'];

/** Returns the entries whose key starts with `path`, with that prefix removed. `path` ends with a dot. */
export function entriesUnder(values: Iterable<readonly [string, string]>, path: string): YamlValues {
  return new Map(
    [...values].flatMap(([key, value]) => (key.startsWith(path) ? [[key.slice(path.length), value]] : [])),
  );
}

function keyIn(encryption: Encryption, table: KeyTable): MasterKey {
  return entriesUnder(encryption, `${table}.`);
}

function isSecure(key: MasterKey): boolean {
  return (key.get('type') ?? 'plaintext') !== 'plaintext';
}

function isSameKey(one: MasterKey, other: MasterKey): boolean {
  // The default vendor of a KMS is AWS.
  const fieldValue = (key: MasterKey, field: string) => key.get(field) || (field === 'vendor' ? 'aws' : '');
  return identityFields.every((field) => fieldValue(one, field) === fieldValue(other, field));
}

/**
 * Returns the key that the data of a running server needs. The encryption method is ignored, because a server that
 * names a key may have encrypted data with it earlier.
 */
export function keyInUse(encryption: Encryption): MasterKey {
  const key = keyIn(encryption, 'master-key');
  if (isSecure(key)) return key;
  return isSecure(keyIn(encryption, 'previous-master-key')) ? plaintextKey : noKey;
}

/** Returns the key that the data needs after a successful start. `needed` is the key that it needed before the start. */
export function keyAfterStart(encryption: Encryption, needed: MasterKey): MasterKey {
  const key = keyIn(encryption, 'master-key');
  if (needed.size > 0) return isSecure(key) ? key : plaintextKey;
  return (encryption.get(methodKey) ?? 'plaintext') === 'plaintext' ? noKey : key;
}

/**
 * Returns why a server cannot start, or undefined if it can. `needed` is the master key that its data requires.
 * - `master-key` or `previous-master-key`: the needed key is missing, and belongs in that table.
 * - `exposed`: the data keys are stored in plain text, but a secure master key is configured. TiKV then fails to
 *   decrypt them, and does not try the previous key (`MemAesGcmBackend::decrypt_content`).
 */
export function obstacleToStart(encryption: Encryption, needed: MasterKey): KeyTable | 'exposed' | undefined {
  const key = keyIn(encryption, 'master-key');
  if (!isSecure(needed)) return needed.size > 0 && isSecure(key) ? 'exposed' : undefined;
  if (isSameKey(key, needed) || isSameKey(keyIn(encryption, 'previous-master-key'), needed)) return undefined;
  return isSecure(key) ? 'previous-master-key' : 'master-key';
}
