/** Cuts a YAML document into ranges that can be parsed separately. It looks only at indentation, keys and dashes. */

import { indentOf, isEmptyLine, lineEnd } from './lexical';

/** A range of a document that is parsed on its own. */
export interface YamlSlice {
  /**
   * A `section` is a top-level key with its value. If the value is a list, the section is instead cut into a `head`,
   * which holds the key, and an `item` for each item of the list.
   */
  readonly kind: 'section' | 'head' | 'item';
  readonly from: number;
  readonly to: number;
}

/** Matches the first line of a top-level section: a plain key that is not indented. */
const sectionStart = /[A-Za-z_][\w./-]*:(?=[ \r\n]|$)/y;

/**
 * Matches a line break before an unindented word, which may start a section. One search is faster than testing each
 * line.
 */
const beforeWord = /\n[A-Za-z_]/g;

/** Matches the first line of a section if nothing but a comment follows the colon. */
const sectionStartWithoutValue = /[A-Za-z_][\w./-]*: *(?:#[^\n]*)?(?:\r?\n|$)/y;

/** Matches the first line of a list item that is a map. */
const mapItemStart = / *- +[\w.-]+:\s/y;

/**
 * Cuts a document into top-level sections. A section that holds a list is cut further, into its items. No value can
 * span a cut, because the continuation of a quote, a bracket or a block scalar must be indented deeper. Returns
 * undefined if the document does not begin with a section.
 */
export function cutDocument(text: string, from: number, to: number): readonly YamlSlice[] | undefined {
  const first = contentLine(text, from, to);
  if (first >= to || !matches(sectionStart, text, first)) return undefined;
  const sectionOffsets = [first];
  for (const { index } of text.slice(first, to).matchAll(beforeWord)) {
    if (matches(sectionStart, text, first + index + 1)) sectionOffsets.push(first + index + 1);
  }
  const cuts: YamlSlice[] = [];
  for (const [index, start] of sectionOffsets.entries())
    cutSection(text, start, sectionOffsets[index + 1] ?? to, cuts);
  return cuts;
}

/** Adds the cuts of one section: its head and items if it is a list with dashes, or else the whole section. */
function cutSection(text: string, from: number, to: number, cuts: YamlSlice[]): void {
  const { starts: items = [], end = to } = itemStarts(text, from, to) ?? {};
  const [first] = items;
  if (first === undefined) {
    cuts.push({ kind: 'section', from, to });
    return;
  }
  cuts.push({ kind: 'head', from, to: first });
  for (const [index, start] of items.entries()) {
    cuts.push({ kind: 'item', from: start, to: items[index + 1] ?? end });
  }
  if (end < to) cuts.push({ kind: 'section', from: end, to });
}

/**
 * Returns the offsets at which a section's items begin, or undefined if the section is not an evenly indented list. The
 * list ends before `to` if the next section begins with a stray space.
 */
function itemStarts(
  text: string,
  from: number,
  to: number,
): { readonly starts: readonly number[]; readonly end: number } | undefined {
  if (!matches(sectionStartWithoutValue, text, from)) return undefined;
  const starts: number[] = [];
  let dashColumn = -1;
  for (let lineOffset = lineEnd(text, from) + 1; lineOffset < to; ) {
    const end = lineEnd(text, lineOffset);
    const indent = indentOf(text, lineOffset, end);
    const firstCharacter = text[lineOffset + indent];
    const isBlankOrComment = lineOffset + indent >= end || firstCharacter === '\r' || firstCharacter === '#';
    const isNextSection =
      indent === 1 &&
      matches(sectionStartWithoutValue, text, lineOffset + 1) &&
      matches(mapItemStart, text, starts.at(-1) ?? from);
    if (isNextSection) return { starts, end: lineOffset };
    if (!isBlankOrComment && (dashColumn < 0 || indent <= dashColumn)) {
      const isItem = firstCharacter === '-' && isBlank(text.charCodeAt(lineOffset + indent + 1));
      if (!isItem || (dashColumn >= 0 && indent !== dashColumn)) return undefined;
      dashColumn = indent;
      starts.push(lineOffset);
    }
    lineOffset = end + 1;
  }
  return { starts, end: to };
}

/** The offsets at which the parts of a range start. */
export interface EntryCuts {
  /**
   * The `entries` of a map or a list are cut apart. A map with one key is cut before its `value` on the lines below. A
   * list with one `item` is cut before the further keys of that item.
   */
  readonly kind: 'entries' | 'value' | 'item';
  readonly starts: readonly number[];
}

const keyStart = /[\w"']/y;
const itemStart = /-\s/y;

/** Cuts an indented map or list by one level. Only the parser can tell whether each part is valid by itself. */
export function cutEntries(text: string, from: number, to: number): EntryCuts | undefined {
  const first = contentLine(text, from, to);
  const second = contentLine(text, lineEnd(text, first) + 1, to);
  if (second >= to) return undefined;
  const column = indentOf(text, first, to);
  const isList = matches(itemStart, text, first + column);
  if (!isList && !matches(keyStart, text, first + column)) return undefined;
  const entries = linesStarting(isList ? itemStart : keyStart, column, text, second, to);
  if (entries.length > 0) return { kind: 'entries', starts: [from, ...entries] };
  if (matches(mapItemStart, text, first)) {
    const keyColumn = column + 1 + indentOf(text, first + column + 1, to);
    const keys = linesStarting(keyStart, keyColumn, text, second, to);
    return keys.length > 0 ? { kind: 'item', starts: [from, ...keys] } : undefined;
  }
  const valueColumn = indentOf(text, second, to);
  const isValueBelow =
    matches(sectionStartWithoutValue, text, first + column) &&
    valueColumn >= column &&
    (matches(keyStart, text, second + valueColumn) || matches(itemStart, text, second + valueColumn));
  return isValueBelow ? { kind: 'value', starts: [from, second] } : undefined;
}

/** Returns the starts of the lines in a range that are indented to `column` and match `pattern` there. */
function linesStarting(pattern: RegExp, column: number, text: string, from: number, to: number): number[] {
  const starts: number[] = [];
  for (let line = from; line < to; line = lineEnd(text, line) + 1)
    if (indentOf(text, line, to) === column && matches(pattern, text, line + column)) starts.push(line);
  return starts;
}

/** Returns the start of the first line that is neither blank nor a comment. It is at least `to` if there is none. */
function contentLine(text: string, from: number, to: number): number {
  let line = from;
  while (line < to && isEmptyLine(text, line)) line = lineEnd(text, line) + 1;
  return line;
}

function matches(pattern: RegExp, text: string, at: number): boolean {
  pattern.lastIndex = at;
  return pattern.test(text);
}

/** Returns whether a character code is a space, a line break or the end of the text. */
function isBlank(code: number): boolean {
  return code === 32 || code === 10 || code === 13 || Number.isNaN(code);
}
