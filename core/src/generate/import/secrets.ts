/** Removes passwords from imported dumps, because the files are committed to repositories. */

import { withoutUrlSecrets } from '../../base/secrets/patterns/addresses';
import { isPublicValue, isSecretName } from '../../base/secrets/patterns/names';
import type { ImportedDump } from '../../input/import/inventory';

/** Matches a JSON string and, if that string is a key, also its string value. */
const stringOrPair = /"([^"\\]*(?:\\.[^"\\]*)*)"(?:(\s*:\s*)"([^"\\]*(?:\\.[^"\\]*)*)")?/g;

/** Returns the dump with `***` in place of the secrets in its addresses and settings. All other bytes are unchanged. */
export function withoutPasswords(dump: ImportedDump): ImportedDump {
  const { kind, text } = dump;
  // A dump of the Regions has only keys and numbers.
  if (kind === 'regions' || typeof text !== 'string') return dump;
  // A member's address identifies its node, so the credentials are removed instead of masked.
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

/** Returns true if a setting holds a secret. PD's `initial-cluster-token` and a master key's `key-id` are only names. */
function isSecretSetting(key: string, value: string): boolean {
  return key !== 'initial-cluster-token' && key !== 'key-id' && isSecretName(key) && !isPublicValue(value);
}
