/** Recognizes the names of keys, variables and flags whose values are secrets. */

import { editDistance } from '../../collections/nearest-words';

/**
 * The endings of secret names, without separators, each with the number of typos allowed. Typos matter because the
 * finding about a misspelt key prints its line, including the value.
 */
const endings: Readonly<Record<string, number>> = {
  password: 2,
  passwd: 1,
  passphrase: 1,
  pass: 0,
  pwd: 0,
  secret: 1,
  secretaccess: 1,
  secretkey: 1,
  accesskey: 2,
  accesskeyid: 2,
  keyid: 0,
  privatekey: 1,
  apikey: 0,
  accountkey: 1,
  storagekey: 0,
  routingkey: 0,
  servicekey: 0,
  sslkeybytes: 0,
  keydata: 0,
  authorization: 1,
  credentials: 1,
  credentialsjson: 1,
  sessiontoken: 1,
  bearertoken: 1,
};

/** Matches the endings that also count inside a longer word, as in `PGPASSWORD`. Two are misspellings of `token`. */
const inWordEnding = /(?:password|passwd|secret|token|tokn|toekn)$/;

/** Matches the names that are secret only for environment variables, such as `SIGNING_KEY` and `DB_PASSWORD_ROOT`. */
const secretVariable = /_KEY$|(?:^|_)(?:PASSWORD|SECRET|TOKEN)_/;

/** Returns whether a name only locates or describes a secret, as `password_file` and `secretName` do. */
export function describesSecret(name: string): boolean {
  return /(?:name|ref|file|path|dir|type|url|limit|length|ttl)$/i.test(name);
}

const secretNameCache = new Map<string, boolean>();
const maxCachedNames = 10_000;

/** Returns whether the whole value of this key, variable or flag is a secret. The name may be dotted, and in any case. */
export function isSecretName(name: string): boolean {
  let isSecret = secretNameCache.get(name);
  if (isSecret === undefined) {
    if (secretNameCache.size >= maxCachedNames) secretNameCache.clear();
    isSecret = looksLikeSecretName(name.slice(-64));
    secretNameCache.set(name, isSecret);
  }
  return isSecret;
}

/** Splits a name into words, and returns whether its last one, two or three words are close to a secret ending. */
function looksLikeSecretName(name: string): boolean {
  if (/^[A-Z\d_]+$/.test(name) && secretVariable.test(name) && !describesSecret(name)) return true;
  const words = (name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) ?? []).map((word) => word.toLowerCase());
  if (inWordEnding.test(words.at(-1) ?? '')) return true;
  return [1, 2, 3].some((wordCount) => {
    const nameEnd = words.slice(-wordCount).join('');
    // The cheap tests come before the edit distance. If the first letter differs, at most one typo is allowed.
    return Object.entries(endings).some(
      ([ending, maxTypos]) =>
        Math.abs(nameEnd.length - ending.length) <= maxTypos &&
        (nameEnd[0] === ending[0] || maxTypos > 0) &&
        lettersMissing(ending, nameEnd) <= maxTypos &&
        editDistance(nameEnd, ending) <= (nameEnd[0] === ending[0] ? maxTypos : 1),
    );
  });
}

/** Returns how many letters of `word` do not occur in `text`. This is a cheap lower bound of the edit distance. */
function lettersMissing(word: string, text: string): number {
  let count = 0;
  for (const letter of word) if (!text.includes(letter)) count++;
  return count;
}

/** Returns whether a value is never a secret: it is empty, null, a boolean, or a reference to a variable. */
export function isPublicValue(text: string): boolean {
  return /^(?:true|false|null|~|)$/i.test(text.trim()) || /^\$[({][A-Z][A-Z\d_]*[)}]$/.test(text);
}

/** Returns true for the key `value` of a variable or a header, also if it has one typo. */
export function isValueKey(key: string): boolean {
  return Math.abs(key.length - 'value'.length) <= 1 && editDistance(key.toLowerCase(), 'value', 1) <= 1;
}
