/**
 * Models how TiDB decodes its settings. Its decoder converts nothing: a number is no text, and a text is no switch.
 * Sources: pingcap/tidb, the structs of pkg/config/config.go and `parseDuration` in cmd/tidb-server/main.go;
 * tikv/client-go, config/client.go; BurntSushi/toml, decode.go.
 */
import { atLeast } from '../../base/facts/versions';
import type { ResolvedScalar } from '../../base/text/tree/scalar';
import { parseGoDuration } from '../../base/units/duration';
import type { ConfigKey } from '../schemas/config/catalogue';
import { zapLogLevels } from './pd-words';

/** The switches of the Go types `AtomicBool` and `nullableBool`, which also read a few words in quotes. */
const switchesWithText =
  /^(?:check-mb4-value-in-utf8|log\.(?:enable-slow-log|(?:en|dis)able-(?:timestamp|error-stack))|instance\.tidb_(?:check_mb4_value_in_utf8|enable_(?:slow_log|collect_execution_info|ddl|stats_owner))|pessimistic-txn\.pessimistic-auto-commit)$/;

/** The durations of the Go type `time.Duration`, which also take a number of nanoseconds. All others are texts. */
const durationsWithNumber =
  /^(?:opentracing\.|tikv-client\.(?:async-commit\.|max-batch-wait-time$|copr-req-timeout$))/;

/** The durations that TiDB reads as seconds if their text has no unit. It refuses a negative one. */
const durationsInSeconds =
  /^(?:lease|performance\.(?:stats|bind-info|plan-replayer-gc|index-usage-sync)-lease|tikv-client\.commit-timeout)$/;

/**
 * Returns why TiDB cannot decode a value: it has the wrong `type`, or an invalid `unit`. Returns `none` if TiDB can
 * decode it, and undefined if the general rules apply.
 */
export function faultInTidb(
  scalar: ResolvedScalar,
  { key, type }: ConfigKey,
): 'type' | 'unit' | 'none' | undefined {
  if (type === 'enum') return scalar.type === 'string' ? undefined : 'type';
  if (type === 'bool' && scalar.type === 'string')
    return switchesWithText.test(key) && ['', 'null', 'true', 'false'].includes(scalar.value)
      ? 'none'
      : 'type';
  if (type !== 'duration') return undefined;
  if (durationsWithNumber.test(key)) return scalar.type === 'float' ? 'type' : undefined;
  if (scalar.type !== 'string') return scalar.type === 'boolean' ? 'type' : 'unit';
  const ms =
    parseGoDuration(scalar.value) ??
    (durationsInSeconds.test(key) ? parseGoDuration(`${scalar.value}s`) : undefined);
  return ms === undefined || ms < 0 ? 'unit' : 'none';
}

/**
 * Returns true if TiDB refuses to start with a word for an enumerated setting. `allowed` lists the valid words. With any
 * other key it starts, and uses the default. Sources: Config.Valid; TiKVClient.Valid; pingcap/log, InitLogger.
 */
export function tidbRefusesWord(
  key: string,
  word: string,
  allowed: readonly string[],
  version: string,
): boolean {
  switch (key) {
    case 'log.level':
      return word !== '' && !zapLogLevels.includes(word.toLowerCase());
    case 'log.format':
    case 'log.file.compression':
      // The loggers of the releases before v6 were not read.
      return word !== '' && !allowed.includes(word) && atLeast(version, 'v6.0.0');
    case 'security.spilled-file-encryption-method':
      return !allowed.includes(word.toLowerCase());
    case 'tikv-client.grpc-compression-type':
    case 'isolation-read.engines':
      return !allowed.includes(word);
    default:
      return false;
  }
}
