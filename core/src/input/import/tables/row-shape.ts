/** Learns the shape of a delimited table's rows, to distinguish rows from headings and other output. */

import { isBlank } from '../terminal/lines';
import { cellsOf, type Layout } from './records';
import { isEllipsis } from './stray';

const clientNote = /^(?:(?:mysql|mariadb)\w*: |(?:warning|note|error)[ :]|#|-- )/i;

/** Returns whether a cell is a figure: a number, a size, a version or an address. */
function isFigure(cell: string | undefined): boolean {
  return cell !== undefined && /^\d\S*$|^\d[\d ,.]*$|:\d+$/.test(cell);
}

export class RowShape {
  /** The columns in which a row had a figure. */
  private readonly figures = new Set<number>();
  /** The number of columns up to the last named column. */
  private readonly named: number;
  /** True if the rows end in a delimiter that the header lacks. The first row decides. */
  private hasOwnEnd: boolean | undefined;

  constructor(private readonly layout: Layout) {
    this.named = layout.columns.findLastIndex((name) => name !== '') + 1;
  }

  learn(cells: readonly string[]): void {
    this.hasOwnEnd ??= cells.length > this.layout.columns.length;
    for (const [column, cell] of cells.entries()) {
      if (!this.figures.has(column) && isFigure(cell)) this.figures.add(column);
    }
  }

  hasWidth(cells: readonly string[]): boolean {
    const { length } = this.layout.columns;
    if (cells.length === length + 1) return this.hasOwnEnd !== false && cells.at(-1) === '';
    return cells.length >= this.named && cells.length <= length;
  }

  /** Returns whether the cells have a figure or NULL in a column of figures. Until a row has a figure, any column counts. */
  hasFigures(cells: readonly string[]): boolean {
    const isValue = (cell: string | undefined) => isFigure(cell) || cell === 'NULL';
    return this.figures.size === 0 ? cells.some(isValue) : [...this.figures].some((at) => isValue(cells[at]));
  }

  /** Returns whether the cells are the header of another result: all are names, even in the columns of figures. */
  isOtherHeader(cells: readonly string[]): boolean {
    return this.figures.size > 0 && cells.every((cell) => /^(?!NULL$)[a-z_@][\w@()* ]*$/i.test(cell));
  }

  /**
   * Returns whether a line is a damaged row, which is truncated, wrapped, or has other delimiters. More evidence is
   * needed if the line may continue a comment.
   */
  isDamagedRow(text: string, isInComment: boolean): boolean {
    if (isBlank(text) || clientNote.test(text)) return false;
    if (text.includes(this.layout.delimiter)) {
      const cells = cellsOf(text, this.layout.delimiter);
      const isProse = cells[0]?.includes(' ') && !cells.some(isFigure);
      return !isProse;
    }
    const words = text.trim().split(/[\s,;]+/, this.named + 1);
    if (!isInComment && (isEllipsis(text) || (words.length === 1 && isFigure(words[0])))) return true;
    const hasAllFigures = [...this.figures].every((column) => isFigure(words[column]));
    return this.figures.size > Number(isInComment) && words.length >= this.named - 1 && hasAllFigures;
  }
}
