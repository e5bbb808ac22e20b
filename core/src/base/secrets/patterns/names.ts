/** Recognizes the names of keys, variables and flags whose values are secrets. */

import { editDistance } from '../../collections/nearest-words';

/**
 * The endings of secret names, without separators, each with the number of typos allowed. Typos matter because a
 * misspelt key has a finding, so its line is printed.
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

/** Matches the endings that need no separator before them, as in `PGPASSWORD`. */
const joinedEnding = /(?:password|passwd|secret|token|tokn|toekn)$/;

/** Matches the further secret names of environment variables, such as `SIGNING_KEY` and `DB_PASSWORD_ROOT`. */
const secretVariable = /_KEY$|(?:^|_)(?:PASSWORD|SECRET|TOKEN)_/;

/** Returns whether a name only locates or describes a secret, as `password_file` and `secretName` do. */
export function describesSecret(name: string): boolean {
  return /(?:name|ref|file|path|dir|type|url|limit|length|ttl)$/i.test(name);
}

const known = new Map<string, boolean>();
const knownMost = 10_000;

/** Returns whether the whole value of this key, variable or flag is a secret. The name may be dotted, and in any case. */
export function isSecretName(name: string): boolean {
  let answer = known.get(name);
  if (answer === undefined) {
    if (known.size >= knownMost) known.clear();
    answer = judge(name.slice(-64));
    known.set(name, answer);
  }
  return answer;
}

function judge(name: string): boolean {
  if (/^[A-Z\d_]+$/.test(name) && secretVariable.test(name) && !describesSecret(name)) return true;
  const words = (name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) ?? []).map((word) => word.toLowerCase());
  if (joinedEnding.test(words.at(-1) ?? '')) return true;
  return [1, 2, 3].some((count) => {
    const end = words.slice(-count).join('');
    return Object.entries(endings).some(
      ([ending, slips]) =>
        Math.abs(end.length - ending.length) <= slips &&
        (end[0] === ending[0] || slips > 0) &&
        lettersMissing(ending, end) <= slips &&
        editDistance(end, ending) <= (end[0] === ending[0] ? slips : 1),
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
