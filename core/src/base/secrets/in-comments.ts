/** Finds comments, and the secrets in them. Those may stand in free words, as in `# root's password is tiger`. */

import { isToml } from '../text/toml/toml-file';
import { isSql } from '../text/yaml/directives';
import { inexactSpan, secretsInText } from './patterns/in-text';
import { isSecretName } from './patterns/names';
import type { SecretSpan } from './patterns/span';

/** Matches a text in quotes, which holds no comment. A quote before a comment may close a text of several lines. */
const quoted = String.raw`(?<!\w)(?!.[,\]}]* +#)(?:"(?:\\.|[^"\\]){0,1000}"|'[^']{0,1000}')`;

/** Each pattern captures the sign that begins a comment. In YAML and JSON, a sign within a word or a URL begins none. */
const signInYaml = new RegExp(String.raw`${quoted}|((?<![\w/])#|(?<![^\s,])//)`, 'g');
const signInSqlOrToml = new RegExp(String.raw`${quoted}|(#|--\s|/\*)`, 'g');

/** Returns the offset at which the comment of a line begins, if it has one. `path` is that of its file. */
export function commentStart(path: string, line: string): number | undefined {
  for (const { 1: sign, index } of line.matchAll(isSql(path) || isToml(path) ? signInSqlOrToml : signInYaml))
    if (sign !== undefined) return index;
  return undefined;
}

/** Matches the words for a secret that no key is named after, and a user with a password, such as `root/tiger`. */
const informalName =
  /\b(?:pw|creds?|log[io]n|(?:access|api|private) key)\b|(?<![\w/])(?:root|admin)[/:]\S|密码|口令|密钥|秘钥|令牌|凭[据证]|[账帐][号户]/i;

/** Returns the text of each comment that holds or names a secret. The secret may stand anywhere in it. */
export function secretsInComments(path: string, text: string): SecretSpan[] {
  return [...text.matchAll(/.+/g)].flatMap(({ 0: line, index }) => {
    const start = commentStart(path, line);
    if (start === undefined) return [];
    const words = line.slice(start).replace(/^[\s#*/-]+/, '');
    const mayHoldSecret =
      informalName.test(words) ||
      words.match(/[\w.-]+/g)?.some(isSecretName) ||
      secretsInText(line.slice(start)).length > 0;
    const end = index + line.length;
    return mayHoldSecret ? inexactSpan(text, end - words.length, end) : [];
  });
}
