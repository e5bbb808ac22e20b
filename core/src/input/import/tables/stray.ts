/** Handles stray lines between the rows of a table, such as headings and the client's warnings. */

import { message, tr } from '../../../base/messages/message';
import type { Read } from '../inventory';
import { isBlank, isPrompt, type Line } from '../terminal/lines';
import { rowsInSet } from './table';

const messages = {
  one: tr('Line {line} is not a row of its table, and is left out. The rows after it were read.'),
  several: tr('Lines {lines} are not rows of their table, and are left out. The rows after them were read.'),
  apart: tr(
    'The rows from line {line} on are left out, because other output separates them from their header. Put the header above them.',
  ),
};

const linesNamed = 5;
/** Matches the start of a boxed table, `\G` output, JSON, a statement, `tiup cluster display` or kubectl's output. */
const otherOutput =
  /^(?:\+--|\*{3,} \d|\{\s*(?:"|$)|\[\s*(?:\{|$)|(?:CREATE|ALTER|DROP|RENAME|USE) |(?:create|alter|drop|rename) table |Cluster (?:type|name):|ID +Role |NAME(?:SPACE)? +[A-Z]{4})/;

/** Returns whether a line ends a result, or begins the output of another command. */
export function isOtherOutput(text: string): boolean {
  return isPrompt(text) || otherOutput.test(text) || rowsInSet(text) !== undefined;
}

/** Returns whether a line is an ellipsis that replaces omitted rows. */
export function isEllipsis(text: string): boolean {
  return /^[\s[(]*(?:\.{3,}|…+)[\s\])]*$/.test(text);
}

/**
 * Skips headings and warnings from `from` on. Returns the index of the first line that `isOwn` accepts or that is
 * other output.
 */
export function endOfNotes(lines: readonly Line[], from: number, isOwn: (text: string) => boolean): number {
  const isNote = (text: string) => !isOwn(text) && !isOtherOutput(text) && !isEllipsis(text);
  let index = from;
  while (index < lines.length && isNote(lines[index]?.text ?? '')) index++;
  return index;
}

/** Adds the line numbers of the non-blank lines to `stray`. */
export function addStray(stray: number[], lines: readonly Line[]): void {
  for (const { text, number } of lines) if (!isBlank(text)) stray.push(number);
}

/** Adds warnings for a table's `stray` lines, and for the separated rows that begin at `apart`. Both are line numbers. */
export function withStrayLines(read: Read, stray: readonly number[], apart?: number): Read {
  const [line, second] = stray;
  const lines = stray.slice(0, linesNamed).join(', ') + (stray.length > linesNamed ? ', …' : '');
  const template = second === undefined ? messages.one : messages.several;
  const warnings = [
    ...(line === undefined ? [] : [message(template, { line, lines })]),
    ...(apart === undefined ? [] : [message(messages.apart, { line: apart })]),
  ];
  return read?.ok && warnings.length > 0 ? { ok: true, result: [...read.result, { warnings }] } : read;
}
