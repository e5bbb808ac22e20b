/**
 * Provides the catalogue: the type, default, bounds and history of every configuration key of each component. It is
 * stored as a generated, packed JSON table, whose format `packed.ts` defines.
 */

import { cached } from '../../../base/collections/maps';
import { once } from '../../../base/collections/remembered';
import { atLeast, introducingRelease, parseVersion } from '../../../base/facts/versions';
import { catalogueText } from './generated/config';
import {
  type ConfigDefault,
  type ConfigType,
  configTypes,
  flags,
  meaningsOf,
  type PackedDefault,
  type PackedKey,
  type PackedKeyDetails,
  type PackedTable,
  type Presence,
  presenceByRelease,
  valuesOf,
} from './packed';

export type { ConfigDefault, ConfigType, Presence };

/**
 * The programs whose configuration is in the catalogue. `tiflash-learner` is TiFlash's proxy, which also accepts
 * TiKV's keys.
 */
export const configComponents = [
  'pd',
  'tidb',
  'tikv',
  'tiflash',
  'tiflash-learner',
  'tiproxy',
  'ticdc',
] as const;

export type ConfigComponent = (typeof configComponents)[number];

export interface ConfigKey {
  readonly component: ConfigComponent;
  readonly key: string;
  readonly type: ConfigType;
  /** True if a change takes effect without a restart. */
  readonly online: boolean;
  /** True if PD stores the value in etcd, and reads it from the file only when the cluster is created. */
  readonly persisted: boolean;
  /** True if the key is undocumented and meant for developers. */
  readonly hidden: boolean;
  /** True if the value is recorded on disk, so that it cannot be changed freely. */
  readonly sticky: boolean;
  /** The values that at least one version accepts. `allowedWords` returns those of one version. */
  readonly enum?: readonly string[];
  /** The bounds. Each is a number, a size, a duration or a condition (`>0`, `10*cores`). */
  readonly min?: number | string;
  readonly max?: number | string;
  /** The first release that checks the bounds. Undefined if all releases do. */
  readonly boundedSince?: string;
  readonly unit?: string;
  /** The first release that has the key. */
  readonly since?: string;
  /** The first release that no longer has the key. */
  readonly removed?: string;
  /** The replacement: a key of the same component, or a description of where to set the value now. */
  readonly replacedBy?: string;
  /** A description of the default, if the default depends on the machine. */
  readonly derived?: string;
  readonly meaning?: string;
  readonly presence: (version: string) => Presence;
  /** Returns the release that deprecated the key, or undefined if the key is not deprecated in `version`. */
  readonly deprecated: (version: string) => string | undefined;
  /** Returns the release that introduced an enum value, or undefined if the key always accepted it. */
  readonly wordSince: (word: string) => string | undefined;
  /** Returns the default value in a version. */
  readonly defaultIn: (version: string) => ConfigDefault;
}

/** Returns all keys of a component, in no particular order. They are decoded at the first call. */
export function configKeys(component: ConfigComponent): ReadonlyMap<string, ConfigKey> {
  return cached(
    keysCache,
    component,
    () => new Map([...lazyKeys(component)].map(([name, unpackKey]) => [name, unpackKey()])),
  );
}

/** Returns a key by its name or an alias. TiFlash's learner falls back to TiKV's keys. */
export function configKey(component: ConfigComponent, key: string): ConfigKey | undefined {
  const found = lazyKeys(component).get(key)?.();
  return found === undefined && component === 'tiflash-learner' ? configKey('tikv', key) : found;
}

/** Returns the distinct English meanings and text values of the catalogue, for translation. */
export function configSentences(): {
  readonly meanings: readonly string[];
  readonly values: readonly string[];
} {
  return { meanings: meaningsOf(packedTable()), values: valuesOf(packedTable()) };
}

function packedTable(): PackedTable {
  tableCache ??= JSON.parse(catalogueText) as PackedTable; // Our generator writes and tests this text.
  return tableCache;
}

let tableCache: PackedTable | undefined;
const keysCache = new Map<ConfigComponent, ReadonlyMap<string, ConfigKey>>();
const lazyKeysCache = new Map<ConfigComponent, ReadonlyMap<string, () => ConfigKey>>();

/**
 * Maps each name and alias of a key to a function that unpacks the key. A file sets few keys, so each key is unpacked
 * on first use.
 */
function lazyKeys(component: ConfigComponent): ReadonlyMap<string, () => ConfigKey> {
  return cached(lazyKeysCache, component, () => {
    const keys = new Map<string, () => ConfigKey>();
    for (const [section, rows] of Object.entries(packedTable().keys[component] ?? {})) {
      const path = (name: string) => (section === '' ? name : `${section}.${name}`);
      for (const row of rows) {
        const [keyName, , , , detailsIndex] = row;
        if (keyName === '*') continue; // The learner inherits TiKV's keys through `configKey`.
        // `rare` holds the optional properties of the keys, such as their bounds and aliases.
        const details = packedTable().rare[detailsIndex] ?? {};
        const unpackKey = once(() => unpacked(component, path(keyName), row, details));
        keys.set(path(keyName), unpackKey);
        const { a: aliases = [] } = details;
        for (const alias of aliases) keys.set(path(alias), unpackKey);
      }
    }
    return keys;
  });
}

/** Converts a packed row to a key. `details` holds the optional properties under one-letter names. */
function unpacked(
  component: ConfigComponent,
  path: string,
  row: PackedKey,
  details: PackedKeyDetails,
): ConfigKey {
  const [, typeIndex, flagBits, fallback] = row;
  return {
    component,
    key: path,
    type: configTypes[typeIndex] ?? 'string',
    online: (flagBits & flags.online) !== 0,
    persisted: (flagBits & flags.persisted) !== 0,
    hidden: (flagBits & flags.hidden) !== 0,
    sticky: (flagBits & flags.sticky) !== 0,
    ...(details.e === undefined ? {} : { enum: details.e }),
    ...(details.m === undefined ? {} : { min: details.m }),
    ...(details.n === undefined ? {} : { max: details.n }),
    ...(details.b === undefined ? {} : { boundedSince: details.b }),
    ...(details.u === undefined ? {} : { unit: details.u }),
    ...(details.s === undefined ? {} : { since: details.s }),
    ...(details.r === undefined ? {} : { removed: details.r }),
    ...(details.i === undefined ? {} : { replacedBy: details.i }),
    ...(details.f === undefined ? {} : { derived: details.f }),
    ...(details.w === undefined ? {} : { meaning: details.w }),
    presence: (version) => presenceAt(version, details),
    deprecated: (version) => deprecatedAt(version, details),
    wordSince: (word) => details.v?.[word.toLowerCase()],
    defaultIn: (version) => defaultAt(version, fallback),
  };
}

/** Returns whether a version has a key. Normally the releases that added and removed the key decide. */
function presenceAt(version: string, details: PackedKeyDetails): Presence {
  const { s: since, r: removed, l: presenceByLine } = details;
  const byRelease = presenceByRelease(version, since, removed);
  // A release line such as `v8.5` can have an exception: `all`, `from vX`, `removed after vX`, or null if the whole
  // line lacks the key.
  const lineEntry = presenceByLine?.[releaseLineOf(version)];
  if (lineEntry === undefined) return byRelease;
  if (lineEntry === null) return byRelease === 'removed' ? 'removed' : 'not-yet';
  if (lineEntry === 'all') return 'present';
  const boundaryRelease = lineEntry.slice(lineEntry.lastIndexOf(' ') + 1);
  const patch = parseVersion(version)?.patch ?? 0;
  const boundaryPatch = parseVersion(boundaryRelease)?.patch ?? 0;
  if (lineEntry.startsWith('from ')) return patch >= boundaryPatch ? 'present' : 'not-yet';
  return patch > boundaryPatch ? 'removed' : 'present';
}

function deprecatedAt(version: string, { d: releases = [] }: PackedKeyDetails): string | undefined {
  const releaseList = typeof releases === 'string' ? [releases] : releases;
  // A deprecation on the branch `master` is not released yet.
  return introducingRelease(
    version,
    releaseList.filter((release) => release !== 'master'),
  );
}

/** Returns the values that an enum key accepts in a version, or undefined if the key is not an enum. */
export function allowedWords(key: ConfigKey, version: string): readonly string[] | undefined {
  return key.enum?.filter((word) => atLeast(version, key.wordSince(word) ?? ''));
}

/**
 * Returns the default in a version. If the default has changed over time, `h` lists its values, oldest first. An entry
 * that names a release line applies only to that line.
 */
function defaultAt(version: string, fallback: PackedKey[3]): ConfigDefault {
  if (!hasHistory(fallback)) return fallback;
  let value: ConfigDefault = null;
  for (const [since, defaultValue, line] of fallback.h) {
    const applies = line === undefined || line === releaseLineOf(version);
    if (!applies || defaultValue === undefined) continue;
    if (since === null || presenceByRelease(version, String(since), undefined) === 'present')
      value = defaultValue;
  }
  return value;
}

function hasHistory(fallback: PackedKey[3]): fallback is { readonly h: readonly PackedDefault[] } {
  return typeof fallback === 'object' && fallback !== null && 'h' in fallback;
}

/** Returns the release line of a version, such as `v8.5` for `v8.5.7`. */
function releaseLineOf(version: string): string {
  const parsed = parseVersion(version);
  return parsed === undefined ? '' : `v${parsed.major}.${parsed.minor}`;
}
