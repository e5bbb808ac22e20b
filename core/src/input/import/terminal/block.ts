/** Defines the results of reading one block of a pasted text. A block here is the output of one command. */

import { type Message, message } from '../../../base/messages/message';
import type { Inventory, InventoryResult } from '../inventory';
import type { TerminalLine } from './lines';
import { messages } from './messages';

/** The line of a pasted text at which a reader tries to read a block. */
export interface PastePosition {
  readonly lines: readonly TerminalLine[];
  /** The index of the line to read. */
  readonly lineIndex: number;
  /** The prompt and the command above the line. Empty if the paste has none. */
  readonly command: string;
}

export interface OutputBlock {
  /** The index of the first line after the block. */
  readonly end: number;
  /** The block's content, or undefined if the output is of an unknown kind. */
  readonly content: InventoryResult;
}

/** The cells of a table's row, by column name. */
export type TerminalRow = ReadonlyMap<string, string>;

export function importedResult(...inventories: Inventory[]): InventoryResult {
  return { ok: true, result: inventories };
}

export function importProblem(problem: Message, line: number | undefined): InventoryResult {
  return { ok: false, problem, ...(line === undefined ? {} : { line }) };
}

/** Returns a block with a problem. It is reported for the line at `lineIndex`, or for the last non-blank line before it. */
export function brokenBlock(
  lines: readonly TerminalLine[],
  lineIndex: number,
  problem: Message,
): OutputBlock {
  const line = lines.findLast(({ text }, index) => index <= lineIndex && text.trim() !== '');
  return { end: Math.max(lineIndex, 1), content: importProblem(problem, line?.number) };
}

/** Adds a warning if a block ends the text without a line break, because its last value may then be truncated. */
export function warnIfUnterminated(lines: readonly TerminalLine[], block: OutputBlock): OutputBlock {
  const { end, content } = block;
  const lastLine = lines.at(-1);
  if (!content?.ok || end < lines.length || lastLine === undefined || lastLine.text.trim() === '')
    return block;
  return {
    end,
    content: importedResult(...content.result, {
      warnings: [message(messages.noFinalLineBreak, { line: lastLine.number })],
    }),
  };
}

/** Returns the cells keyed by the names of their columns. */
export function rowOf(columns: readonly string[], cells: readonly string[]): TerminalRow {
  return new Map(columns.map((column, index) => [column, cells[index] ?? '']));
}
