/** Splits a pasted text into lines, and removes what a terminal, a pager or an editor added. */

import { undecorated } from './decorations';

export interface TerminalLine {
  readonly text: string;
  /** The line number in the pasted text, counted from 1. */
  readonly number: number;
}

/** Matches the escape sequences for colours and window titles, also in the form that `cat -v` and `less` show. */
const escapes =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: terminals write these
  /\x1b\[[0-?]*[ -/]*[@-~]|\x1b\][^\x07\x1b\n]*(?:\x07|\x1b\\)|\x1b(?:\(B|[=>])|(?:\^\[|ESC)\[[\d;]*m/g;
/** Matches the status line of `more` or `less`. */
const pager = /^(?:--More--(?:\(\d+%\))?|\(END\)|:|lines \d+-\d+\S*(?: \S+)?)\s*$/;

/** Returns the cleaned lines of a text. A text that ends in a line break has an empty last line. */
export function linesOf(pasted: string): TerminalLine[] {
  const plain = pasted.replace(escapes, '').replaceAll('\uFEFF', '').replaceAll('\u00A0', ' ');
  // A terminal shows what was written after the last carriage return.
  const shown = plain
    .split(plain.includes('\n') ? '\n' : '\r')
    .map((line) => (line.includes('\r') ? (line.split('\r').findLast((part) => part !== '') ?? '') : line));
  return undecorated(shown)
    .map((text, index) => ({ text, number: index + 1 }))
    .filter(({ text }) => !pager.test(text));
}

/** Matches the prompt of an SQL client. It has no `<`, unlike a row of kubectl such as `tidb-pd-0 … <none>`. */
export const sqlPrompt = /^(?:mysql|(?:mysql|mariadb|tidb) ?[^<>\t]{0,80})>(?: |$)/i;
/** Matches the prompt that an SQL client shows for the further lines of a statement. */
export const continuedPrompt = /^ +-> /;
const shellPrompt =
  /^(?:\(\S{1,40}\) )?(?:\[[^\]]{1,200}\] ?[$#]|[\w.-]{1,40}@[^\t,;$#%]{1,200}[$#%]|(?:\w{0,4}sh-[\d.]+|\/ )[$#]|[$%»➜❯]|PS [^>]{1,200}>|#(?= (?:tiup|kubectl|mysql|pd-ctl) ))(?: |$)/;

/** Returns whether a line is a prompt of a shell, of pd-ctl or of an SQL client, with or without a command. */
export function isPrompt(text: string): boolean {
  return shellPrompt.test(text) || sqlPrompt.test(text);
}

export function isBlank(text: string): boolean {
  return text.trim() === '';
}

/** Returns the index of the first non-blank line at or after `from`, or the number of lines if there is none. */
export function nextNonBlank(lines: readonly TerminalLine[], from: number): number {
  let index = from;
  while (index < lines.length && isBlank(lines[index]?.text ?? '')) index++;
  return index;
}

/** Splits a row into cells, each starting below a column title of `header`. Titles are at least two spaces apart. */
export function cellsByTitlePosition(header: string, row: string): string[] {
  const starts = [...header.matchAll(/\S+(?: \S+)*/g)].map(({ index }) => index);
  return starts.map((start, column) => row.slice(start, starts[column + 1]).trim());
}
