/** Finds and masks the secrets of a whole file, for code that prints the file's lines. */

import { remembered } from '../collections/remembered';
import { parseFile } from '../text/parse';
import { parseToml } from '../text/toml/toml';
import { isToml, scalarOfFile } from '../text/toml/toml-file';
import type { ParsedFile } from '../text/tree/node';
import { absolute } from '../text/tree/place';
import { secretsInComments } from './in-comments';
import { type Secret, secretsIn, spansAsWritten } from './in-tree';
import { secretsInBrokenToml } from './patterns/in-broken-toml';
import { secretsInText } from './patterns/in-text';
import { maskText, replaceSpans, type SecretSpan } from './patterns/span';

/** Returns the secrets in the values of all documents of a file. */
export const secretsOf = remembered(({ documents }: ParsedFile): readonly Secret[] =>
  documents.flatMap(({ root }) => secretsIn(root)),
);

/** Returns the text of a file with `•` for each character of its secrets. Every position in it stays the same. */
export function coveredText(path: string, text: string): string {
  const parsed = parseFile(path, text);
  const spans = [
    ...secretsOf(parsed).flatMap((secret) => [
      ...spansAsWritten(secret),
      ...spansOfMisparsedSecret(secret, text),
    ]),
    ...secretsOutsideTree(parsed),
    ...secretsInComments(path, text),
  ];
  return replaceSpans(text, spans, maskText);
}

/** Searches the whole text if the parser may have skipped some of it, as after a syntax error. */
function secretsOutsideTree({ path, text, problems, documents }: ParsedFile): SecretSpan[] {
  // The errors of TOML are not among the file's `problems`.
  if (isToml(path) && parseToml(scalarOfFile({ path, text })).problems.length > 0)
    return secretsInBrokenToml(text);
  return problems.length === 0 && documents.length > 0 ? [] : secretsInText(text);
}

/**
 * Returns the full span of an unquoted password if YAML parses only a part of it as the value. YAML takes the start of
 * `!a b` for a tag, and the end of `a #b` for a comment. Returns no span for any other secret.
 */
function spansOfMisparsedSecret({ scalar, pair }: Secret, text: string): SecretSpan[] {
  if (scalar.style !== 'plain' || pair?.value !== scalar) return [];
  const { from, to } = absolute(scalar);
  const tag = scalar.tag?.startsWith('!') ? scalar.tag : '';
  const comment = /^ +#\S.*/.exec(text.slice(to, to + 200))?.[0] ?? '';
  if (tag === '' && comment === '') return [];
  return [{ from: text.lastIndexOf(tag, from), to: to + comment.length, path: [], isExact: false }];
}
