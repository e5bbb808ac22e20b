/** An editor draws one row of lenses above a line of text. Rows that want the same line are moved apart. */
import type { Range } from 'vscode-languageserver';
import type { LensDraft, LensText } from './lens-line';

/** Lenses that belong together, in the order in which they are shown. */
export interface LensRow {
  /** The lines that it may stand above, from 0. It wants the first. */
  readonly lines: { readonly first: number; readonly last: number };
  readonly lenses: readonly LensText[];
}

/** Each row takes the first of its lines that no earlier row has. Where all are taken, it shares its first. */
export function placeRows(rows: readonly LensRow[]): LensDraft[] {
  const taken = new Set<number>();
  return rows.flatMap(({ lines: { first, last }, lenses }) => {
    let line = first;
    while (taken.has(line)) line += 1;
    const start = { line: line <= last ? line : first, character: 0 };
    taken.add(start.line);
    return lenses.map((lens) => ({
      ...lens,
      ...('note' in lens && { note: { ...lens.note, linesAbove: start.line - first } }),
      range: { start, end: start },
    }));
  });
}

/** The lines from the start of one range to the end of another. A block that ends with a line break ends on the line before. */
export function linesBetween({ start }: Range, { end }: Range): LensRow['lines'] {
  return { first: start.line, last: end.character === 0 ? end.line - 1 : end.line };
}
