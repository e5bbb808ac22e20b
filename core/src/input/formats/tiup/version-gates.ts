/** Decides which features a version supports, as TiUP does. `nightly` supports all of them. */
import { atLeast, parseVersion } from '../../../base/facts/versions';

/**
 * Returns whether a version is the release `wanted` or later. A pre-release is older than its release. False for
 * `latest`.
 */
function from(version: string, wanted: string): boolean {
  if (version === 'nightly' || version.includes('-nightly')) return true;
  const parsed = parseVersion(version);
  if (parsed === undefined) return false;
  return parsed.preRelease === '' ? atLeast(version, wanted) : !atLeast(wanted, version);
}

export function tiflashSupportsTls(version: string): boolean {
  return from(version, 'v4.0.5');
}

/** Returns whether TiCDC accepts a configuration file and a data directory in this version. */
export function supportsCdcConfig(version: string): boolean {
  return from(version, 'v4.0.13') && version !== 'v5.0.0-rc';
}

export function supportsCdcClusterId(version: string): boolean {
  return from(version, 'v6.2.0');
}

export function supportsTiKVCdc(version: string): boolean {
  return from(version, 'v6.2.0');
}
