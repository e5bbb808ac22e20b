/**
 * Where PD decodes a value differently from the other programs in Go. Sources: tikv/pd, pkg/utils/typeutil; BurntSushi/toml, decode.go
 * (v0.3.1 in every release up to v8.5.7, v1.5.0 from v26.3.0); docker/go-units v0.4.0, RAMInBytes.
 */
import { atLeast } from '../../base/facts/versions';
import type { Resolved } from '../../base/text/tree/scalar';
import type { ConfigEntry } from '../formats/keys';
import { tomlHostOf } from '../formats/operator/config/config';
import { type ConfigKey, configKey, configKeys } from '../schemas/config/catalogue';
import { refusesRange } from '../schemas/config/reactions';
import type { ConfigMap } from './maps';

/** PD gets the values with the types that they are written in. TiDB Operator first reads a map of YAML into a struct of its own. */
export function reachesPdAsWritten({ component, deployer, map }: ConfigMap): boolean {
  return component === 'pd' && (deployer === 'tiup' || tomlHostOf(map) !== undefined);
}

/** PD skips the value of a key that its version lacks. The field of `enable-grpc-gateway` has no name in TOML. */
export function isDecodedByPd(key: ConfigKey, { version }: ConfigMap): boolean {
  return key.presence(version) === 'present' && key.key !== 'enable-grpc-gateway';
}

/** PD does not read `5` where it wants a float; it reads `5.0`. */
export function needsDecimalPoint({ type }: ConfigKey, config: ConfigMap): boolean {
  return type === 'float' && reachesPdAsWritten(config) && !atLeast(config.version, 'v26.3.0');
}

/** A section such as `log.file` has a value in place of its keys. */
export function isPdSectionWithValue({ key, value }: ConfigEntry, config: ConfigMap): boolean {
  if (!reachesPdAsWritten(config) || value?.kind === 'map' || configKey('pd', key) !== undefined)
    return false;
  return [...configKeys('pd').values()].some(
    (known) => known.key.startsWith(`${key}.`) && known.presence(config.version) === 'present',
  );
}

/** Whether PD reads a text as a size. It takes no exponent, no exabytes and at most one space. */
export function isPdSize(text: string): boolean {
  return /^\d+(?:\.\d+)? ?[kmgtp]?i?b?$/i.test(text);
}

/** What PD cannot decode, `none` where it can, and nothing where the rule of the other programs holds. */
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
      // The decoder prints a number and reads that text.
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

/** A decimal point would not mend a ratio of 80, so its bounds are reported instead. */
function isRefusedRange(value: number, { key, min, max }: ConfigKey): boolean {
  const isOutside = (typeof min === 'number' && value < min) || (typeof max === 'number' && value > max);
  return isOutside && refusesRange('pd', key);
}
