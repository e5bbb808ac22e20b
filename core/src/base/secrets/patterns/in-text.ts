/**
 * Finds the secrets in unparsed text: SQL, shell commands, comments, and files with a syntax error. The end of such a
 * secret is uncertain, so its span may be too long, but must never be too short.
 */

import { secretsInAddresses } from './addresses';
import { isPublicValue, isSecretName } from './names';
import { mergeSpans, type SecretSpan } from './span';

const sqlString = String.raw`'(?:\\[\s\S]|''|[^'\\])*'?|"(?:\\[\s\S]|""|[^"\\])*"?`;
const shellWord = String.raw`(?:'[^']*'|"(?:\\.|[^"\\])*"|\S)+`;

/** The first capture group of each pattern is the secret. */
const secretPatterns = [
  String.raw`\bIDENTIFIED\s+(?:WITH\s+\S+\s+)?(?:BY|AS)\s*(?:PASSWORD\s*)?(${sqlString})`,
  String.raw`\bPASSWORD\s*(?:\(\s*|FOR\s+\S+\s*=\s*)?(${sqlString})`,
  // TiDB's system variables for LDAP's password and for a bucket, even with a slip in their names.
  String.raw`(?:_root_p\w{1,7}|_storage_ur\w)[\x60"']?\s*:?=\s*(${sqlString}|\w+)`,
  String.raw`-----BEGIN [A-Z ]*PRIVATE KEY-----([\s\S]*?)(?:-----END|$)`,
  String.raw`\bBearer +(${shellWord})`,
]
  .map((source) => new RegExp(source, 'dgi'))
  .concat(
    [
      // `-p` counts only after a MySQL client's name, because to most other programs it is a port or a path.
      String.raw`\b(?:mysql\w*|mariadb|mycli|dumpling)\b(?:.|\\\n){0,512}?\s-p ?(?![-\s])(${shellWord})`,
      String.raw`\s(?:-u|--user)[ =]["']?[\w.-]+:(${shellWord})`,
    ].map((source) => new RegExp(source, 'dg')),
  );

/** Matches `name: `, `name = `, `"name": ` and `--name `. */
const assignment = /(?<![\w.-])(?:([\w.-]+)\\?["']?[ \t]*[:=：]|(--?[A-Za-z][\w.-]*)[ \t](?![ \t]*-))[ \t]*/g;

/** Matches the `name:` of an environment variable in a manifest. Its `value:` comes before or after it. */
const envVariableName = /\bname["']?:[ \t]*["']?([\w.-]+)/g;

/** Returns the secrets in a text of any kind, in their order. */
export function secretsInText(text: string): SecretSpan[] {
  const spans = secretsInAddresses(text);
  for (const pattern of secretPatterns) {
    for (const match of text.matchAll(pattern)) {
      const [from = 0, to = 0] = match.indices?.[1] ?? [];
      spans.push(...inexactSpan(text, from, to));
    }
  }
  let previousValueEnd = 0;
  for (const { 0: assignmentText, 1: key, 2: flag, index } of text.matchAll(assignment)) {
    // A query parameter of a URL ends at the next `&`, so it is left to `secretsInAddresses`.
    const isQueryParameter = /[?&]/.test(text[index - 1] ?? '') && text.includes('?');
    if (index < previousValueEnd || isQueryParameter || !isSecretName(key ?? flag ?? '')) {
      // A `value:` is still a secret if it belongs to an environment variable with a secret name.
      if (key !== 'value' || index < previousValueEnd || !isBesideSecretName(text, index)) continue;
    }
    previousValueEnd = valueEnd(text, index, index + assignmentText.length);
    spans.push(...inexactSpan(text, index + assignmentText.length, previousValueEnd));
  }
  return mergeSpans(spans);
}

/** Returns whether an environment variable with a secret name is declared within 200 characters of the offset. */
function isBesideSecretName(text: string, offset: number): boolean {
  const around = text.slice(Math.max(0, offset - 200), offset + 200);
  return [...around.matchAll(envVariableName)].some(([, name = '']) => isSecretName(name));
}

/**
 * Returns the span of a value without its quotes. Returns an empty list for a value that is never a secret, such as
 * `true`.
 */
export function inexactSpan(text: string, from: number, to: number): SecretSpan[] {
  const value = text.slice(from, to).trimEnd();
  const quoteLength = /^(["'])[\s\S]*\1$/.test(value) ? 1 : 0;
  const span = { from: from + quoteLength, to: from + value.length - quoteLength, path: [], isExact: false };
  return isPublicValue(text.slice(span.from, span.to)) ? [] : [span];
}

/**
 * Returns the offset at which a value ends. A value in triple quotes ends after its closing quotes. Any other value
 * takes the rest of its line, and the following lines that are indented deeper than its name.
 */
function valueEnd(text: string, nameOffset: number, from: number): number {
  const quotes = /^(?:"""|''')/.exec(text.slice(from, from + 3))?.[0];
  if (quotes !== undefined) {
    const closingOffset = text.indexOf(quotes, from + 3);
    return closingOffset < 0 ? text.length : closingOffset + 3;
  }
  const column = nameOffset - text.lastIndexOf('\n', nameOffset) - 1;
  const valueLinesPattern = new RegExp(String.raw`.*(?:[\r\n]+[ \t]{${column + 1}}.*)*`, 'y');
  valueLinesPattern.lastIndex = from;
  return from + (valueLinesPattern.exec(text)?.[0].length ?? 0);
}
