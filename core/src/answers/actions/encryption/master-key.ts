/**
 * Which master key opens the data of a TiKV, or of TiFlash's learner. Source: tikv/tikv, components/encryption,
 * `DataKeyManager::new`.
 */

import type { Values } from '../stored-topology';

export const encryptionPrefix = 'security.encryption.';
export const methodKey = 'data-encryption-method';

export type KeyTable = 'master-key' | 'previous-master-key';

/** The settings below `security.encryption`, by the rest of their path. Texts have no quotes. */
export type Encryption = Values;

/** The fields of a key's table. It is empty for data that was never encrypted. */
export type MasterKey = Values;

export const noKey: MasterKey = new Map();

/** TiKV has written its data keys without encryption. */
const exposed: MasterKey = new Map([['type', 'plaintext']]);

/** The other fields only say how a key is reached. */
const identity = ['type', 'path', 'vendor', 'region', 'key-id', 'azure.keyvault-url', 'azure.hsm-url'];

/** The entries below a path that ends with a dot, by the rest of theirs. */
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

/** What a running server needs. One that names a key may have encrypted with it, whatever its method is now. */
export function keyInUse(encryption: Encryption): MasterKey {
  const key = keyIn(encryption, 'master-key');
  if (isSecure(key)) return key;
  return isSecure(keyIn(encryption, 'previous-master-key')) ? exposed : noKey;
}

/** What the data needs after a start that has succeeded. */
export function keyAfterStart(encryption: Encryption, needed: MasterKey): MasterKey {
  const key = keyIn(encryption, 'master-key');
  if (needed.size > 0) return isSecure(key) ? key : exposed;
  return (encryption.get(methodKey) ?? 'plaintext') === 'plaintext' ? noKey : key;
}

/**
 * Why a server whose data needs `needed` does not start: the table that must name that key, or `exposed`. A secure key
 * fails on data keys in plain text without trying the previous one (`MemAesGcmBackend::decrypt_content`).
 */
export function obstacleToStart(encryption: Encryption, needed: MasterKey): KeyTable | 'exposed' | undefined {
  const key = keyIn(encryption, 'master-key');
  if (!isSecure(needed)) return needed.size > 0 && isSecure(key) ? 'exposed' : undefined;
  if (isSameKey(key, needed) || isSameKey(keyIn(encryption, 'previous-master-key'), needed)) return undefined;
  return isSecure(key) ? 'previous-master-key' : 'master-key';
}
