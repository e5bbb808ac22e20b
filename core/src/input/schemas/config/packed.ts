/** Defines the compact format in which the configuration catalogue is stored. It is parsed at the first lookup. */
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
  | string
  | number
  | boolean
  | null
  | readonly (string | number)[]
  | Readonly<Record<string, never>>;

export const flags = { online: 1, persisted: 2, hidden: 4, sticky: 8 } as const;

/** A release and the default from that release on. An optional third item restricts it to one release line. */
export type PackedDefault = readonly (string | ConfigDefault)[];

export interface PackedRare {
  /** The aliases of the key's last part. */
  readonly a?: readonly string[];
  /** The first release that checks the bounds `m` (minimum) and `n` (maximum). Undefined if all releases do. */
  readonly b?: string;
  /** The releases that deprecated the key, in the form that `broughtBy` takes. */
  readonly d?: string | readonly string[];
  readonly e?: readonly string[];
  readonly f?: string;
  readonly i?: string;
  /**
   * The key's presence by release line (`v6.5`): `all`, `from vX`, `removed after vX`, or null if the line lacks the
   * key.
   */
  readonly l?: Readonly<Record<string, string | null>>;
  readonly m?: number | string;
  readonly n?: number | string;
  readonly r?: string;
  readonly s?: string;
  readonly u?: string;
  /** The values of the enum `e` that were added after the key, each with its release. */
  readonly v?: Readonly<Record<string, string>>;
  readonly w?: string;
}

/** A key: its name in its section, the index of its type, its flags, its default, and its index in `PackedTable.rare`. */
export type PackedKey = readonly [
  name: string,
  type: number,
  flags: number,
  fallback: ConfigDefault | { readonly h: readonly PackedDefault[] },
  rare: number,
];

export interface PackedTable {
  readonly rare: readonly PackedRare[];
  /** The keys by component and then by section, such as `rocksdb.defaultcf`. The top level is the empty section. */
  readonly keys: Readonly<Record<string, Readonly<Record<string, readonly PackedKey[]>>>>;
}

/** Returns the distinct meanings in the order of the table. The Chinese table uses the same order. */
export function meaningsOf({ rare }: PackedTable): string[] {
  return [...new Set(rare.flatMap(({ w }) => (w === undefined ? [] : [w])))];
}

/**
 * Returns the distinct defaults, bounds, units and replacements that are text. Most are formulas or keys, and some
 * are English.
 */
export function valuesOf({ rare }: PackedTable): string[] {
  const written = rare.flatMap(({ f, i, m, n, u }) => [f, i, m, n, u]);
  return [...new Set(written.filter((value) => typeof value === 'string'))];
}

/** The Chinese table: `meanings` in the order of `meaningsOf`, and the translations of the values that are English. */
export interface PackedChinese {
  readonly meanings: readonly string[];
  readonly values: Readonly<Record<string, string>>;
}

export type Presence = 'present' | 'not-yet' | 'removed';

/**
 * Returns a key's presence, given the first release with it and the first without it. `master` is later than all
 * releases.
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
