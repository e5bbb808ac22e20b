/** Defines a block, which is the output of one command within a pasted text. */

import { type Message, message } from '../../../base/messages/message';
import type { Inventory, Read } from '../inventory';
import type { Line } from './lines';
import { messages } from './messages';

export interface Position {
  readonly lines: readonly Line[];
  /** The index of the line to read. */
  readonly at: number;
  /** The prompt and the command above the line. Empty if the paste has none. */
  readonly command: string;
}

export interface Block {
  /** The index of the first line after the block. */
  readonly end: number;
  /** The block's content, or undefined if the output is of an unknown kind. */
  readonly read: Read;
}

export type Row = ReadonlyMap<string, string>;

export function found(...parts: Inventory[]): Read {
  return { ok: true, result: parts };
}

export function refused(problem: Message, line: number | undefined): Read {
  return { ok: false, problem, ...(line === undefined ? {} : { line }) };
}

/** Returns a block with a problem at the line `at`, or at the last non-blank line before it. */
export function broken(lines: readonly Line[], at: number, problem: Message): Block {
  const line = lines.findLast(({ text }, index) => index <= at && text.trim() !== '');
  return { end: Math.max(at, 1), read: refused(problem, line?.number) };
}

/** Adds a warning if a block ends the text without a line break, because its last value may then be truncated. */
export function withOpenEnd(lines: readonly Line[], block: Block): Block {
  const { end, read } = block;
  const last = lines.at(-1);
  if (!read?.ok || end < lines.length || last === undefined || last.text.trim() === '') return block;
  return {
    end,
    read: found(...read.result, { warnings: [message(messages.openEnd, { line: last.number })] }),
  };
}

/** Returns the cells keyed by the names of their columns. */
export function rowOf(columns: readonly string[], cells: readonly string[]): Row {
  return new Map(columns.map((column, index) => [column, cells[index] ?? '']));
}
