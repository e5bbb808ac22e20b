/** How PD validates an enumerated setting. PD starts with any value in the settings that it does not validate. */
import { atLeast } from '../../base/facts/versions';

interface Checked {
  /** True if PD also rejects an empty text, instead of using the default. */
  readonly refusesEmpty?: true;
  /** The first release that validates the value at start-up. Earlier releases crash when they use the value. */
  readonly since?: string;
}

/**
 * The enumerated settings that PD validates. Sources: tikv/pd, Config.Adjust and pkg/encryption/config.go; etcd,
 * embed.Config.Validate; pingcap/log, InitLogger.
 */
const checked: ReadonlyMap<string, Checked> = new Map([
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
export const pdLogLevels: readonly string[] = ['debug', 'info', 'warn', 'error', 'dpanic', 'panic', 'fatal'];

/** Returns how PD reacts to an invalid value, or undefined if PD accepts it. `allowed` are the version's valid values. */
export function pdReactionToWord(
  key: string,
  word: string,
  allowed: readonly string[],
  version: string,
): 'refuses' | 'crashes' | undefined {
  const check = checked.get(key);
  if (check === undefined || (word === '' && !check.refusesEmpty)) return undefined;
  const words = key === 'log.level' ? pdLogLevels : allowed;
  const isAnyCase = key === 'log.level' || key === 'security.redact-info-log';
  if (words.includes(isAnyCase ? word.toLowerCase() : word)) return undefined;
  return check.since === undefined || atLeast(version, check.since) ? 'refuses' : 'crashes';
}
