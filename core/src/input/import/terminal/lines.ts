/** The lines of a pasted text, without what a terminal, a pager or an editor added. */

export interface Line {
  readonly text: string;
  /** In the text as it was pasted, from 1. */
  readonly number: number;
}

/** Colours and window titles, also as `cat -v` and `less` show them. */
const escapes =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: terminals write these
  /\x1b\[[0-?]*[ -/]*[@-~]|\x1b\][^\x07\x1b\n]*(?:\x07|\x1b\\)|\x1b(?:\(B|[=>])|(?:\^\[|ESC)\[[\d;]*m/g;
const pager = /^(?:--More--(?:\(\d+%\))?|\(END\)|:|lines \d+-\d+\S*(?: \S+)?)\s*$/;

/** A text that ends in a line break has an empty last line. */
export function linesOf(pasted: string): Line[] {
  const plain = pasted.replace(escapes, '').replaceAll('\uFEFF', '').replaceAll('\u00A0', ' ');
  const lines: Line[] = [];
  plain.split(plain.includes('\n') ? '\n' : '\r').forEach((written, index) => {
    // A terminal shows what was written after the last carriage return.
    const text = written.includes('\r')
      ? (written.split('\r').findLast((part) => part !== '') ?? '')
      : written;
    if (!pager.test(text)) lines.push({ text, number: index + 1 });
  });
  return withoutIndent(lines);
}

/** Forums and tickets indent a whole paste. */
function withoutIndent(lines: Line[]): Line[] {
  let indent = Number.POSITIVE_INFINITY;
  for (const { text } of lines) {
    const first = text.search(/[^ ]/);
    if (first === 0) return lines;
    if (first > 0) indent = Math.min(indent, first);
  }
  return lines.map(({ text, number }) => ({ text: text.slice(indent), number }));
}

export const sqlPrompt = /^(?:mysql|(?:mysql|mariadb|tidb) ?[^>\t]{0,80})>(?: |$)/i;
export const continuedPrompt = /^ +-> /;
const shellPrompt =
  /^(?:\(\S{1,40}\) )?(?:\[[^\]]{1,200}\] ?[$#]|[\w.-]{1,40}@[^\t,;$#%]{1,200}[$#%]|(?:\w{0,4}sh-[\d.]+|\/ )[$#]|[$%»➜❯]|PS [^>]{1,200}>|#(?= (?:tiup|kubectl|mysql|pd-ctl) ))(?: |$)/;

/** Whether the line is a prompt of a shell, of pd-ctl or of a SQL client, with or without a command. */
export function isPrompt(text: string): boolean {
  return shellPrompt.test(text) || sqlPrompt.test(text);
}

export function isBlank(text: string): boolean {
  return text.trim() === '';
}

/** The index of the first line from `at` on that is not blank; the number of lines where there is none. */
export function nextFilled(lines: readonly Line[], at: number): number {
  let index = at;
  while (index < lines.length && isBlank(lines[index]?.text ?? '')) index++;
  return index;
}

/** The cells of a row whose columns begin where the words of `header` do. Words are two spaces apart or more. */
export function cellsBelow(header: string, row: string): string[] {
  const starts = [...header.matchAll(/\S+(?: \S+)*/g)].map(({ index }) => index);
  return starts.map((start, column) => row.slice(start, starts[column + 1]).trim());
}
