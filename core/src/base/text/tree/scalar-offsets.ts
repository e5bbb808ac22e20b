/**
 * Maps offsets in the decoded text of a YAML scalar to offsets in its source, which may have quotes, escapes and
 * indentation. Findings in embedded text, such as TOML, need that to point at the right characters.
 */

import type { ScalarNode } from './node';
import { sourceOf } from './place';

/** For each offset in a scalar's decoded text, including the end: the matching offset in the source block. */
export type ScalarOffsets = readonly number[];

/** Returns the offsets for a scalar of any style, or undefined if its decoded text does not match its source. */
export function scalarOffsets(scalar: ScalarNode): ScalarOffsets | undefined {
  const source = sourceOf(scalar);
  const offsets = align(scalar.text, source, scalar.style);
  return offsets?.map((offset) => scalar.from + offset);
}

function align(text: string, source: string, style: ScalarNode['style']): number[] | undefined {
  switch (style) {
    case 'plain':
      return alignLines(text, source, 0, source.length, 0);
    case 'single':
    case 'double':
      return alignLines(text, source, 1, source.length - 1, 0, style);
    case 'literal':
    case 'folded': {
      // A whole file has no header line and no indentation.
      if (text === source) return Array.from({ length: text.length + 1 }, (_, offset) => offset);
      const bodyStart = source.search(/\n/) + 1;
      return alignLines(text, source, bodyStart, source.length, indentOf(text, source, bodyStart));
    }
  }
}

/** Returns the indentation of a block scalar: the spaces that its first line has in the source but not in the text. */
function indentOf(text: string, source: string, bodyStart: number): number {
  const firstIndentOf = (lines: string) => /^( *)[^ \r\n]/m.exec(lines)?.[1]?.length ?? 0;
  return firstIndentOf(source.slice(bodyStart)) - firstIndentOf(text);
}

/**
 * Walks the decoded text and the range `[from, to)` of the source in parallel, and returns the source offset of each
 * decoded character. `indent` is the indentation of a block scalar, and 0 for other styles. A line break in the
 * source, with the next line's indentation, matches a line break or a space in the decoded text.
 */
function alignLines(
  text: string,
  source: string,
  from: number,
  to: number,
  indent: number,
  quotes?: 'single' | 'double',
): number[] | undefined {
  const offsets: number[] = [];
  let sourceIndex = skipSpaces(source, from, to, indent);
  let textIndex = 0;
  while (textIndex < text.length) {
    if (sourceIndex >= to) {
      // A block scalar at the end of the file decodes with a final line break, even if the file has none.
      if (quotes !== undefined || text.slice(textIndex) !== '\n') return undefined;
      offsets.push(to);
      break;
    }
    const character = source.charAt(sourceIndex);
    if (character === '\n' || character === '\r') {
      // A block scalar keeps the spaces beyond its indentation. The other styles drop all leading spaces.
      const maxIndent = quotes === undefined && indent > 0 ? indent : Infinity;
      const breakRun = lineBreaks(source, sourceIndex, to, maxIndent);
      const decodedCount = decodedLengthOfBreaks(text, textIndex, breakRun.count);
      if (decodedCount === 0) return undefined;
      for (let k = 0; k < decodedCount; k++) offsets.push(sourceIndex);
      textIndex += decodedCount;
      sourceIndex = breakRun.end;
    } else if (character === '\\' && quotes === 'double') {
      const escapeSequence = escapeAt(source, sourceIndex);
      for (let k = 0; k < escapeSequence.decodedLength; k++) offsets.push(sourceIndex);
      textIndex += escapeSequence.decodedLength;
      sourceIndex =
        escapeSequence.decodedLength === 0
          ? skipSpaces(source, escapeSequence.end, to, Infinity)
          : escapeSequence.end;
    } else if (character === "'" && quotes === 'single') {
      if (text.charAt(textIndex) !== "'") return undefined;
      offsets.push(sourceIndex);
      textIndex += 1;
      sourceIndex += 2;
    } else if (text.charAt(textIndex) === character) {
      offsets.push(sourceIndex);
      textIndex += 1;
      sourceIndex += 1;
    } else if (character === ' ' || character === '\t') {
      sourceIndex += 1; // Folding drops the trailing blanks of a line.
    } else {
      return undefined;
    }
  }
  offsets.push(Math.min(sourceIndex, to));
  return offsets;
}

function skipSpaces(source: string, from: number, to: number, maxSpaces: number): number {
  let at = from;
  while (at < to && at - from < maxSpaces && source.charAt(at) === ' ') at += 1;
  return at;
}

/** Skips consecutive line breaks, each followed by up to `indent` spaces. Returns their count and the offset reached. */
function lineBreaks(source: string, from: number, to: number, indent: number) {
  let at = from;
  let count = 0;
  let end = from;
  for (;;) {
    if (source.charAt(at) === '\r') at += 1;
    if (source.charAt(at) !== '\n' || at >= to) break;
    at += 1;
    count += 1;
    end = skipSpaces(source, at, to, indent);
    at = end;
  }
  return { count, end };
}

/** Returns how many decoded characters correspond to `count` line breaks: one space, or up to `count` line breaks. */
function decodedLengthOfBreaks(text: string, textIndex: number, count: number): number {
  if (text.charAt(textIndex) === ' ') return 1;
  let decodedCount = 0;
  while (decodedCount < count && text.charAt(textIndex + decodedCount) === '\n') decodedCount += 1;
  return decodedCount;
}

/** Returns the end of an escape sequence and its decoded length. The length of an escaped line break is 0. */
function escapeAt(source: string, at: number): { readonly end: number; readonly decodedLength: number } {
  const letter = source.charAt(at + 1);
  if (letter === 'x') return { end: at + 4, decodedLength: 1 };
  if (letter === 'u') return { end: at + 6, decodedLength: 1 };
  if (letter === 'U') {
    const code = Number.parseInt(source.slice(at + 2, at + 10), 16);
    return { end: at + 10, decodedLength: code > 0xffff ? 2 : 1 };
  }
  if (letter === '\n') return { end: at + 2, decodedLength: 0 };
  if (letter === '\r') return { end: at + 3, decodedLength: 0 };
  return { end: at + 2, decodedLength: 1 };
}
