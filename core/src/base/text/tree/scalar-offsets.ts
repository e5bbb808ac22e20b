import type { ScalarNode } from './node';
import { sourceOf } from './place';

/** The offset in the block for each offset of a scalar's decoded text, including its end. */
export type ScalarOffsets = readonly number[];

/**
 * Maps each character of a scalar's decoded text to its offset in the block, so that embedded text such as TOML can
 * be underlined. Works for all styles. Returns undefined if the decoded text does not match the source.
 */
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
      const body = source.search(/\n/) + 1;
      return alignLines(text, source, body, source.length, indentOf(text, source, body));
    }
  }
}

/** Returns the indentation of a block scalar: the spaces that its first line has in the source but not in the text. */
function indentOf(text: string, source: string, body: number): number {
  const first = (of: string) => /^( *)[^ \r\n]/m.exec(of)?.[1]?.length ?? 0;
  return first(source.slice(body)) - first(text);
}

/**
 * Walks the decoded text and the source in parallel. A line break in the source, with the next line's indentation,
 * matches a line break or a space (folding) in the decoded text.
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
  let at = skipSpaces(source, from, to, indent);
  let i = 0;
  while (i < text.length) {
    if (at >= to) {
      // A block scalar at the end of the file decodes with a final line break, even if the file has none.
      if (quotes !== undefined || text.slice(i) !== '\n') return undefined;
      offsets.push(to);
      break;
    }
    const here = source.charAt(at);
    if (here === '\n' || here === '\r') {
      const run = lineBreaks(source, at, to, quotes === undefined && indent > 0 ? indent : Infinity);
      const taken = breaksTaken(text, i, run.count);
      if (taken === 0) return undefined;
      for (let k = 0; k < taken; k++) offsets.push(at);
      i += taken;
      at = run.end;
    } else if (here === '\\' && quotes === 'double') {
      const escaped = escapeAt(source, at);
      for (let k = 0; k < escaped.decodes; k++) offsets.push(at);
      i += escaped.decodes;
      at = escaped.decodes === 0 ? skipSpaces(source, escaped.end, to, Infinity) : escaped.end;
    } else if (here === "'" && quotes === 'single') {
      if (text.charAt(i) !== "'") return undefined;
      offsets.push(at);
      i += 1;
      at += 2;
    } else if (text.charAt(i) === here) {
      offsets.push(at);
      i += 1;
      at += 1;
    } else if (here === ' ' || here === '\t') {
      at += 1; // Folding drops the trailing blanks of a line.
    } else {
      return undefined;
    }
  }
  offsets.push(Math.min(at, to));
  return offsets;
}

function skipSpaces(source: string, from: number, to: number, most: number): number {
  let at = from;
  while (at < to && at - from < most && source.charAt(at) === ' ') at += 1;
  return at;
}

/** Returns the number of consecutive line breaks, and the offset of the next content. */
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
function breaksTaken(text: string, i: number, count: number): number {
  if (text.charAt(i) === ' ') return 1;
  let taken = 0;
  while (taken < count && text.charAt(i + taken) === '\n') taken += 1;
  return taken;
}

/** Returns the end of an escape sequence and its decoded length. The length of an escaped line break is 0. */
function escapeAt(source: string, at: number): { readonly end: number; readonly decodes: number } {
  const letter = source.charAt(at + 1);
  if (letter === 'x') return { end: at + 4, decodes: 1 };
  if (letter === 'u') return { end: at + 6, decodes: 1 };
  if (letter === 'U') {
    const code = Number.parseInt(source.slice(at + 2, at + 10), 16);
    return { end: at + 10, decodes: code > 0xffff ? 2 : 1 };
  }
  if (letter === '\n') return { end: at + 2, decodes: 0 };
  if (letter === '\r') return { end: at + 3, decodes: 0 };
  return { end: at + 2, decodes: 1 };
}
