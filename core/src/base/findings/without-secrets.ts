/** Masks the secrets in findings, so that a rule can quote any value without checking whether it is a secret. */

import type { Message } from '../messages/message';
import { secretsOf } from '../secrets/in-file';
import type { Secret } from '../secrets/in-tree';
import { secretsInText } from '../secrets/patterns/in-text';
import { isSecretName } from '../secrets/patterns/names';
import { maskText } from '../secrets/patterns/span';
import type { ParsedFile, Place } from '../text/tree/node';
import { absolute, sourceOf } from '../text/tree/place';
import type { Edit, Finding, Fix } from './finding';

/**
 * Returns the finding with secrets masked in its message, its related places and the titles of its fixes. Only the
 * secrets at the finding's own places are masked. If the password were `tidb`, masking that word in unrelated
 * messages would give it away.
 */
export function withoutSecrets(finding: Finding, file: ParsedFile): Finding {
  const isSyntaxFinding = file.problems.length > 0 && /^(?:yaml|json)\//.test(finding.code);
  if (!isSyntaxFinding && secretsOf(file).length === 0) return finding;
  const secretTexts = [
    ...secretTextsAt([finding.at, ...finding.related.map(({ at }) => at)], file),
    ...(isSyntaxFinding ? [...secretTextsOnLine(finding.at), ...environmentAt(finding.at)] : []),
  ];
  if (secretTexts.length === 0) return finding;
  const mask = (message: Message) => maskMessage(message, secretTexts);
  return {
    ...finding,
    message: mask(finding.message),
    related: finding.related.map((related) => ({ ...related, message: mask(related.message) })),
    // A fix may compute its `edits` in a slow getter. A spread would run the getter, so the descriptors are copied.
    fixes: finding.fixes.map((fix) =>
      Object.defineProperties({} as Fix, {
        ...Object.getOwnPropertyDescriptors(fix),
        title: { value: mask(fix.title), enumerable: true },
      }),
    ),
  };
}

/**
 * Returns whether the new text of these edits contains a secret. That is either a secret from the text that they
 * replace, or text that matches the pattern of a secret. `files` is keyed by path.
 */
export function writesSecret(edits: readonly Edit[], files: ReadonlyMap<string, ParsedFile>): boolean {
  const replacedSecrets = edits.flatMap(({ at }) => {
    const file = files.get(at.block.path);
    return file === undefined ? [] : secretTextsAt([at], file);
  });
  return edits.some(
    ({ newText }) =>
      replacedSecrets.some((text) => maskSecretIn(newText, text) !== newText) ||
      secretsInText(newText).length > 0,
  );
}

/** Returns the texts of the secrets whose key or value overlaps these places, in every spelling that a message may use. */
function secretTextsAt(places: readonly Place[], file: ParsedFile): string[] {
  const overlaps = (one: Place, other: Place) => {
    const [a, b] = [absolute(one), absolute(other)];
    return one.block.path === other.block.path && a.from < b.to && b.from < a.to;
  };
  return secretsOf(file)
    .filter(({ scalar, pair = scalar }) => places.some((at) => overlaps(at, pair) || overlaps(at, scalar)))
    .flatMap(spellings);
}

/** Returns the ways in which a secret may be quoted: as in the file, decoded, and escaped for either kind of quotes. */
function spellings({ scalar, spans }: Secret): string[] {
  const texts = spans.map(({ from, to }) => scalar.text.slice(from, to).trim());
  const sourceTexts = texts[0] === scalar.text.trim() ? [sourceOf(scalar)] : [];
  return [
    ...sourceTexts,
    ...texts.flatMap((text) => [text, JSON.stringify(text).slice(1, -1), text.replaceAll("'", "''")]),
  ];
}

/**
 * Returns the secrets on a place's line, except those that start after the place does. They are found by patterns in
 * the raw text, because the parsed tree is unreliable at a syntax error. At most 500 characters on each side are
 * searched.
 */
function secretTextsOnLine({ block, from, to }: Place): string[] {
  const lineBeforePlace = block.text.slice(Math.max(0, from - 500), from).replace(/^[\s\S]*\n/, '');
  const line =
    lineBeforePlace + block.text.slice(from, Math.min(to, from + 500) + 500).replace(/\n[\s\S]*/, '');
  return secretsInText(line)
    .filter((span) => span.from <= lineBeforePlace.length)
    .map((span) => line.slice(span.from, span.to));
}

/** Returns the text of a place within a container's `env`. In a broken line, no name tells which value is a secret. */
function environmentAt({ block, from, to }: Place): string[] {
  const lines = block.text.slice(Math.max(0, from - 20_000), from).split('\n');
  const rest = block.text.slice(from, Math.min(to, from + 500) + 500).replace(/\n[\s\S]*/, '');
  const line = (lines.pop() ?? '') + rest;
  // The column of a key, which may follow the dash of a list item.
  const indentOf = (text: string) => text.search(/[^ \t-]/);
  let indent = indentOf(line);
  const parents = lines.reverse().filter((above) => {
    const isParent = indentOf(above) >= 0 && indentOf(above) < indent;
    if (isParent) indent = indentOf(above);
    return isParent;
  });
  const isInside = [line, ...parents].some((text) => /(?:^|[\s{,"])env"?\s*:/.test(text));
  return isInside ? [line.trim(), block.text.slice(from, to)].filter(Boolean) : [];
}

/** Returns the message with the secrets masked in its arguments and in those of nested messages. */
function maskMessage({ template, args }: Message, secrets: readonly string[]): Message {
  const maskArgument = (text: string) => {
    // Key names stay readable even if a secret equals one. For the misspelt key in `pasword: password`, the message
    // must still suggest `password`.
    if (/^[a-z_.-]+$/.test(text) && isSecretName(text) && !/secret$/.test(text)) return text;
    // An argument may be a quoted or shortened excerpt of a secret. It is then masked as a whole.
    const excerpt = text.replace(/^["']|["'…]$/g, '').toLowerCase();
    const isExcerptOfSecret =
      excerpt.length >= 4 && secrets.some((secret) => secret.toLowerCase().includes(excerpt));
    return isExcerptOfSecret ? maskText(text) : secrets.reduce(maskSecretIn, text);
  };
  const entries = Object.entries(args).map(([name, value]) => [
    name,
    typeof value === 'object'
      ? maskMessage(value, secrets)
      : typeof value === 'string'
        ? maskArgument(value)
        : value,
  ]);
  return { template, args: Object.fromEntries(entries) };
}

/** Masks a secret unless it is short and part of a longer name, like the password `secret` in `secret-access-key`. */
function maskSecretIn(text: string, secret: string): string {
  const continuesName = (index: number) => /[\w.-]/.test(text[index] ?? '');
  return text.replaceAll(secret, (match, index: number) =>
    secret.length < 8 && (continuesName(index - 1) || continuesName(index + match.length))
      ? match
      : maskText(match),
  );
}
