/** An editor draws one row of lenses above a line of text. This module moves rows apart if they prefer the same line. */
import type { Range } from 'vscode-languageserver';
import type { LensDraft, LensText } from './lens-line';

/** Lenses that belong together, in the order in which they are shown. */
export interface LensRow {
  /** The range of lines, counted from 0, above which the row may appear. The first line is preferred. */
  readonly lines: { readonly first: number; readonly last: number };
  readonly lenses: readonly LensText[];
}

/** Places each row on the first free line of its range. If no line is free, the row shares its first line. */
export function placeRows(rows: readonly LensRow[]): LensDraft[] {
  const takenLines = new Set<number>();
  const lineByRow = new Map<LensRow, number>();
  for (const row of rows) {
    let line = row.lines.first;
    while (takenLines.has(line)) line += 1;
    if (line > row.lines.last) continue;
    takenLines.add(line);
    lineByRow.set(row, line);
  }
  return rows.flatMap((row) => {
    const {
      lines: { first },
      lenses,
    } = row;
    const start = { line: lineByRow.get(row) ?? first, character: 0 };
    return lenses.map((lens) => ({
      ...lens,
      // A lens may carry a note, which the client draws on line `first` even if the row has moved down. `linesAbove` is
      // the distance from the lens up to that line.
      ...('note' in lens && { note: { ...lens.note, linesAbove: start.line - first } }),
      range: { start, end: start },
    }));
  });
}

/** Returns the lines from the start of one range to the end of another. A final line break does not add a line. */
export function linesBetween({ start }: Range, { end }: Range): LensRow['lines'] {
  return { first: start.line, last: end.character === 0 ? end.line - 1 : end.line };
}
