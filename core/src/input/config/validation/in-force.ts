/** Reads the effective settings of one process. Its own values override the shared values, which override the defaults. */

import type { ConfigEntry } from '../../formats/keys';
import { type ConfigKey, configKey } from '../../schemas/config/catalogue';
import { isUnsigned, refusesRange, takesZeroAsUnset } from '../../schemas/config/reactions';
import { isWithinKeyBounds } from '../bounds';
import type { ConfigMap } from '../maps';
import { amountOf, amountOfText, decodeConfigScalar, faultOf, isPlaceholder } from '../value';

/** The hardware that a process sees. An unknown value is NaN, so that every comparison with it is false. */
export interface ProcessHardware {
  readonly cores: number;
  readonly memoryBytes: number;
  /** A lower bound of the memory: the request of a Pod without a limit, or else `memoryBytes`. */
  readonly leastMemoryBytes: number;
}

/** The settings and the hardware of one process. */
export interface EffectiveConfig {
  /** One of the process's configuration maps. Only its program, its version and its deployer are read here. */
  readonly config: ConfigMap;
  readonly machine: ProcessHardware;
  /** The settings that the files state, by their dotted keys. Only keys that some start-up check reads are included. */
  readonly stated: ReadonlyMap<string, ConfigEntry>;
}

/**
 * Returns a setting in bytes, in milliseconds or as a plain number: the file's value, or else the default. Returns
 * NaN for a placeholder such as `<size>`, for a default that the server computes, and for a value that another rule
 * reports as unreadable or out of bounds.
 */
export function numberOf({ config, stated: statedEntries }: EffectiveConfig, path: string): number {
  const key = configKey(config.component, path);
  if (key === undefined) return Number.NaN;
  const entry = statedEntries.get(path);
  const amount = entry === undefined ? defaultAmount(key, config) : amountOf(entry, key, config);
  if (amount === undefined || (amount < 0 && isUnsigned(key))) return Number.NaN;
  const isRefusedAsOutOfRange =
    refusesRange(config.component, path, config.version) && !isWithinKeyBounds(amount, key, config);
  return isRefusedAsOutOfRange && (amount !== 0 || !takesZeroAsUnset(key)) ? Number.NaN : amount;
}

/** Returns the default of a key in this version, or NaN if the default is not a constant. */
export function defaultOf({ config }: EffectiveConfig, path: string): number {
  const key = configKey(config.component, path);
  return (key === undefined ? undefined : defaultAmount(key, config)) ?? Number.NaN;
}

function defaultAmount(key: ConfigKey, config: ConfigMap): number | undefined {
  const defaultValue = key.defaultIn(config.version);
  if (typeof defaultValue === 'number') return defaultValue;
  return typeof defaultValue === 'string' ? amountOfText(defaultValue, key, config) : undefined;
}

/** Returns a setting as text: the file's value, or else the default. Returns undefined if the value is unreadable. */
export function settingTextOf(
  { config, stated: statedEntries }: EffectiveConfig,
  path: string,
): string | undefined {
  const key = configKey(config.component, path);
  const entry = statedEntries.get(path);
  if (entry === undefined) return key?.defaultIn(config.version)?.toString();
  if (entry.value?.kind !== 'scalar' || isPlaceholder(entry.value)) return undefined;
  if (key !== undefined && faultOf(entry, key, config) !== undefined) return undefined;
  const scalar = decodeConfigScalar(entry.value, config);
  return scalar.type === 'boolean' ? String(scalar.value) : entry.value.text;
}

/** Returns a boolean setting, or undefined if it is unreadable or has no default. */
export function flagOf(values: EffectiveConfig, path: string): boolean | undefined {
  const word = settingTextOf(values, path);
  return word === 'true' ? true : word === 'false' ? false : undefined;
}

/** Returns those of `keys` that the files set, in the same order. A key that ends with a dot means its whole section. */
export function statedKeys({ stated: statedEntries }: EffectiveConfig, keys: readonly string[]): string[] {
  return keys.flatMap((key) => {
    if (key.endsWith('.')) return [...statedEntries.keys()].filter((statedKey) => statedKey.startsWith(key));
    return statedEntries.has(key) ? [key] : [];
  });
}
