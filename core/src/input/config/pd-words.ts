/** Models how PD reacts to an invalid value in an enumerated setting, such as `log.level`. */

import { atLeast } from '../../base/facts/versions';

/** How PD validates one enumerated setting. */
interface EnumValidation {
  /** True if PD also rejects an empty text, instead of using the default. */
  readonly refusesEmpty?: true;
  /** The first PD release that validates the value at start-up. Older releases crash when they use an invalid value. */
  readonly since?: string;
}

/**
 * The enumerated settings that PD validates. In all other enumerated settings, PD starts with any value. Sources:
 * tikv/pd, Config.Adjust and pkg/encryption/config.go; etcd, embed.Config.Validate; pingcap/log, InitLogger.
 */
const validationByKey: ReadonlyMap<string, EnumValidation> = new Map([
  ['schedule.leader-schedule-policy', { refusesEmpty: true, since: 'v6.2.0' }],
  ['pd-server.key-type', { refusesEmpty: true, since: 'v6.2.0' }],
  ['security.redact-info-log', { refusesEmpty: true }],
  ['security.encryption.data-encryption-method', {}],
  ['security.encryption.master-key.type', {}],
  ['log.level', {}],
  ['log.format', {}],
  ['initial-cluster-state', {}],
  ['auto-compaction-mode', {}],
]);

/** The log levels that go.uber.org/zap accepts up to v1.27.0, in upper or lower case. `warning` is not among them. */
export const zapLogLevels: readonly string[] = ['debug', 'info', 'warn', 'error', 'dpanic', 'panic', 'fatal'];

/**
 * Returns how PD reacts to `word` as the value of an enumerated setting, or undefined if PD accepts it. `allowed`
 * lists the valid values in this version.
 */
export function pdReactionToWord(
  key: string,
  word: string,
  allowed: readonly string[],
  version: string,
): 'refuses' | 'crashes' | undefined {
  const validation = validationByKey.get(key);
  if (validation === undefined || (word === '' && !validation.refusesEmpty)) return undefined;
  const validWords = key === 'log.level' ? zapLogLevels : allowed;
  const ignoresCase = key === 'log.level' || key === 'security.redact-info-log';
  if (validWords.includes(ignoresCase ? word.toLowerCase() : word)) return undefined;
  return validation.since === undefined || atLeast(version, validation.since) ? 'refuses' : 'crashes';
}
