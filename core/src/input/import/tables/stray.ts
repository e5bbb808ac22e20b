/** Lines between the rows of a table that are no rows: headings, and warnings of the client. */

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
/** A box, `\G`, JSON, a statement, `tiup cluster display` and kubectl. */
const otherOutput =
  /^(?:\+--|\*{3,} \d|\{\s*(?:"|$)|\[\s*(?:\{|$)|(?:CREATE|ALTER|DROP|RENAME|USE) |(?:create|alter|drop|rename) table |Cluster (?:type|name):|ID +Role |NAME(?:SPACE)? +[A-Z]{4})/;

/** Whether the line ends a result, or begins the output of another command. */
export function isOtherOutput(text: string): boolean {
  return isPrompt(text) || otherOutput.test(text) || rowsInSet(text) !== undefined;
}

/** Whether the line stands for rows that someone took out. */
export function isEllipsis(text: string): boolean {
  return /^[\s[(]*(?:\.{3,}|…+)[\s\])]*$/.test(text);
}

/** The index of the first line from `from` on that `isOwn` to the table, or that is neither a heading nor a warning. */
export function endOfNotes(lines: readonly Line[], from: number, isOwn: (text: string) => boolean): number {
  const isNote = (text: string) => !isOwn(text) && !isOtherOutput(text) && !isEllipsis(text);
  let index = from;
  while (index < lines.length && isNote(lines[index]?.text ?? '')) index++;
  return index;
}

/** Adds the numbers of those lines that are not blank to `stray`. */
export function addStray(stray: number[], lines: readonly Line[]): void {
  for (const { text, number } of lines) if (!isBlank(text)) stray.push(number);
}

/** Adds the warnings for the `stray` lines of a table, and for rows that begin `apart` from it. Both are line numbers. */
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
