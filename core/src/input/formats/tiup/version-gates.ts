/** Decides which features a cluster version supports, as TiUP does. `nightly` supports all of them. */
import { atLeast, parseVersion } from '../../../base/facts/versions';

/**
 * Returns whether `version` is `release` or later. A pre-release is older than its release. Returns false for a text
 * that is not a version, such as `latest`.
 */
function isAtOrAfter(version: string, release: string): boolean {
  if (version === 'nightly' || version.includes('-nightly')) return true;
  const parsed = parseVersion(version);
  if (parsed === undefined) return false;
  // A pre-release needs a strictly higher number than `release`. `atLeast` compares only the numbers.
  return parsed.preRelease === '' ? atLeast(version, release) : !atLeast(release, version);
}

export function tiflashSupportsTls(version: string): boolean {
  return isAtOrAfter(version, 'v4.0.5');
}

/** Returns whether TiCDC accepts a configuration file and a data directory in this version. */
export function supportsCdcConfig(version: string): boolean {
  return isAtOrAfter(version, 'v4.0.13') && version !== 'v5.0.0-rc';
}

export function supportsCdcClusterId(version: string): boolean {
  return isAtOrAfter(version, 'v6.2.0');
}

export function supportsTiKVCdc(version: string): boolean {
  return isAtOrAfter(version, 'v6.2.0');
}
