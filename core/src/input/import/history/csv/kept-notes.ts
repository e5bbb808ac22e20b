/** Reads the notes that `state/history.csv` has beside each day's bytes. */

import { dayAt } from '../../../../base/units/day';
import type { HistoryDay } from '../history';
import type { TimeTable } from './table';

export const keptColumns = ['bytes', 'stores', 'rounding', 'partial'];

/** Returns the notes by day, or undefined if the table has other columns than that file. */
export function keptNotesOf({ columns, seconds }: TimeTable): Map<string, Partial<HistoryDay>> | undefined {
  if (keptColumns.some((name, index) => columns[index]?.name !== name)) return undefined;
  return new Map(
    seconds.map((time, row) => {
      const [, stores, rounding, partial] = columns.map(({ cells }) => cells[row]);
      const notes = {
        ...(Number(stores) > 0 && { stores: Number(stores) }),
        ...(Number(rounding) > 0 && { roundingBytes: Number(rounding) }),
        ...(partial && { isPartial: true }),
      };
      return [dayAt(time * 1000), notes];
    }),
  );
}
