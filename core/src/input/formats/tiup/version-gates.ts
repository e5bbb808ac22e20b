/** What depends on a version, as TiUP decides it. `nightly` has everything. */
import { atLeast, parseVersion } from '../../../base/facts/versions';

/** Says whether a version is the release `wanted` or a later one. A pre-release comes before its release, and `latest` before all. */
function from(version: string, wanted: string): boolean {
  if (version === 'nightly' || version.includes('-nightly')) return true;
  const parsed = parseVersion(version);
  if (parsed === undefined) return false;
  return parsed.preRelease === '' ? atLeast(version, wanted) : !atLeast(wanted, version);
}

export function tiflashSupportsTls(version: string): boolean {
  return from(version, 'v4.0.5');
}

/** Before it TiCDC takes neither a configuration file nor a data directory. */
export function supportsCdcConfig(version: string): boolean {
  return from(version, 'v4.0.13') && version !== 'v5.0.0-rc';
}

export function supportsCdcClusterId(version: string): boolean {
  return from(version, 'v6.2.0');
}

export function supportsTiKVCdc(version: string): boolean {
  return from(version, 'v6.2.0');
}
