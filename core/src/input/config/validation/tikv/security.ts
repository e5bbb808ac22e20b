/**
 * Models TiKV's checks of TLS and encryption at rest. Source: tikv/tikv, components/security/src/lib.rs and
 * components/encryption.
 */
import { tr } from '../../../../base/messages/message';
import { type ConfigCheck, type ConfigCondition, never, refuses } from '../check';
import { type EffectiveConfig, statedKeys, wordOf } from '../in-force';

const encryption = 'security.encryption.';

export const tlsKeys: readonly string[] = ['ca', 'cert', 'key'].map((name) => `security.${name}-path`);

/** Serde, TiKV's decoder, selects the kind of master key by `type`, so the table must have that key. */
export const masterKeyChecks: readonly ConfigCheck[] = ['master-key', 'previous-master-key'].map((name) => {
  const [table, type] = [`${encryption}${name}.`, `${encryption}${name}.type`];
  const holds = (values: EffectiveConfig) =>
    values.set.has(type)
      ? !['plaintext', 'file', 'kms'].includes(wordOf(values, type) ?? 'file')
      : statedKeys(values, [table]).length > 0;
  return never(
    [{ keys: [type, table], holds }],
    refuses(tr('{type} must be set to file, kms or plaintext', { type })),
    { key: type, value: 'file' },
    { key: type, value: 'kms' },
  );
});

const isEmpty = (values: EffectiveConfig, key: string) => !values.set.has(key) || wordOf(values, key) === '';

export const tlsCheck = never(
  [{ keys: tlsKeys, holds: (values) => new Set(tlsKeys.map((key) => isEmpty(values, key))).size > 1 }],
  refuses(tr('security.ca-path, cert-path and key-path must be set together')),
);

const [method, type] = [`${encryption}data-encryption-method`, `${encryption}master-key.type`];

/** Returns the master key's type, or undefined if its table lacks `type`. `masterKeyChecks` reports that case. */
function typeOf(values: EffectiveConfig): string | undefined {
  if (values.set.has(type)) return wordOf(values, type);
  return statedKeys(values, [`${encryption}master-key.`]).length === 0 ? 'plaintext' : undefined;
}

function isType(word: string): ConfigCondition {
  return { keys: [type], holds: (values) => typeOf(values) === word };
}

const encrypts: ConfigCondition = {
  keys: [method],
  holds: (values) => /^(?:aes\d+|sm4)-ctr$/i.test(wordOf(values, method) ?? ''),
};

function needs(word: string, name: string): ConfigCheck {
  const key = `${encryption}master-key.${name}`;
  return never(
    [isType(word), { keys: [key], holds: (values) => isEmpty(values, key) }],
    refuses(tr('A master key of type {word} needs {key}', { word, key })),
  );
}

/** The checks that the key manager makes when it starts. */
export const encryptionChecks: readonly ConfigCheck[] = [
  needs('file', 'path'),
  needs('kms', 'key-id'),
  never(
    [encrypts, isType('plaintext')],
    refuses(tr('{method} needs a master key of type file or kms', { method })),
  ),
];
