/** The settings of one process: its own over the shared ones, over the defaults of its version. */

import type { ConfigEntry } from '../../formats/keys';
import { type ConfigKey, configKey } from '../../schemas/config/catalogue';
import { isUnsigned, refusesRange } from '../../schemas/config/reactions';
import { isWithin } from '../bounds';
import type { ConfigMap } from '../maps';
import { amountOf, amountOfText, faultOf, isPlaceholder, resolved } from '../value';

/** What a process sees of its machine. An unknown value is NaN, so that no comparison with it holds. */
export interface Machine {
  readonly cores: number;
  readonly memoryBytes: number;
  /** It has at least this much: the requests of a Pod without a limit, else `memoryBytes`. */
  readonly leastMemoryBytes: number;
}

export interface InForce {
  /** One of the maps. It names the program, the version and the deployer. */
  readonly config: ConfigMap;
  readonly machine: Machine;
  /** The lines of the files by their full keys. Only keys that some check lists are here. */
  readonly set: ReadonlyMap<string, ConfigEntry>;
}

/**
 * Bytes, milliseconds or a plain number: the value of the file, else the default. NaN for a placeholder, for a default that the
 * server computes, and for a value that another rule reports as unreadable or out of bounds.
 */
export function numberOf({ config, set }: InForce, path: string): number {
  const key = configKey(config.component, path);
  if (key === undefined) return Number.NaN;
  const entry = set.get(path);
  const amount = entry === undefined ? defaultAmount(key, config) : amountOf(entry, key, config);
  if (amount === undefined || (amount < 0 && isUnsigned(key))) return Number.NaN;
  const isRefused = refusesRange(config.component, path, config.version) && !isWithin(amount, key, config);
  // Programs in Go take zero for "not set".
  return isRefused && (amount !== 0 || config.component === 'tikv') ? Number.NaN : amount;
}

/** The default of a key in the version. NaN where it is no constant. */
export function defaultOf({ config }: InForce, path: string): number {
  const key = configKey(config.component, path);
  return (key === undefined ? undefined : defaultAmount(key, config)) ?? Number.NaN;
}

function defaultAmount(key: ConfigKey, config: ConfigMap): number | undefined {
  const fallback = key.fallback(config.version);
  if (typeof fallback === 'number') return fallback;
  return typeof fallback === 'string' ? amountOfText(fallback, key, config) : undefined;
}

/** A word or a path: the value of the file, else the default. Nothing where it cannot be read. */
export function wordOf({ config, set }: InForce, path: string): string | undefined {
  const key = configKey(config.component, path);
  const entry = set.get(path);
  if (entry === undefined) return key?.fallback(config.version)?.toString();
  if (entry.value?.kind !== 'scalar' || isPlaceholder(entry.value)) return undefined;
  if (key !== undefined && faultOf(entry, key, config) !== undefined) return undefined;
  const found = resolved(entry.value, config);
  return found.type === 'boolean' ? String(found.value) : entry.value.text;
}

/** A switch. Nothing where it cannot be read or has no default. */
export function flagOf(values: InForce, path: string): boolean | undefined {
  const word = wordOf(values, path);
  return word === 'true' ? true : word === 'false' ? false : undefined;
}

/** The keys of the files that match, in the order of `keys`. A key that ends with a dot stands for its whole section. */
export function statedKeys({ set }: InForce, keys: readonly string[]): string[] {
  return keys.flatMap((key) => {
    if (key.endsWith('.')) return [...set.keys()].filter((stated) => stated.startsWith(key));
    return set.has(key) ? [key] : [];
  });
}
