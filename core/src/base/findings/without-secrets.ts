/** Keeps secrets out of findings, so that a rule can quote a value without asking what it is. */

import type { Message } from '../messages/message';
import { secretsOf } from '../secrets/in-file';
import type { Secret } from '../secrets/in-tree';
import { secretsInText } from '../secrets/patterns/in-text';
import { isSecretName } from '../secrets/patterns/names';
import { cover } from '../secrets/patterns/span';
import type { ParsedFile, Place } from '../text/tree/node';
import { absolute, sourceOf } from '../text/tree/place';
import type { Edit, Finding, Fix } from './finding';

/**
 * Returns the finding with secrets masked in its message, its related places and the titles of its fixes. Only the
 * secrets at the finding's own places are masked. Masking the password `tidb` in all other messages would reveal it.
 */
export function withoutSecrets(finding: Finding, file: ParsedFile): Finding {
  const isBroken = file.problems.length > 0 && /^(?:yaml|json)\//.test(finding.code);
  if (!isBroken && secretsOf(file).length === 0) return finding;
  const texts = [
    ...textsAt([finding.at, ...finding.related.map(({ at }) => at)], file),
    ...(isBroken ? textsOnLine(finding.at) : []),
  ];
  if (texts.length === 0) return finding;
  const hide = (message: Message) => covered(message, texts);
  return {
    ...finding,
    message: hide(finding.message),
    related: finding.related.map((related) => ({ ...related, message: hide(related.message) })),
    // The edits of a deferred fix are a getter, which a spread would run.
    fixes: finding.fixes.map((fix) =>
      Object.defineProperties({} as Fix, {
        ...Object.getOwnPropertyDescriptors(fix),
        title: { value: hide(fix.title), enumerable: true },
      }),
    ),
  };
}

/** Returns whether the new text of these edits contains a secret, such as a moved one. `files` is keyed by path. */
export function writesSecret(edits: readonly Edit[], files: ReadonlyMap<string, ParsedFile>): boolean {
  const moved = edits.flatMap(({ at }) => {
    const file = files.get(at.block.path);
    return file === undefined ? [] : textsAt([at], file);
  });
  return edits.some(
    ({ newText }) =>
      moved.some((text) => coverIn(newText, text) !== newText) || secretsInText(newText).length > 0,
  );
}

/** Returns the secrets whose pairs overlap these places, in the spellings that a message may have. */
function textsAt(places: readonly Place[], file: ParsedFile): string[] {
  const overlaps = (one: Place, other: Place) => {
    const [a, b] = [absolute(one), absolute(other)];
    return one.block.path === other.block.path && a.from < b.to && b.from < a.to;
  };
  return secretsOf(file)
    .filter(({ scalar, pair = scalar }) => places.some((at) => overlaps(at, pair) || overlaps(at, scalar)))
    .flatMap(spellings);
}

function spellings({ scalar, spans }: Secret): string[] {
  const texts = spans.map(({ from, to }) => scalar.text.slice(from, to).trim());
  const written = texts[0] === scalar.text.trim() ? [sourceOf(scalar)] : [];
  return [
    ...written,
    ...texts.flatMap((text) => [text, JSON.stringify(text).slice(1, -1), text.replaceAll("'", "''")]),
  ];
}

function textsOnLine({ block, from, to }: Place): string[] {
  const before = block.text.slice(Math.max(0, from - 500), from).replace(/^[\s\S]*\n/, '');
  const line = before + block.text.slice(from, Math.min(to, from + 500) + 500).replace(/\n[\s\S]*/, '');
  return secretsInText(line)
    .filter((span) => span.from <= before.length)
    .map((span) => line.slice(span.from, span.to));
}

function covered({ template, args }: Message, secrets: readonly string[]): Message {
  const hide = (text: string) => {
    // With `pasword: password`, the message must still name the right key.
    if (/^[a-z_.-]+$/.test(text) && isSecretName(text) && !/secret$/.test(text)) return text;
    const part = text.replace(/^["']|["'…]$/g, '').toLowerCase();
    const isPart = part.length >= 4 && secrets.some((secret) => secret.toLowerCase().includes(part));
    return isPart ? cover(text) : secrets.reduce(coverIn, text);
  };
  const entries = Object.entries(args).map(([hole, value]) => [
    hole,
    typeof value === 'object' ? covered(value, secrets) : typeof value === 'string' ? hide(value) : value,
  ]);
  return { template, args: Object.fromEntries(entries) };
}

/** Masks a secret unless it is short and part of a longer name, like the password `secret` in `secret-access-key`. */
function coverIn(text: string, secret: string): string {
  const continuesName = (at: number) => /[\w.-]/.test(text[at] ?? '');
  return text.replaceAll(secret, (found, at: number) =>
    secret.length < 8 && (continuesName(at - 1) || continuesName(at + found.length)) ? found : cover(found),
  );
}
