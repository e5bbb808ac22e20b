/**
 * Lists the known releases of TiDB, and parses and compares versions. A release line is the set of versions with the
 * same major and minor number, such as v8.5.x.
 */

/** The newest long-term-support release as of 2026-08-27. It is the default if no file states a version. */
export const newestLts = 'v8.5.8';

/** The newest patch of each long-term-support line as of 2026-08-27, newest line first. */
export const ltsReleases: readonly string[] = [newestLts, 'v8.1.2', 'v7.5.8', 'v7.1.6', 'v6.5.12', 'v6.1.7'];

/** The first release that Regionwise's catalogue of settings covers. */
export const oldestKnown = 'v5.0.0';

/** Returns whether a version lies between `oldestKnown` and `newestLts`. False for a tag such as `latest`. */
export function isKnownRelease(version: string): boolean {
  return parseVersion(version) !== undefined && atLeast(version, oldestKnown) && atLeast(newestLts, version);
}

/**
 * The first release that accepts the placement option SURVIVAL_PREFERENCES. Source: TiDB documentation,
 * releases/release-6.6.0.
 */
export const survivalPreferencesSince = 'v6.6.0';

export interface Version {
  readonly major: number;
  readonly minor: number;
  readonly patch: number;
  /** The text after the hyphen, such as `beta.2`. Empty for a final release. */
  readonly preRelease: string;
}

/** Parses `v8.5.0`, `8.5.0` or `v9.0.0-beta.2`. Returns undefined for `latest`, `nightly` and other text. */
export function parseVersion(text: string): Version | undefined {
  const match = /^v?(\d+)\.(\d+)(?:\.(\d+))?(?:-([0-9A-Za-z.-]+))?(?:\+.*)?$/.exec(text.trim());
  if (match === null) return undefined;
  const [, major, minor, patch, preRelease] = match;
  return {
    major: Number(major),
    minor: Number(minor),
    patch: Number(patch ?? 0),
    preRelease: preRelease ?? '',
  };
}

/**
 * Returns whether `version` is at least `minimum`. A pre-release counts as its release, because it already has that
 * release's features. Returns true if either text is not a version, such as `nightly` or `latest`.
 */
export function atLeast(version: string, minimum: string): boolean {
  const actual = parseVersion(version);
  const required = parseVersion(minimum);
  if (actual === undefined || required === undefined) return true;
  if (actual.major !== required.major) return actual.major > required.major;
  if (actual.minor !== required.minor) return actual.minor > required.minor;
  return actual.patch >= required.patch;
}

/**
 * Returns the release that brought a change to `version`, or undefined if `version` lacks the change. `releases` lists
 * any backports and then the main release, in ascending order. For example, `['v6.5.3', 'v7.1.0']` covers v6.5.3 and
 * later v6.5 patches, and every version from v7.1.0 on.
 */
export function introducingRelease(version: string, releases: readonly string[]): string | undefined {
  return releases.findLast(
    (release, index) =>
      atLeast(version, release) && (index === releases.length - 1 || isSameLine(version, release)),
  );
}

/** Returns whether two versions have the same major and minor number. */
export function isSameLine(a: string, b: string): boolean {
  const [first, second] = [parseVersion(a), parseVersion(b)];
  return first?.major === second?.major && first?.minor === second?.minor;
}

/** Returns the newest known patch of a version's line, or undefined if the line has no long-term support. */
export function releaseOfLine(version: string): string | undefined {
  return ltsReleases.find((release) => isSameLine(release, version));
}
