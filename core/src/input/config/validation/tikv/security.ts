/**
 * Models TiKV's start-up checks of TLS and encryption at rest. The master key encrypts the keys that encrypt the
 * data. In names such as `typeKey`, "key" means the name of a setting. Source: tikv/tikv,
 * components/security/src/lib.rs and components/encryption.
 */
import { tr } from '../../../../base/messages/message';
import { type ConfigCheck, type ConfigCondition, forbidCombination, refusesToStart } from '../check';
import { type EffectiveConfig, settingTextOf, statedKeys } from '../in-force';

const encryptionSection = 'security.encryption.';

export const tlsKeys: readonly string[] = ['ca', 'cert', 'key'].map((name) => `security.${name}-path`);

/**
 * Checks for a valid `type` in each master key's table. Serde, TiKV's decoder, selects the kind of master key by that
 * setting.
 */
export const masterKeyChecks: readonly ConfigCheck[] = ['master-key', 'previous-master-key'].map((name) => {
  const [table, typeKey] = [`${encryptionSection}${name}.`, `${encryptionSection}${name}.type`];
  const lacksValidType = (values: EffectiveConfig) =>
    // Other rules report a type that cannot be read as text. The fallback `file` lets it pass here.
    values.stated.has(typeKey)
      ? !['plaintext', 'file', 'kms'].includes(settingTextOf(values, typeKey) ?? 'file')
      : statedKeys(values, [table]).length > 0;
  return forbidCombination(
    [{ keys: [typeKey, table], holds: lacksValidType }],
    refusesToStart(tr('{type} must be set to file, kms or plaintext', { type: typeKey })),
    { key: typeKey, value: 'file' },
    { key: typeKey, value: 'kms' },
  );
});

const isUnsetOrEmpty = (values: EffectiveConfig, key: string) =>
  !values.stated.has(key) || settingTextOf(values, key) === '';

export const tlsCheck = forbidCombination(
  // The condition holds if some of the paths are set and others are not.
  [{ keys: tlsKeys, holds: (values) => new Set(tlsKeys.map((key) => isUnsetOrEmpty(values, key))).size > 1 }],
  refusesToStart(tr('security.ca-path, cert-path and key-path must be set together')),
);

const [methodKey, typeKey] = [
  `${encryptionSection}data-encryption-method`,
  `${encryptionSection}master-key.type`,
];

/**
 * Returns the master key's type, or undefined if its table has settings but no `type`. `masterKeyChecks` reports that
 * case.
 */
function masterKeyTypeOf(values: EffectiveConfig): string | undefined {
  if (values.stated.has(typeKey)) return settingTextOf(values, typeKey);
  return statedKeys(values, [`${encryptionSection}master-key.`]).length === 0 ? 'plaintext' : undefined;
}

function hasMasterKeyType(masterKeyType: string): ConfigCondition {
  return { keys: [typeKey], holds: (values) => masterKeyTypeOf(values) === masterKeyType };
}

const isEncryptionOn: ConfigCondition = {
  keys: [methodKey],
  holds: (values) => /^(?:aes\d+|sm4)-ctr$/i.test(settingTextOf(values, methodKey) ?? ''),
};

/** Returns a check that requires `settingName` if the master key's type is `masterKeyType`. */
function requiredSettingCheck(masterKeyType: string, settingName: string): ConfigCheck {
  const key = `${encryptionSection}master-key.${settingName}`;
  return forbidCombination(
    [hasMasterKeyType(masterKeyType), { keys: [key], holds: (values) => isUnsetOrEmpty(values, key) }],
    refusesToStart(tr('A master key of type {word} needs {key}', { word: masterKeyType, key })),
  );
}

/** The checks that TiKV's manager of encryption keys makes when it starts. */
export const encryptionChecks: readonly ConfigCheck[] = [
  requiredSettingCheck('file', 'path'),
  requiredSettingCheck('kms', 'key-id'),
  forbidCombination(
    [isEncryptionOn, hasMasterKeyType('plaintext')],
    refusesToStart(tr('{method} needs a master key of type file or kms', { method: methodKey })),
  ),
];
