/**
 * Finds the secrets in unparsed text: SQL, shell commands, comments, and files with a syntax error. The end of such a
 * secret is uncertain, so a span may be too long, but must never be too short.
 */

import { secretsInAddresses } from './addresses';
import { isPublicValue, isSecretName } from './names';
import { joined, type Span } from './span';

const sqlString = String.raw`'(?:\\[\s\S]|''|[^'\\])*'?|"(?:\\[\s\S]|""|[^"\\])*"?`;
const shellWord = String.raw`(?:'[^']*'|"(?:\\.|[^"\\])*"|\S)+`;

/** The first capture group of each pattern is the secret. */
const patterns = [
  String.raw`\bIDENTIFIED\s+(?:WITH\s+\S+\s+)?(?:BY|AS)\s*(?:PASSWORD\s*)?(${sqlString})`,
  String.raw`\bPASSWORD\s*(?:\(\s*|FOR\s+\S+\s*=\s*)?(${sqlString})`,
  String.raw`-----BEGIN [A-Z ]*PRIVATE KEY-----([\s\S]*?)(?:-----END|$)`,
  String.raw`\bBearer +(${shellWord})`,
]
  .map((source) => new RegExp(source, 'dgi'))
  .concat(
    [
      // To most other programs, `-p` is a port or a path.
      String.raw`\b(?:mysql\w*|mariadb|mycli|dumpling)\b(?:.|\\\n){0,512}?\s-p ?(?![-\s])(${shellWord})`,
      String.raw`\s(?:-u|--user)[ =]["']?[\w.-]+:(${shellWord})`,
    ].map((source) => new RegExp(source, 'dg')),
  );

/** Matches `name: `, `name = `, `"name": ` and `--name `. */
const assignment = /(?<![\w.-])(?:([\w.-]+)\\?["']?[ \t]*[:=：]|(--?[A-Za-z][\w.-]*)[ \t](?![ \t]*-))[ \t]*/g;

/** Matches the `name` of an environment variable, whose `value` comes before or after it. */
const variable = /\bname["']?:[ \t]*["']?([\w.-]+)/g;

/** Returns the secrets in a text of any kind, in their order. */
export function secretsInText(text: string): Span[] {
  const spans = secretsInAddresses(text);
  for (const pattern of patterns) {
    for (const match of text.matchAll(pattern)) {
      const [from = 0, to = 0] = match.indices?.[1] ?? [];
      spans.push(...guessed(text, from, to));
    }
  }
  let end = 0;
  for (const { 0: found, 1: key, 2: flag, index } of text.matchAll(assignment)) {
    // A parameter of an address ends at the next `&`.
    const isParameter = /[?&]/.test(text[index - 1] ?? '') && text.includes('?');
    if (index < end || isParameter || !isSecretName(key ?? flag ?? '')) {
      if (key !== 'value' || index < end || !isBesideSecretName(text, index)) continue;
    }
    end = valueEnd(text, index, index + found.length);
    spans.push(...guessed(text, index + found.length, end));
  }
  return joined(spans);
}

function isBesideSecretName(text: string, at: number): boolean {
  const around = text.slice(Math.max(0, at - 200), at + 200);
  return [...around.matchAll(variable)].some(([, name = '']) => isSecretName(name));
}

/** Returns the span of a value without its quotes, or an empty list if the value is public. */
function guessed(text: string, from: number, to: number): Span[] {
  const value = text.slice(from, to).trimEnd();
  const quotes = /^(["'])[\s\S]*\1$/.test(value) ? 1 : 0;
  const span = { from: from + quotes, to: from + value.length - quotes, path: [], isExact: false };
  return isPublicValue(text.slice(span.from, span.to)) ? [] : [span];
}

/** Returns the end of a value: its closing triple quotes, or else its last line that is indented deeper than its name. */
function valueEnd(text: string, nameAt: number, from: number): number {
  const quotes = /^(?:"""|''')/.exec(text.slice(from, from + 3))?.[0];
  if (quotes !== undefined) {
    const closed = text.indexOf(quotes, from + 3);
    return closed < 0 ? text.length : closed + 3;
  }
  const column = nameAt - text.lastIndexOf('\n', nameAt) - 1;
  const lines = new RegExp(String.raw`.*(?:[\r\n]+[ \t]{${column + 1}}.*)*`, 'y');
  lines.lastIndex = from;
  return from + (lines.exec(text)?.[0].length ?? 0);
}

/** Returns the secrets in the comments of YAML or TOML, such as an old password that was commented out. */
export function secretsInComments(text: string): Span[] {
  return [...text.matchAll(/(?<!\S)#.*/g)].flatMap(({ 0: comment, index }) =>
    secretsInText(comment).map((span) => ({ ...span, from: index + span.from, to: index + span.to })),
  );
}
