/**
 * Defines the compact JSON format of the catalogue of configuration keys. Its field names have one letter to keep the
 * generated table small.
 */
import { atLeast } from '../../../base/facts/versions';

export const configTypes = [
  'string',
  'int',
  'float',
  'bool',
  'size',
  'duration',
  'enum',
  'enum[]',
  'string[]',
  'int[]',
  'object',
  'int|float',
] as const;

export type ConfigType = (typeof configTypes)[number];

export type ConfigDefault =
  string | number | boolean | null | readonly (string | number)[] | Readonly<Record<string, never>>;

/**
 * The bits of a key's flags:
 * - `online`: the key can change without a restart.
 * - `persisted`: PD keeps it in etcd.
 * - `hidden`: it is undocumented.
 * - `sticky`: it is recorded on disk.
 */
export const flags = { online: 1, persisted: 2, hidden: 4, sticky: 8 } as const;

/**
 * `[release, value]`: the default value starting with that release. An optional third item restricts it to one release
 * line, such as `v8.5`.
 */
export type PackedDefault = readonly (string | ConfigDefault)[];

/** The optional details of a key. Keys with equal details share one record. */
export interface PackedKeyDetails {
  /** The aliases of the last part of the dotted key. */
  readonly a?: readonly string[];
  /** The first release that checks the minimum and the maximum. Undefined if all releases do. */
  readonly b?: string;
  /** The releases that deprecated the key, in ascending order. All but the last are backports to older release lines. */
  readonly d?: string | readonly string[];
  /** The allowed values of an enum. */
  readonly e?: readonly string[];
  /** The formula of a default that depends on the machine. */
  readonly f?: string;
  /** What to use instead of the key. */
  readonly i?: string;
  /**
   * The key's presence by release line (`v6.5`): `all`, `from vX`, `removed after vX`, or null if the line lacks the
   * key.
   */
  readonly l?: Readonly<Record<string, string | null>>;
  /** The minimum. */
  readonly m?: number | string;
  /** The maximum. */
  readonly n?: number | string;
  /** The release that removed the key. */
  readonly r?: string;
  /** The first release that has the key. */
  readonly s?: string;
  /** The unit. */
  readonly u?: string;
  /** The allowed values that were added later than the key, each with its release. */
  readonly v?: Readonly<Record<string, string>>;
  /** The description of the key, also called its meaning. */
  readonly w?: string;
}

/**
 * One configuration key:
 * - `name` is relative to the key's section.
 * - `type` is an index into `configTypes`.
 * - `fallback` is the default, or `{ h }` with the history of the defaults.
 * - `rare` is the index of the key's `PackedKeyDetails` in the table below.
 */
export type PackedKey = readonly [
  name: string,
  type: number,
  flags: number,
  fallback: ConfigDefault | { readonly h: readonly PackedDefault[] },
  rare: number,
];

export interface PackedTable {
  /** The distinct records of details. A key refers to its record by index. */
  readonly rare: readonly PackedKeyDetails[];
  /** The keys by component and then by section, such as `rocksdb.defaultcf`. The top level is the empty section. */
  readonly keys: Readonly<Record<string, Readonly<Record<string, readonly PackedKey[]>>>>;
}

/**
 * Returns the distinct descriptions of the keys, in table order. Their Chinese translations are stored in the same
 * order.
 */
export function meaningsOf({ rare }: PackedTable): string[] {
  return [...new Set(rare.flatMap(({ w }) => (w === undefined ? [] : [w])))];
}

/**
 * Returns the distinct strings among the keys' default formulas, replacements, bounds and units. Some of them are
 * English phrases that need a translation.
 */
export function valuesOf({ rare }: PackedTable): string[] {
  const values = rare.flatMap(({ f, i, m, n, u }) => [f, i, m, n, u]);
  return [...new Set(values.filter((value) => typeof value === 'string'))];
}

/** The Chinese table: `meanings` in the order of `meaningsOf`, and the translations of the values that are English. */
export interface PackedChinese {
  readonly meanings: readonly string[];
  readonly values: Readonly<Record<string, string>>;
}

export type Presence = 'present' | 'not-yet' | 'removed';

/**
 * Returns a key's presence in a version, given the release that added the key and the release that removed it. The
 * branch `master` is later than all releases.
 */
export function presenceByRelease(
  version: string,
  since: string | undefined,
  removed: string | undefined,
): Presence {
  if (removed !== undefined && removed !== 'master' && atLeast(version, removed)) return 'removed';
  if (since === undefined) return 'present';
  return since !== 'master' && atLeast(version, since) ? 'present' : 'not-yet';
}
