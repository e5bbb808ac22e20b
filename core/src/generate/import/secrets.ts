/** Removes passwords from imported dumps, because the files are committed to repositories. */

import { withoutUrlSecrets } from '../../base/secrets/patterns/addresses';
import { isPublicValue, isSecretName } from '../../base/secrets/patterns/names';
import type { ImportedDump } from '../../input/import/inventory';

/**
 * Matches a JSON string. If it is a key with a string value, the match includes that value. The groups are the
 * string, the colon and the value.
 */
const stringOrPair = /"([^"\\]*(?:\\.[^"\\]*)*)"(?:(\s*:\s*)"([^"\\]*(?:\\.[^"\\]*)*)")?/g;

/** Returns the dump with `***` in place of the secrets in its addresses and settings. All other bytes are unchanged. */
export function withoutPasswords(dump: ImportedDump): ImportedDump {
  const { kind, text } = dump;
  // A dump of the Regions has only Region keys and numbers, so it holds no secret.
  if (kind === 'regions' || typeof text !== 'string') return dump;
  // Credentials in a URL are usually masked. In a PD member's address they are removed, because the address
  // identifies the node.
  const credentialsReplacement = kind === 'members' || kind === 'health' ? '' : '***@';
  const masked = (value: string) => withoutUrlSecrets(value, credentialsReplacement);
  return {
    ...dump,
    text: text.replace(stringOrPair, (_, keyOrString: string, colon?: string, value: string = '') => {
      if (colon === undefined) return `"${masked(keyOrString)}"`;
      const isSecret = kind === 'config' && isSecretSetting(keyOrString, value);
      return `"${masked(keyOrString)}"${colon}"${isSecret ? '***' : masked(value)}"`;
    }),
  };
}

/** Returns true if a setting holds a secret. PD's `initial-cluster-token` and a master key's `key-id` are only names. */
function isSecretSetting(key: string, value: string): boolean {
  return key !== 'initial-cluster-token' && key !== 'key-id' && isSecretName(key) && !isPublicValue(value);
}
