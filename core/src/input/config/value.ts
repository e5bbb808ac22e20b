/**
 * Decodes configuration values as each program does. The programs differ in how they parse sizes and durations. A
 * `ConfigKey` is the definition of a key in the catalogue of known keys, and a `ConfigEntry` is a setting in a file.
 */

import type { ScalarNode } from '../../base/text/tree/node';
import { type ResolvedScalar, resolveScalar } from '../../base/text/tree/scalar';
import { asScalar } from '../../base/text/tree/walk';
import { isBlank, isTemplate } from '../../base/text/yaml/templates';
import { parseReadableSize } from '../../base/units/bytes';
import { parseGoDuration } from '../../base/units/duration';
import type { ConfigEntry } from '../formats/keys';
import type { ConfigComponent, ConfigKey } from '../schemas/config/catalogue';
import type { ConfigMap } from './maps';
import { faultInPd, isDecodedByPd, isPdSize } from './pd-decoding';
import { faultInTidb } from './tidb-decoding';

/** Why a value cannot be decoded: it has the wrong type, or it is a size or a duration with an invalid unit. */
export type ValueFault = 'type' | 'unit';

type OfComponent = Pick<ConfigMap, 'component'>;

const rustComponents: readonly ConfigComponent[] = ['tikv', 'tiflash-learner'];

/**
 * Returns true for TiKV and for TiFlash's learner, an embedded TiKV. Their decoder is stricter than Go's, and has
 * other units.
 */
export function isRust({ component }: { readonly component: ConfigComponent }): boolean {
  return rustComponents.includes(component);
}

/**
 * Returns a scalar's type and value as the deployer (TiUP or TiDB Operator) reads them, before it writes the
 * component's configuration file.
 */
export function decodeConfigScalar(scalar: ScalarNode, { deployer }: ConfigMap): ResolvedScalar {
  return resolveScalar(scalar, deployer === 'tiup' ? 'tiup' : 'kubernetes');
}

const ownRules: Partial<Record<ConfigComponent, typeof faultInPd>> = { pd: faultInPd, tidb: faultInTidb };

/** Returns the fault in a value's type or unit, ignoring its range. Returns undefined if there is none, or if unsure. */
export function faultOf(entry: ConfigEntry, key: ConfigKey, config: ConfigMap): ValueFault | undefined {
  const { value } = entry;
  if (value === undefined) return undefined;
  if (config.component === 'pd' && !isDecodedByPd(key, config)) return undefined;
  if (config.component === 'tidb' && key.presence(config.version) === 'not-yet') return undefined;
  if (key.type === 'object') return faultOfTable(value, key, config);
  const isList = key.type.endsWith('[]');
  if (value.kind === 'sequence') return isList ? undefined : 'type';
  // YAML parses a placeholder such as `{PASSWORD}` as a map without values, so such a map is accepted for a string.
  if (value.kind === 'map') {
    const isMapWithValues = value.pairs.length > 0 && value.pairs.every((pair) => asScalar(pair.value)?.text);
    return value.flow && !isMapWithValues && key.type === 'string' ? undefined : 'type';
  }
  if (isPlaceholder(value)) return undefined;
  const decoded = decodeConfigScalar(value, config);
  if (decoded.type === 'null') return undefined;
  if (isList) return 'type';
  if (config.component === 'tiflash') return faultInTiFlash(decoded, key);
  // PD and TiDB have their own rules for some values. `none` means that they accept the value, and undefined that they
  // do not apply.
  const ownFault = ownRules[config.component]?.(decoded, key, config);
  return ownFault === 'none' ? undefined : (ownFault ?? faultOfScalar(decoded, key, config));
}

/**
 * Reports a scalar where a table is expected. Only the Rust programs and `labels` are checked, because some tables of
 * PD and TiFlash also have scalar forms.
 */
function faultOfTable(
  value: NonNullable<ConfigEntry['value']>,
  { key }: ConfigKey,
  config: ConfigMap,
): ValueFault | undefined {
  // TiDB's decoder skips a text in the place of a map.
  if (config.component === 'tidb') return undefined;
  if (value.kind !== 'scalar' || isPlaceholder(value) || !(isRust(config) || key === 'labels'))
    return undefined;
  return decodeConfigScalar(value, config).type === 'null' ? undefined : 'type';
}

/** Returns whether a value is a placeholder, such as `<the number of cores>` or `{{ .Capacity }}`. */
export function isPlaceholder(scalar: ScalarNode): boolean {
  return scalar.template === true || isTemplate(scalar.text) || isBlank(scalar.text);
}

/** Reports letters in a numeric setting. TiFlash parses most values from text, so it accepts everything else. */
function faultInTiFlash(decoded: ResolvedScalar, { type }: ConfigKey): ValueFault | undefined {
  if (type !== 'int' && type !== 'int|float') return undefined;
  return decoded.type === 'string' && /[A-Za-z]/.test(decoded.value) ? 'type' : undefined;
}

function faultOfScalar(decoded: ResolvedScalar, key: ConfigKey, config: ConfigMap): ValueFault | undefined {
  switch (key.type) {
    case 'bool':
      return decoded.type === 'boolean' ? undefined : 'type';
    case 'int':
      return decoded.type === 'integer' ? undefined : 'type';
    case 'float':
    case 'int|float':
      return decoded.type === 'integer' || decoded.type === 'float' ? undefined : 'type';
    case 'size':
      if (decoded.type === 'integer') return undefined;
      if (decoded.type !== 'string') return 'type';
      return sizeBytes(decoded.value, config) === undefined ? 'unit' : undefined;
    case 'duration':
      return takesMilliseconds(key) && decoded.type === 'integer' && decoded.value >= 0
        ? undefined
        : faultOfDuration(decoded, config);
    case 'string':
      return decoded.type === 'integer' || decoded.type === 'float' || decoded.type === 'boolean'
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

function faultOfDuration(decoded: ResolvedScalar, config: ConfigMap): ValueFault | undefined {
  if (decoded.type === 'boolean') return 'type';
  if (decoded.type === 'string') {
    return decoded.value === '' || durationMs(decoded.value, config) !== undefined ? undefined : 'unit';
  }
  // The Rust programs reject every number without a unit. PD rejects every such number but 0.
  const needsUnit = isRust(config) || config.component === 'pd';
  const isNumber = decoded.type === 'integer' || decoded.type === 'float';
  return needsUnit && isNumber && (isRust(config) || decoded.value !== 0) ? 'unit' : undefined;
}

/** Parses a size into bytes. TiKV's units are case-sensitive, and PD's are not. */
export function sizeBytes(text: string, config: OfComponent): number | undefined {
  if (config.component === 'pd')
    return isPdSize(text) ? parseReadableSize(text.replace(/ib?$/i, '')) : undefined;
  const hasTiKVSyntax = /^\s*[0-9.]+(?:[eE][-+]?[0-9]+)?\s*(?:B|[KMGTPE](?:i?B)?)?\s*$/.test(text);
  return isRust(config) && !hasTiKVSyntax ? undefined : parseReadableSize(text);
}

/**
 * Parses a duration into milliseconds. TiKV accepts days and needs units in descending order. The other programs use
 * Go's format.
 */
export function durationMs(text: string, config: OfComponent): number | undefined {
  if (!isRust(config)) return parseGoDuration(text);
  const match =
    /^\s*(?:([0-9.]+)d)?(?:([0-9.]+)h)?(?:([0-9.]+)m)?(?:([0-9.]+)s)?(?:([0-9.]+)ms)?(?:([0-9.]+)us)?\s*$/.exec(
      text,
    );
  if (match === null || text.trim() === '') return undefined;
  const msPerUnit = [86_400_000, 3_600_000, 60_000, 1000, 1, 0.001];
  const total = msPerUnit.reduce((sum, factor, index) => sum + Number(match[index + 1] ?? 0) * factor, 0);
  return Number.isNaN(total) ? undefined : total;
}

/** Returns a value as a comparable number: bytes, milliseconds or the plain number. */
export function amountOf(entry: ConfigEntry, key: ConfigKey, config: ConfigMap): number | undefined {
  if (entry.value?.kind !== 'scalar' || isPlaceholder(entry.value)) return undefined;
  if (faultOf(entry, key, config) !== undefined) return undefined;
  const decoded = decodeConfigScalar(entry.value, config);
  if (decoded.type === 'integer' || decoded.type === 'float') return decoded.value;
  return decoded.type === 'string' ? amountOfText(decoded.value, key, config) : undefined;
}

/** Parses a text, such as a default or a bound in the catalogue, into bytes, milliseconds or a plain number. */
export function amountOfText(text: string, key: ConfigKey, config: OfComponent): number | undefined {
  if (key.type === 'size') return sizeBytes(text, config);
  if (key.type === 'duration') return durationMs(text, config);
  return /^-?[0-9.]+$/.test(text) ? Number(text) : undefined;
}
