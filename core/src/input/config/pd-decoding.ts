/**
 * Models how PD decodes values differently from the other Go programs. Sources: tikv/pd, pkg/utils/typeutil;
 * BurntSushi/toml, decode.go (v0.3.1 in every release up to v8.5.7, v1.5.0 from v26.3.0); docker/go-units v0.4.0,
 * RAMInBytes.
 */
import { atLeast } from '../../base/facts/versions';
import type { ResolvedScalar } from '../../base/text/tree/scalar';
import type { ConfigEntry } from '../formats/keys';
import { tomlSourceScalarOf } from '../formats/operator/config/config';
import { type ConfigKey, configKey, configKeys } from '../schemas/config/catalogue';
import { refusesRange } from '../schemas/config/reactions';
import type { ConfigMap } from './maps';

/**
 * Returns whether values keep their written types on the way to PD. They do under TiUP, and as TOML text in a manifest.
 * TiDB Operator converts the values of a YAML map.
 */
export function reachesPdAsWritten({ component, deployer, map }: ConfigMap): boolean {
  return component === 'pd' && (deployer === 'tiup' || tomlSourceScalarOf(map) !== undefined);
}

/**
 * Returns whether PD decodes a key. PD skips keys that its version lacks. It also skips `enable-grpc-gateway`, whose
 * Go field has no TOML name.
 */
export function isDecodedByPd(key: ConfigKey, { version }: ConfigMap): boolean {
  return key.presence(version) === 'present' && key.key !== 'enable-grpc-gateway';
}

/** Returns whether PD rejects an integer such as `5` for this float setting, and needs `5.0`. */
export function needsDecimalPoint({ type }: ConfigKey, config: ConfigMap): boolean {
  return type === 'float' && reachesPdAsWritten(config) && !atLeast(config.version, 'v26.3.0');
}

/** Returns whether a plain value is assigned to a whole section of PD's configuration, such as `log.file`. */
export function isPdSectionWithValue({ key, value }: ConfigEntry, config: ConfigMap): boolean {
  if (!reachesPdAsWritten(config) || value?.kind === 'map' || configKey('pd', key) !== undefined)
    return false;
  return [...configKeys('pd').values()].some(
    (catalogueKey) =>
      catalogueKey.key.startsWith(`${key}.`) && catalogueKey.presence(config.version) === 'present',
  );
}

/** Returns whether PD accepts a text as a size. PD allows no exponent, no exabytes and at most one space. */
export function isPdSize(text: string): boolean {
  return /^\d+(?:\.\d+)? ?[kmgtp]?i?b?$/i.test(text);
}

/**
 * Returns why PD cannot decode a value: it has the wrong `type`, or an invalid `unit`. Returns `none` if PD can
 * decode it. Returns undefined if PD has no special behaviour for the value, so that the general rules apply.
 */
export function faultInPd(
  scalar: ResolvedScalar,
  key: ConfigKey,
  config: ConfigMap,
): 'type' | 'unit' | 'none' | undefined {
  const isNumber = scalar.type === 'integer' || scalar.type === 'float';
  switch (key.type) {
    case 'float':
      // An out-of-range integer, such as a ratio of 80, is reported elsewhere. Do not also ask for a decimal point.
      if (scalar.type !== 'integer' || isRefusedAsOutOfRange(scalar.value, key)) return undefined;
      return needsDecimalPoint(key, config) ? 'type' : undefined;
    case 'size':
      // PD's decoder formats a number as text and parses that text as a size, so only a negative number fails.
      if (isNumber) return scalar.value >= 0 ? 'none' : 'unit';
      return undefined;
    case 'duration':
      return scalar.type === 'float' || (scalar.type === 'string' && scalar.value === '')
        ? 'unit'
        : undefined;
    case 'enum':
      return isNumber || (scalar.type === 'boolean' && !key.enum?.includes('true')) ? 'type' : undefined;
    default:
      return undefined;
  }
}

/** Returns whether a value is outside the key's bounds, and PD refuses to start because of that. */
function isRefusedAsOutOfRange(value: number, { key, min, max }: ConfigKey): boolean {
  const isOutside = (typeof min === 'number' && value < min) || (typeof max === 'number' && value > max);
  return isOutside && refusesRange('pd', key);
}
