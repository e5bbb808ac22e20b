import { message, parseVersion } from '#core/base';
import { type FlagValues, type Refusal, refuse } from './command';
import { words } from './messages';

/** Returns `--cluster-version` as an option of the core. Accepts `v8.5.0`, `8.5.0` and `nightly`. */
export function clusterVersion(flags: FlagValues): { readonly clusterVersion?: string } | Refusal {
  const value = flags.text('cluster-version');
  if (value === undefined) return {};
  if (value !== 'nightly' && parseVersion(value) === undefined) {
    return refuse(message(words.wrongVersion, { flag: '--cluster-version', value }));
  }
  return { clusterVersion: /^\d/.test(value) ? `v${value}` : value };
}
