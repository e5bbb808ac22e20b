/** Learns the shape of a delimited table's rows, to distinguish rows from headings and other output. */

import { isBlank } from '../terminal/lines';
import { type RecordLayout, splitCells } from './records';
import { isEllipsis } from './stray';

/** Matches a warning or a comment that an SQL client prints between rows. */
const clientNote = /^(?:(?:mysql|mariadb)\w*: |(?:warning|note|error)[ :]|#|-- )/i;

/** Returns whether a cell is a figure, which here means a number, a size, a version or an address. */
function isFigure(cell: string | undefined): boolean {
  return cell !== undefined && /^\d\S*$|^\d[\d ,.]*$|:\d+$/.test(cell);
}

export class RowShape {
  /** The columns in which a row had a figure. */
  private readonly figureColumns = new Set<number>();
  /** The number of columns up to the last named column. */
  private readonly namedColumnCount: number;
  /** True if the rows end in a delimiter that the header lacks. The first row decides. */
  private hasTrailingDelimiter: boolean | undefined;

  constructor(private readonly layout: RecordLayout) {
    this.namedColumnCount = layout.columns.findLastIndex((name) => name !== '') + 1;
  }

  /** Records the shape of one more valid row. */
  learn(cells: readonly string[]): void {
    this.hasTrailingDelimiter ??= cells.length > this.layout.columns.length;
    for (const [column, cell] of cells.entries()) {
      if (!this.figureColumns.has(column) && isFigure(cell)) this.figureColumns.add(column);
    }
  }

  /**
   * Returns whether the number of cells fits. Unnamed columns at the end may be missing, and a trailing delimiter may
   * add an empty cell.
   */
  hasWidth(cells: readonly string[]): boolean {
    const { length } = this.layout.columns;
    // A missing last bar shows that the last cell was cut.
    if (this.layout.delimiter === '|') return cells.length === length;
    if (cells.length === length + 1) return this.hasTrailingDelimiter !== false && cells.at(-1) === '';
    return cells.length >= this.namedColumnCount && cells.length <= length;
  }

  /** Returns whether a cell has a figure or NULL where earlier rows had figures. If they had none, any column counts. */
  hasFigures(cells: readonly string[]): boolean {
    const isValue = (cell: string | undefined) => isFigure(cell) || cell === 'NULL';
    return this.figureColumns.size === 0
      ? cells.some(isValue)
      : [...this.figureColumns].some((column) => isValue(cells[column]));
  }

  /** Returns whether the cells are the header of another table: all are names, even in the columns of figures. */
  isOtherHeader(cells: readonly string[]): boolean {
    return this.figureColumns.size > 0 && cells.every((cell) => /^(?!NULL$)[a-z_@][\w@()* ]*$/i.test(cell));
  }

  /**
   * Returns whether an invalid line is a damaged row: truncated, wrapped, or with other delimiters. `isInComment` is
   * true if the line may continue the free-text column TABLE_COMMENT of the row above. More evidence is then needed to
   * call it a row.
   */
  isDamagedRow(text: string, isInComment: boolean): boolean {
    if (isBlank(text) || clientNote.test(text)) return false;
    if (text.includes(this.layout.delimiter)) {
      const cells = splitCells(text, this.layout.delimiter);
      const isProse = cells[0]?.includes(' ') && !cells.some(isFigure);
      return !isProse;
    }
    // The line lacks the delimiter. Split it at other separators, and test whether its figures are in the right
    // columns.
    const words = text.trim().split(/[\s,;]+/, this.namedColumnCount + 1);
    if (!isInComment && (isEllipsis(text) || (words.length === 1 && isFigure(words[0])))) return true;
    const hasAllFigures = [...this.figureColumns].every((column) => isFigure(words[column]));
    const minFigureColumns = isInComment ? 2 : 1;
    return (
      this.figureColumns.size >= minFigureColumns &&
      words.length >= this.namedColumnCount - 1 &&
      hasAllFigures
    );
  }
}
