/** Finds the secrets in TOML that does not parse. An equals sign may be missing, and a value may have slipped to later lines. */

import { inexactSpan, secretsInText } from './in-text';
import { isSecretName } from './names';
import { mergeSpans, type SecretSpan } from './span';

/** Matches a key at the start of a line or in an inline table, with whatever stands in place of its equals sign. */
const keyPattern =
  /(?:^|[{,\]])[^\S\r\n]*["'“‘]?([\w-]+(?:["']?\.["']?[\w-]+)*)(?:["'”’]?[^\S\r\n]*[=:：＝])?/gm;

/** Matches the start of a line that begins a new entry or table. A line of Base64 may end in `=`, and begins nothing. */
const entryStart = /^[ \t]*(?:[\w."'-]+[ \t]*=(?!["']$)[ \t]*[^=\s]|[\w."'-]+ +=|\[+[\w. -]+\])/gm;

/** Returns the secrets in a text with errors. The value of a secret key reaches up to the next entry or table. */
export function secretsInBrokenToml(text: string): SecretSpan[] {
  const spans = secretsInText(text);
  let end = 0;
  for (const { 0: keyText, 1: name = '', index } of text.matchAll(keyPattern)) {
    if (index < end || !isSecretName(name)) continue;
    const keyEnd = index + keyText.length;
    entryStart.lastIndex = keyEnd;
    end = entryStart.exec(text)?.index ?? text.length;
    for (const line of text.slice(keyEnd, end).matchAll(/\S.*/g)) {
      const from = keyEnd + line.index;
      spans.push(...inexactSpan(text, from, from + line[0].length));
    }
  }
  return mergeSpans(spans);
}
