/** Decodes configuration values as each program does. The programs differ in how they parse sizes and durations. */

import type { ScalarNode } from '../../base/text/tree/node';
import { type Resolved, resolveScalar } from '../../base/text/tree/scalar';
import { asScalar } from '../../base/text/tree/walk';
import { parseReadableSize } from '../../base/units/bytes';
import { parseGoDuration } from '../../base/units/duration';
import type { ConfigEntry } from '../formats/keys';
import type { ConfigComponent, ConfigKey } from '../schemas/config/catalogue';
import type { ConfigMap } from './maps';
import { faultInPd, isDecodedByPd, isPdSize } from './pd-decoding';

export type ValueFault = 'type' | 'unit';

const rust: readonly ConfigComponent[] = ['tikv', 'tiflash-learner'];

/** Returns true for TiKV and TiFlash's learner. Rust's decoder is stricter than Go's, and its units differ. */
export function isRust({ component }: { readonly component: ConfigComponent }): boolean {
  return rust.includes(component);
}

/** Returns the type and value that the deployer's decoder gives a scalar before it writes the component's file. */
export function resolved(scalar: ScalarNode, { deployer }: ConfigMap): Resolved {
  return resolveScalar(scalar, deployer === 'tiup' ? 'tiup' : 'kubernetes');
}

/** Returns the fault in a value's type or unit, ignoring its range. Returns undefined if there is none, or if unsure. */
export function faultOf(entry: ConfigEntry, key: ConfigKey, config: ConfigMap): ValueFault | undefined {
  const { value } = entry;
  if (value === undefined) return undefined;
  if (config.component === 'pd' && !isDecodedByPd(key, config)) return undefined;
  if (key.type === 'object') return faultOfTable(value, key, config);
  const isList = key.type.endsWith('[]');
  if (value.kind === 'sequence') return isList ? undefined : 'type';
  // `{PASSWORD}` is a placeholder that happens to be a map.
  if (value.kind === 'map') {
    const isFilled = value.pairs.length > 0 && value.pairs.every((pair) => asScalar(pair.value)?.text);
    return value.flow && !isFilled && key.type === 'string' ? undefined : 'type';
  }
  if (isPlaceholder(value)) return undefined;
  const found = resolved(value, config);
  if (found.type === 'null') return undefined;
  if (isList) return 'type';
  if (config.component === 'tiflash') return faultInTiFlash(found, key);
  const inPd = config.component === 'pd' ? faultInPd(found, key, config) : undefined;
  return inPd === 'none' ? undefined : (inPd ?? faultOfScalar(found, key, config));
}

/** Reports a scalar in place of a table. Some tables of PD and TiFlash also have scalar forms, and are not checked. */
function faultOfTable(
  value: NonNullable<ConfigEntry['value']>,
  { key }: ConfigKey,
  config: ConfigMap,
): ValueFault | undefined {
  if (value.kind !== 'scalar' || isPlaceholder(value) || !(isRust(config) || key === 'labels'))
    return undefined;
  return resolved(value, config).type === 'null' ? undefined : 'type';
}

/** Returns whether a value is a placeholder, such as `<the number of cores>` or `{{ .Capacity }}`. */
export function isPlaceholder(scalar: ScalarNode): boolean {
  return scalar.template === true || /^<.*>$|\$\{|\{\{/.test(scalar.text);
}

/** Reports letters in a numeric setting. TiFlash parses most values from text, so it accepts everything else. */
function faultInTiFlash(found: Resolved, { type }: ConfigKey): ValueFault | undefined {
  if (type !== 'int' && type !== 'int|float') return undefined;
  return found.type === 'string' && /[A-Za-z]/.test(found.value) ? 'type' : undefined;
}

function faultOfScalar(found: Resolved, key: ConfigKey, config: ConfigMap): ValueFault | undefined {
  switch (key.type) {
    case 'bool':
      // Some of TiDB's boolean settings also accept text and "null".
      return found.type === 'boolean' || (config.component === 'tidb' && found.type === 'string')
        ? undefined
        : 'type';
    case 'int':
      return found.type === 'integer' ? undefined : 'type';
    case 'float':
    case 'int|float':
      return found.type === 'integer' || found.type === 'float' ? undefined : 'type';
    case 'size':
      if (found.type === 'integer') return undefined;
      if (found.type !== 'string') return 'type';
      return sizeBytes(found.value, config) === undefined ? 'unit' : undefined;
    case 'duration':
      return takesMilliseconds(key) && found.type === 'integer' && found.value >= 0
        ? undefined
        : faultOfDuration(found, config);
    case 'string':
      return found.type === 'integer' || found.type === 'float' || found.type === 'boolean'
        ? 'type'
        : undefined;
    case 'enum':
    case 'enum[]':
    case 'string[]':
    case 'int[]':
    case 'object':
      return undefined;
  }
}

/**
 * Returns whether a duration also accepts plain milliseconds. Source: TiKV, src/server/lock_manager/config.rs,
 * readable_duration_or_u64.
 */
function takesMilliseconds({ component, key }: ConfigKey): boolean {
  return (
    component === 'tikv' && /^pessimistic-txn\.(?:wait-for-lock-timeout|wake-up-delay-duration)$/.test(key)
  );
}

function faultOfDuration(found: Resolved, config: ConfigMap): ValueFault | undefined {
  if (found.type === 'boolean') return 'type';
  if (found.type === 'string') {
    return found.value === '' || durationMs(found.value, config) !== undefined ? undefined : 'unit';
  }
  const isStrict = isRust(config) || config.component === 'pd';
  const isNumber = found.type === 'integer' || found.type === 'float';
  return isStrict && isNumber && (isRust(config) || found.value !== 0) ? 'unit' : undefined;
}

/** Parses a size into bytes. TiKV's units are case-sensitive, and PD's are not. */
export function sizeBytes(text: string, config: ConfigMap): number | undefined {
  if (config.component === 'pd')
    return isPdSize(text) ? parseReadableSize(text.replace(/ib?$/i, '')) : undefined;
  const isTiKVs = /^\s*[0-9.]+(?:[eE][-+]?[0-9]+)?\s*(?:B|[KMGTPE](?:i?B)?)?\s*$/.test(text);
  return isRust(config) && !isTiKVs ? undefined : parseReadableSize(text);
}

/**
 * Parses a duration into milliseconds. TiKV accepts days and needs units in descending order. The others use Go's
 * format.
 */
export function durationMs(text: string, config: ConfigMap): number | undefined {
  if (!isRust(config)) return parseGoDuration(text);
  const found =
    /^\s*(?:([0-9.]+)d)?(?:([0-9.]+)h)?(?:([0-9.]+)m)?(?:([0-9.]+)s)?(?:([0-9.]+)ms)?(?:([0-9.]+)us)?\s*$/.exec(
      text,
    );
  if (found === null || text.trim() === '') return undefined;
  const factors = [86_400_000, 3_600_000, 60_000, 1000, 1, 0.001];
  const total = factors.reduce((sum, factor, index) => sum + Number(found[index + 1] ?? 0) * factor, 0);
  return Number.isNaN(total) ? undefined : total;
}

/** Returns a value as a comparable number: bytes, milliseconds or the plain number. */
export function amountOf(entry: ConfigEntry, key: ConfigKey, config: ConfigMap): number | undefined {
  if (entry.value?.kind !== 'scalar' || isPlaceholder(entry.value)) return undefined;
  if (faultOf(entry, key, config) !== undefined) return undefined;
  const found = resolved(entry.value, config);
  if (found.type === 'integer' || found.type === 'float') return found.value;
  return found.type === 'string' ? amountOfText(found.value, key, config) : undefined;
}

/** Works like `amountOf` for a text, such as a default or a bound in the catalogue. */
export function amountOfText(text: string, key: ConfigKey, config: ConfigMap): number | undefined {
  if (key.type === 'size') return sizeBytes(text, config);
  if (key.type === 'duration') return durationMs(text, config);
  return /^-?[0-9.]+$/.test(text) ? Number(text) : undefined;
}
