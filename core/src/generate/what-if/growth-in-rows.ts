/** Converts a flag that gives the growth in rows, by the size of a row in the plan's tables. */

import { type Message, tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { rowRateInBytes } from '../../base/units/row-rate';
import type { Plan } from '../../input/formats/plan/plan';
import { indexedRowBytes, meanOverRows, withRowsOfSize } from '../../model/sizing/tables/bytes';
import { editNote } from '../../workspace/proposal/note';
import type { PlanFlags } from '../plan/flags';

const converted = tr(
  '{rows} count as {bytes}: a row with its indexes has {row} on average in `workload.tables`.',
);

/** Returns the flags with the growth in bytes, and a note that says so. Without the size of a row, nothing changes. */
export function withGrowthInBytes(
  flags: PlanFlags,
  plan: Plan | undefined,
): { flags: PlanFlags; notes: Message[] } {
  const rows = flags.growth;
  if (rows === undefined) return { flags, notes: [] };
  const rowBytes = meanOverRows(plan?.workload.tables.map(withRowsOfSize) ?? [], indexedRowBytes)?.mid;
  const bytes = rowBytes && rowRateInBytes(rows, rowBytes);
  return bytes
    ? {
        flags: { ...flags, growth: bytes },
        notes: [editNote('assumption', converted, { rows, bytes, row: printBytes(rowBytes) })],
      }
    : { flags, notes: [] };
}
