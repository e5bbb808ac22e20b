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

/** Empties the cells that are details, and drops the rows whose first cell is one and the columns without any text. */
function tableWithoutDetails({ columns, rows }: Table): Table {
  const isDetail = (cell: Cell = '') => toValue(cell).isDetail === true;
  const shown = rows.flatMap((row) =>
    isDetail(row[0]) ? [] : [row.map((cell) => (isDetail(cell) ? '' : cell))],
  );
  const hasText = (_: unknown, index: number) => shown.some((row) => row[index] !== '');
  return { columns: columns.filter(hasText), rows: shown.map((row) => row.filter(hasText)) };
}
