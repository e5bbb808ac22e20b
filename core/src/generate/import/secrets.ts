/** An import writes no password, because its files go into repositories. */

import { withoutUrlSecrets } from '../../base/secrets/patterns/addresses';
import { isPublicValue, isSecretName } from '../../base/secrets/patterns/names';
import type { ImportedDump } from '../../input/import/inventory';

/** A string of JSON, and the string that it is the key of. */
const stringOrPair = /"([^"\\]*(?:\\.[^"\\]*)*)"(?:(\s*:\s*)"([^"\\]*(?:\\.[^"\\]*)*)")?/g;

/** The dump with `***` for the secrets in its addresses and settings. Every other byte stays. */
export function withoutPasswords(dump: ImportedDump): ImportedDump {
  const { kind, text } = dump;
  // Regions have only keys and numbers.
  if (kind === 'regions' || typeof text !== 'string') return dump;
  // The addresses of members name their nodes, so these keep only the host.
  const user = kind === 'members' || kind === 'health' ? '' : '***@';
  const masked = (value: string) => withoutUrlSecrets(value, user);
  return {
    ...dump,
    text: text.replace(stringOrPair, (_, first: string, colon?: string, value: string = '') => {
      if (colon === undefined) return `"${masked(first)}"`;
      const isSecret = kind === 'config' && isSecretSetting(first, value);
      return `"${masked(first)}"${colon}"${isSecret ? '***' : masked(value)}"`;
    }),
  };
}

/** PD's `initial-cluster-token` and the `key-id` of a master key are names. */
function isSecretSetting(key: string, value: string): boolean {
  return key !== 'initial-cluster-token' && key !== 'key-id' && isSecretName(key) && !isPublicValue(value);
}
