import { message, parseVersion } from '#core/base';
import { type FlagValues, refuse, type UsageRefusal } from './command';
import { cliMessages } from './messages';

/**
 * Returns the value of `--cluster-version` as an object to spread into the library's options. Accepts `v8.5.0`,
 * `8.5.0` and `nightly`.
 */
export function readClusterVersionFlag(
  flags: FlagValues,
): { readonly clusterVersion?: string } | UsageRefusal {
  const version = flags.text('cluster-version');
  if (version === undefined) return {};
  if (version !== 'nightly' && parseVersion(version) === undefined) {
    return refuse(message(cliMessages.wrongVersion, { flag: '--cluster-version', value: version }));
  }
  return { clusterVersion: /^\d/.test(version) ? `v${version}` : version };
}
