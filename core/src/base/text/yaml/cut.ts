import { indentOf, isEmptyLine, lineEnd } from './lexical';

/** A range of a document that is parsed on its own. */
export interface Cut {
  /** `section` is a top-level key with its value. A list is instead cut into a `head` (its key) and one `item` each. */
  readonly kind: 'section' | 'head' | 'item';
  readonly from: number;
  readonly to: number;
}

/** Matches the first line of a top-level section: a plain key that is not indented. */
const head = /[A-Za-z_][\w./-]*:(?=[ \r\n]|$)/y;

/** Matches a line break that a head may follow. One search is faster than a test of every line. */
const beforeWord = /\n[A-Za-z_]/g;

/** Matches a head that is followed by at most a comment. */
const bareHead = /[A-Za-z_][\w./-]*: *(?:#[^\n]*)?(?:\r?\n|$)/y;

/**
 * Cuts a document into top-level sections, and sections that are lists into their items. No value can span a cut,
 * because the continuation of a quote, a bracket or a block scalar must be indented deeper. Returns undefined if the
 * document does not begin with a section.
 */
export function cutDocument(text: string, from: number, to: number): readonly Cut[] | undefined {
  let first = from;
  while (first < to && isEmptyLine(text, first)) first = lineEnd(text, first) + 1;
  if (first >= to || !matches(head, text, first)) return undefined;
  const heads = [first];
  for (const { index } of text.slice(first, to).matchAll(beforeWord)) {
    if (matches(head, text, first + index + 1)) heads.push(first + index + 1);
  }
  const cuts: Cut[] = [];
  for (const [index, start] of heads.entries()) cutSection(text, start, heads[index + 1] ?? to, cuts);
  return cuts;
}

/** Adds the cuts of one section: its head and items if it is a plain list, or else the whole section. */
function cutSection(text: string, from: number, to: number, cuts: Cut[]): void {
  const items = itemStarts(text, from, to);
  const first = items?.[0];
  if (items === undefined || first === undefined) {
    cuts.push({ kind: 'section', from, to });
    return;
  }
  cuts.push({ kind: 'head', from, to: first });
  for (const [index, start] of items.entries()) {
    cuts.push({ kind: 'item', from: start, to: items[index + 1] ?? to });
  }
}

/** Returns the offsets at which a section's items begin, or undefined if the section is not an evenly indented list. */
function itemStarts(text: string, from: number, to: number): readonly number[] | undefined {
  if (!matches(bareHead, text, from)) return undefined;
  const starts: number[] = [];
  let column = -1;
  for (let at = lineEnd(text, from) + 1; at < to; ) {
    const end = lineEnd(text, at);
    const indent = indentOf(text, at, end);
    const c = text.charCodeAt(at + indent);
    const isEmpty = at + indent >= end || c === 13 || c === 35;
    if (!isEmpty && (column < 0 || indent <= column)) {
      const isItem = c === 45 && isBlank(text.charCodeAt(at + indent + 1));
      if (!isItem || (column >= 0 && indent !== column)) return undefined;
      column = indent;
      starts.push(at);
    }
    at = end + 1;
  }
  return starts;
}

function matches(pattern: RegExp, text: string, at: number): boolean {
  pattern.lastIndex = at;
  return pattern.test(text);
}

/** Returns whether a character code is a space, a line break or the end of the text. */
function isBlank(code: number): boolean {
  return code === 32 || code === 10 || code === 13 || Number.isNaN(code);
}
