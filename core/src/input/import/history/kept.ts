/** Reads and writes `state/history.csv`, in which the history outlives the retention of Prometheus. */

import { message, tr } from '../../../base/messages/message';
import type { Result } from '../../../base/result';
import { keptColumns } from './csv/kept-notes';
import { readHistoryFile } from './csv/read';
import { type HistoryDay, historyPath } from './history';

const located = tr('{where}: {problem}');

/** Returns the days of the file, also after a spreadsheet has saved it. A problem names the file and the line. */
export function readKeptHistory(text: string): Result<readonly HistoryDay[]> {
  const read = readHistoryFile(historyPath, text);
  if (read.ok) return { ok: true, result: read.result.days };
  const where = read.line === undefined ? historyPath : `${historyPath}:${read.line}`;
  return { ok: false, problem: message(located, { where, problem: read.problem }) };
}

export function keptHistoryText(days: readonly HistoryDay[]): string {
  const rows = days.map((day) => [
    day.date,
    day.bytes,
    day.stores,
    day.roundingBytes,
    day.isPartial ? 'yes' : '',
  ]);
  return [['date', ...keptColumns], ...rows].map((row) => `${row.join(',')}\n`).join('');
}

/** Joins two histories. A day of the newer one replaces that of the older one, unless only the older one is whole. */
export function joinedHistory(older: readonly HistoryDay[], newer: readonly HistoryDay[]): HistoryDay[] {
  const byDate = new Map(older.map((day) => [day.date, day]));
  for (const day of newer) {
    const old = byDate.get(day.date);
    if (!old || old.isPartial || !day.isPartial) byDate.set(day.date, day);
  }
  return [...byDate.values()].sort((a, b) => (a.date < b.date ? -1 : 1));
}
