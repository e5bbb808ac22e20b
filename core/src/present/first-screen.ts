/** Decides what of a summary belongs on a first screen, for the terminal and for hovers. */

import { type Cell, type Summary, type Table, toValue } from './summary';

/** Returns the summary without its details. A detail neither changes what the user does next, nor can reverse the headline. */
export function withoutDetails(summary: Summary): Summary {
  const { choices, table, figures, notes } = summary;
  return {
    ...summary,
    choices: choices?.isDetail ? undefined : choices,
    ...(table && { table: tableWithoutDetails(table) }),
    figures: figures.filter(({ isDetail }) => !isDetail),
    notes: notes.filter(({ isDetail }) => !isDetail),
  };
}

/** Marks a cell as a detail. If it is the first cell of its row, the whole row is one. */
export function detailCell(cell: Cell): Cell {
  return { ...toValue(cell), isDetail: true };
}

/** Returns true if a first screen leaves the cell out. */
export function isDetailCell(cell: Cell = ''): boolean {
  return toValue(cell).isDetail === true;
}

/** Empties the cells that are details, and drops the rows whose first cell is one and the columns without any text. */
function tableWithoutDetails({ columns, rows }: Table): Table {
  const shown = rows.flatMap((row) =>
    isDetailCell(row[0]) ? [] : [row.map((cell) => (isDetailCell(cell) ? '' : cell))],
  );
  const hasText = (_: unknown, index: number) => shown.some((row) => row[index] !== '');
  return { columns: columns.filter(hasText), rows: shown.map((row) => row.filter(hasText)) };
}
