/** Handles stray lines between the rows of a table, such as headings and the client's warnings. */

import { message, tr } from '../../../base/messages/message';
import type { InventoryResult } from '../inventory';
import { isBlank, isPrompt, type TerminalLine } from '../terminal/lines';
import { rowsInSet } from './table';

const messages = {
  one: tr('Line {line} is not a row of its table, and is left out. The rows after it were read.'),
  several: tr('Lines {lines} are not rows of their table, and are left out. The rows after them were read.'),
  detachedRows: tr(
    'The rows from line {line} on are left out, because other output separates them from their header. Put the header above them.',
  ),
};

const maxListedLines = 5;
/** Matches the start of a boxed table, `\G` output, JSON, a statement, `tiup cluster display` or kubectl's output. */
const otherOutput =
  /^(?:\+-[-+]|\*{3,}\[? \d|\{\s*(?:"|$)|\[\s*(?:\{|$)|(?:CREATE|ALTER|DROP|RENAME|USE) |(?:create|alter|drop|rename) table |Cluster (?:type|name):|ID +Role |NAME(?:SPACE)? +[A-Z]{4})/;

/** Returns whether a line ends a result, or begins the output of another command. */
export function isOtherOutput(text: string): boolean {
  return isPrompt(text) || otherOutput.test(text) || rowsInSet(text) !== undefined;
}

/** Returns whether a line is an ellipsis that replaces omitted rows. */
export function isEllipsis(text: string): boolean {
  return /^[\s[(]*(?:\.{3,}|…+)[\s\])]*$/.test(text);
}

/**
 * Skips notes, such as headings and warnings, starting at index `from`. Returns the index of the first line that is not
 * a note: a line of the table, other output, or an ellipsis.
 */
export function endOfNotes(
  lines: readonly TerminalLine[],
  from: number,
  belongsToTable: (text: string) => boolean,
): number {
  const isNote = (text: string) => !belongsToTable(text) && !isOtherOutput(text) && !isEllipsis(text);
  let index = from;
  while (index < lines.length && isNote(lines[index]?.text ?? '')) index++;
  return index;
}

/** Appends the numbers of the non-blank lines to `strayLineNumbers`. */
export function addStray(strayLineNumbers: number[], lines: readonly TerminalLine[]): void {
  for (const { text, number } of lines) if (!isBlank(text)) strayLineNumbers.push(number);
}

/**
 * Adds warnings to a table's result: one for its stray lines, and one if other output separates further rows from
 * their header. Those rows begin in line `detachedRowsLine`.
 */
export function withStrayLines(
  result: InventoryResult,
  strayLineNumbers: readonly number[],
  detachedRowsLine?: number,
): InventoryResult {
  const [line, secondLine] = strayLineNumbers;
  const lines =
    strayLineNumbers.slice(0, maxListedLines).join(', ') +
    (strayLineNumbers.length > maxListedLines ? ', …' : '');
  const template = secondLine === undefined ? messages.one : messages.several;
  const warnings = [
    ...(line === undefined ? [] : [message(template, { line, lines })]),
    ...(detachedRowsLine === undefined ? [] : [message(messages.detachedRows, { line: detachedRowsLine })]),
  ];
  return result?.ok && warnings.length > 0 ? { ok: true, result: [...result.result, { warnings }] } : result;
}
