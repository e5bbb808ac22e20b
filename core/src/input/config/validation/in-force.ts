/** Reads the effective settings of one process. Its own values override the shared values, which override the defaults. */

import type { ConfigEntry } from '../../formats/keys';
import { type ConfigKey, configKey } from '../../schemas/config/catalogue';
import { isUnsigned, refusesRange } from '../../schemas/config/reactions';
import { isWithin } from '../bounds';
import type { ConfigMap } from '../maps';
import { amountOf, amountOfText, faultOf, isPlaceholder, resolved } from '../value';

/** The hardware that a process sees. An unknown value is NaN, so that every comparison with it is false. */
export interface Machine {
  readonly cores: number;
  readonly memoryBytes: number;
  /** A lower bound of the memory: the request of a Pod without a limit, or else `memoryBytes`. */
  readonly leastMemoryBytes: number;
}

export interface EffectiveConfig {
  /** One of the process's configuration maps. It names the program, the version and the deployer. */
  readonly config: ConfigMap;
  readonly machine: Machine;
  /** The entries of the files by their full keys. Only keys that some check reads are included. */
  readonly set: ReadonlyMap<string, ConfigEntry>;
}

/**
 * Returns a setting in bytes, in milliseconds or as a plain number: the file's value, or else the default. Returns
 * NaN for a placeholder, a computed default, and a value that another rule reports as unreadable or out of bounds.
 */
export function numberOf({ config, set }: EffectiveConfig, path: string): number {
  const key = configKey(config.component, path);
  if (key === undefined) return Number.NaN;
  const entry = set.get(path);
  const amount = entry === undefined ? defaultAmount(key, config) : amountOf(entry, key, config);
  if (amount === undefined || (amount < 0 && isUnsigned(key))) return Number.NaN;
  const isRefused = refusesRange(config.component, path, config.version) && !isWithin(amount, key, config);
  // The Go programs treat zero as "not set".
  return isRefused && (amount !== 0 || config.component === 'tikv') ? Number.NaN : amount;
}

/** Returns the default of a key in this version, or NaN if the default is not a constant. */
export function defaultOf({ config }: EffectiveConfig, path: string): number {
  const key = configKey(config.component, path);
  return (key === undefined ? undefined : defaultAmount(key, config)) ?? Number.NaN;
}

function defaultAmount(key: ConfigKey, config: ConfigMap): number | undefined {
  const fallback = key.fallback(config.version);
  if (typeof fallback === 'number') return fallback;
  return typeof fallback === 'string' ? amountOfText(fallback, key, config) : undefined;
}

/** Returns a setting as text: the file's value, or else the default. Returns undefined if the value is unreadable. */
export function wordOf({ config, set }: EffectiveConfig, path: string): string | undefined {
  const key = configKey(config.component, path);
  const entry = set.get(path);
  if (entry === undefined) return key?.fallback(config.version)?.toString();
  if (entry.value?.kind !== 'scalar' || isPlaceholder(entry.value)) return undefined;
  if (key !== undefined && faultOf(entry, key, config) !== undefined) return undefined;
  const found = resolved(entry.value, config);
  return found.type === 'boolean' ? String(found.value) : entry.value.text;
}

/** Returns a boolean setting, or undefined if it is unreadable or has no default. */
export function flagOf(values: EffectiveConfig, path: string): boolean | undefined {
  const word = wordOf(values, path);
  return word === 'true' ? true : word === 'false' ? false : undefined;
}

/** Returns those of `keys` that the files set, in the same order. A key that ends with a dot means its whole section. */
export function statedKeys({ set }: EffectiveConfig, keys: readonly string[]): string[] {
  return keys.flatMap((key) => {
    if (key.endsWith('.')) return [...set.keys()].filter((stated) => stated.startsWith(key));
    return set.has(key) ? [key] : [];
  });
}
