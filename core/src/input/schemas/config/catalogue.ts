/** Provides the catalogue: the type, default, bounds and history of every configuration key of each component. */

import { cached } from '../../../base/collections/maps';
import { once } from '../../../base/collections/remembered';
import { atLeast, broughtBy, parseVersion } from '../../../base/facts/versions';
import { catalogueText } from './generated/config';
import {
  type ConfigDefault,
  type ConfigType,
  configTypes,
  flags,
  meaningsOf,
  type PackedDefault,
  type PackedKey,
  type PackedRare,
  type PackedTable,
  type Presence,
  presenceByRelease,
  valuesOf,
} from './packed';

export type { ConfigDefault, ConfigType, Presence };

/** The programs whose configuration is in the catalogue. TiFlash's learner also accepts TiKV's keys. */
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
  /** The values that any version accepts. `allowedWords` returns those of one version. */
  readonly enum?: readonly string[];
  /** The bounds. Each is a number, a size, a duration or a condition (`>0`, `10*cores`). */
  readonly min?: number | string;
  readonly max?: number | string;
  /** The first release that checks the bounds. Undefined if all releases do. */
  readonly boundedSince?: string;
  readonly unit?: string;
  readonly since?: string;
  readonly removed?: string;
  /** The replacement: a key of the same component, or a description of where to set the value now. */
  readonly replacedBy?: string;
  /** A description of the default, if the default depends on the machine. */
  readonly derived?: string;
  readonly meaning?: string;
  readonly presence: (version: string) => Presence;
  /** Returns the release that deprecated the key for this version, or undefined if it is not deprecated. */
  readonly deprecated: (version: string) => string | undefined;
  /** Returns the release that introduced an enum value, or undefined if the key always accepted it. */
  readonly wordSince: (word: string) => string | undefined;
  readonly fallback: (version: string) => ConfigDefault;
}

/** Returns all keys of a component, in no particular order. They are decoded at the first call. */
export function configKeys(component: ConfigComponent): ReadonlyMap<string, ConfigKey> {
  return cached(made, component, () => new Map([...lazyKeys(component)].map(([name, key]) => [name, key()])));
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
  return { meanings: meaningsOf(packed()), values: valuesOf(packed()) };
}

function packed(): PackedTable {
  table ??= JSON.parse(catalogueText) as PackedTable; // Our generator writes and tests this text.
  return table;
}

let table: PackedTable | undefined;
const made = new Map<ConfigComponent, ReadonlyMap<string, ConfigKey>>();
const indexed = new Map<ConfigComponent, ReadonlyMap<string, () => ConfigKey>>();

/** Returns a lazy loader of each key, by name and alias. A file sets few keys, so each is unpacked on first use. */
function lazyKeys(component: ConfigComponent): ReadonlyMap<string, () => ConfigKey> {
  return cached(indexed, component, () => {
    const keys = new Map<string, () => ConfigKey>();
    for (const [section, rows] of Object.entries(packed().keys[component] ?? {})) {
      const path = (name: string) => (section === '' ? name : `${section}.${name}`);
      for (const row of rows) {
        if (row[0] === '*') continue; // The learner inherits TiKV's keys through `configKey`.
        const rare = packed().rare[row[4]] ?? {};
        const key = once(() => unpacked(component, path(row[0]), row, rare));
        keys.set(path(row[0]), key);
        for (const alias of rare.a ?? []) keys.set(path(alias), key);
      }
    }
    return keys;
  });
}

function unpacked(component: ConfigComponent, path: string, row: PackedKey, rare: PackedRare): ConfigKey {
  const [, type, set, fallback] = row;
  return {
    component,
    key: path,
    type: configTypes[type] ?? 'string',
    online: (set & flags.online) !== 0,
    persisted: (set & flags.persisted) !== 0,
    hidden: (set & flags.hidden) !== 0,
    sticky: (set & flags.sticky) !== 0,
    ...(rare.e === undefined ? {} : { enum: rare.e }),
    ...(rare.m === undefined ? {} : { min: rare.m }),
    ...(rare.n === undefined ? {} : { max: rare.n }),
    ...(rare.b === undefined ? {} : { boundedSince: rare.b }),
    ...(rare.u === undefined ? {} : { unit: rare.u }),
    ...(rare.s === undefined ? {} : { since: rare.s }),
    ...(rare.r === undefined ? {} : { removed: rare.r }),
    ...(rare.i === undefined ? {} : { replacedBy: rare.i }),
    ...(rare.f === undefined ? {} : { derived: rare.f }),
    ...(rare.w === undefined ? {} : { meaning: rare.w }),
    presence: (version) => presenceAt(version, rare),
    deprecated: (version) => deprecatedAt(version, rare),
    wordSince: (word) => rare.v?.[word.toLowerCase()],
    fallback: (version) => defaultAt(version, fallback),
  };
}

/** Returns whether a version has a key. Data for its release line overrides the general first and last release. */
function presenceAt(version: string, rare: PackedRare): Presence {
  const byRelease = presenceByRelease(version, rare.s, rare.r);
  const text = rare.l?.[lineOf(version)];
  if (text === undefined) return byRelease;
  if (text === null) return byRelease === 'removed' ? 'removed' : 'not-yet';
  if (text === 'all') return 'present';
  const bound = text.slice(text.lastIndexOf(' ') + 1);
  const patch = parseVersion(version)?.patch ?? 0;
  const boundPatch = parseVersion(bound)?.patch ?? 0;
  if (text.startsWith('from ')) return patch >= boundPatch ? 'present' : 'not-yet';
  return patch > boundPatch ? 'removed' : 'present';
}

function deprecatedAt(version: string, { d: releases = [] }: PackedRare): string | undefined {
  const known = typeof releases === 'string' ? [releases] : releases;
  return broughtBy(
    version,
    known.filter((release) => release !== 'master'),
  );
}

/** Returns the values that an enum key accepts in a version, or undefined if the key is not an enum. */
export function allowedWords(key: ConfigKey, version: string): readonly string[] | undefined {
  return key.enum?.filter((word) => atLeast(version, key.wordSince(word) ?? ''));
}

function defaultAt(version: string, fallback: PackedKey[3]): ConfigDefault {
  if (!hasHistory(fallback)) return fallback;
  let value: ConfigDefault = null;
  for (const [since, then, line] of fallback.h) {
    const applies = line === undefined || line === lineOf(version);
    if (!applies || then === undefined) continue;
    if (since === null || presenceByRelease(version, String(since), undefined) === 'present') value = then;
  }
  return value;
}

function hasHistory(fallback: PackedKey[3]): fallback is { readonly h: readonly PackedDefault[] } {
  return typeof fallback === 'object' && fallback !== null && 'h' in fallback;
}

/** Returns the release line of a version, such as `v8.5` for `v8.5.7`. */
function lineOf(version: string): string {
  const parsed = parseVersion(version);
  return parsed === undefined ? '' : `v${parsed.major}.${parsed.minor}`;
}
