/** The settings of PD whose word it checks. With another word in any other setting it starts. */
import { atLeast } from '../../base/facts/versions';

interface Checked {
  /** It refuses an empty text too, instead of taking the default. */
  readonly refusesEmpty?: true;
  /** The first release that checks it at the start. Earlier ones start, and crash when they use the value. */
  readonly since?: string;
}

/** Sources: tikv/pd, Config.Adjust and pkg/encryption/config.go; etcd, embed.Config.Validate; pingcap/log, InitLogger. */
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

/** go.uber.org/zap up to v1.27.0 reads these in any case. It does not know `warning`. */
export const pdLogLevels: readonly string[] = ['debug', 'info', 'warn', 'error', 'dpanic', 'panic', 'fatal'];

/** What PD does with a word that it cannot use; nothing where it can, or does not check. `allowed` are the words of the version. */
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
