/** Versions of TiDB that the findings know of. */

/** The newest long-term-support release at the time of writing (2026-08-27); taken where no file says one. */
export const newestLts = 'v8.5.8';

/** The newest patch of each long-term-support line at the same time, the newest line first. */
export const ltsReleases: readonly string[] = [newestLts, 'v8.1.2', 'v7.5.8', 'v7.1.6', 'v6.5.12', 'v6.1.7'];

/** The first release whose settings are in the catalogue. */
export const oldestKnown = 'v5.0.0';

/** Says whether a version is a release from `oldestKnown` to `newestLts`. A tag such as `latest` is none. */
export function isKnownRelease(version: string): boolean {
  return parseVersion(version) !== undefined && atLeast(version, oldestKnown) && atLeast(newestLts, version);
}

/** The release whose parser takes SURVIVAL_PREFERENCES first (docs: releases/release-6.6.0). */
export const survivalPreferencesSince = 'v6.6.0';

export interface Version {
  readonly major: number;
  readonly minor: number;
  readonly patch: number;
  readonly preRelease: string;
}

/** Reads `v8.5.0`, `8.5.0`, `v9.0.0-beta.2`. Nothing for `latest`, `nightly` and other text. */
export function parseVersion(text: string): Version | undefined {
  const found = /^v?(\d+)\.(\d+)(?:\.(\d+))?(?:-([0-9A-Za-z.-]+))?(?:\+.*)?$/.exec(text.trim());
  if (found === null) return undefined;
  const [, major, minor, patch, preRelease] = found;
  return {
    major: Number(major),
    minor: Number(minor),
    patch: Number(patch ?? 0),
    preRelease: preRelease ?? '',
  };
}

/**
 * Whether `version` is at least `wanted`, by the numbers alone: a pre-release counts as its release, since
 * what a release brings is in its pre-releases. `nightly`, `latest` and other text are newer than everything.
 */
export function atLeast(version: string, wanted: string): boolean {
  const have = parseVersion(version);
  const want = parseVersion(wanted);
  if (have === undefined || want === undefined) return true;
  if (have.major !== want.major) return have.major > want.major;
  if (have.minor !== want.minor) return have.minor > want.minor;
  return have.patch >= want.patch;
}

/**
 * The release by which `version` has a change. `releases` are those that brought it, ascending: the last holds for all later versions,
 * one before it only for the later patches of its line.
 */
export function broughtBy(version: string, releases: readonly string[]): string | undefined {
  return releases.findLast(
    (release, index) =>
      atLeast(version, release) && (index === releases.length - 1 || isSameLine(version, release)),
  );
}

/** Whether two versions differ at most in their patch. */
export function isSameLine(a: string, b: string): boolean {
  const [one, two] = [parseVersion(a), parseVersion(b)];
  return one?.major === two?.major && one?.minor === two?.minor;
}

/** The newest patch known of a version's long-term line; nothing where the line is none. */
export function releaseOfLine(version: string): string | undefined {
  return ltsReleases.find((release) => isSameLine(release, version));
}
