/**
 * Models how PD decodes values differently from the other Go programs. Sources: tikv/pd, pkg/utils/typeutil;
 * BurntSushi/toml, decode.go (v0.3.1 in every release up to v8.5.7, v1.5.0 from v26.3.0); docker/go-units v0.4.0,
 * RAMInBytes.
 */
import { atLeast } from '../../base/facts/versions';
import type { Resolved } from '../../base/text/tree/scalar';
import type { ConfigEntry } from '../formats/keys';
import { tomlHostOf } from '../formats/operator/config/config';
import { type ConfigKey, configKey, configKeys } from '../schemas/config/catalogue';
import { refusesRange } from '../schemas/config/reactions';
import type { ConfigMap } from './maps';

/** Returns whether PD receives the values with their written types. TiDB Operator converts the values of a YAML map. */
export function reachesPdAsWritten({ component, deployer, map }: ConfigMap): boolean {
  return component === 'pd' && (deployer === 'tiup' || tomlHostOf(map) !== undefined);
}

/** Returns whether PD decodes a key. It skips keys that its version lacks, and `enable-grpc-gateway` has no TOML name. */
export function isDecodedByPd(key: ConfigKey, { version }: ConfigMap): boolean {
  return key.presence(version) === 'present' && key.key !== 'enable-grpc-gateway';
}

/** Returns whether PD rejects an integer such as `5` for this float setting, and needs `5.0`. */
export function needsDecimalPoint({ type }: ConfigKey, config: ConfigMap): boolean {
  return type === 'float' && reachesPdAsWritten(config) && !atLeast(config.version, 'v26.3.0');
}

/** Returns whether a section of PD's configuration, such as `log.file`, has a value instead of keys. */
export function isPdSectionWithValue({ key, value }: ConfigEntry, config: ConfigMap): boolean {
  if (!reachesPdAsWritten(config) || value?.kind === 'map' || configKey('pd', key) !== undefined)
    return false;
  return [...configKeys('pd').values()].some(
    (known) => known.key.startsWith(`${key}.`) && known.presence(config.version) === 'present',
  );
}

/** Returns whether PD accepts a text as a size. PD allows no exponent, no exabytes and at most one space. */
export function isPdSize(text: string): boolean {
  return /^\d+(?:\.\d+)? ?[kmgtp]?i?b?$/i.test(text);
}

/** Returns why PD cannot decode a value, `none` if it can, or undefined if PD behaves like the other programs. */
export function faultInPd(
  found: Resolved,
  key: ConfigKey,
  config: ConfigMap,
): 'type' | 'unit' | 'none' | undefined {
  const isNumber = found.type === 'integer' || found.type === 'float';
  switch (key.type) {
    case 'float':
      if (found.type !== 'integer' || isRefusedRange(found.value, key)) return undefined;
      return needsDecimalPoint(key, config) ? 'type' : undefined;
    case 'size':
      // PD's decoder formats a number as text and then parses that text as a size.
      if (isNumber) return found.value >= 0 ? 'none' : 'unit';
      return undefined;
    case 'duration':
      return found.type === 'float' || (found.type === 'string' && found.value === '') ? 'unit' : undefined;
    case 'enum':
      return isNumber || (found.type === 'boolean' && !key.enum?.includes('true')) ? 'type' : undefined;
    default:
      return undefined;
  }
}

/**
 * Returns whether PD rejects a value's range. A ratio of 80 is reported for its range, not for its missing decimal
 * point.
 */
function isRefusedRange(value: number, { key, min, max }: ConfigKey): boolean {
  const isOutside = (typeof min === 'number' && value < min) || (typeof max === 'number' && value > max);
  return isOutside && refusesRange('pd', key);
}
