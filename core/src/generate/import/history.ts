/** Turns the histories of an import into the amount and the growth of the plan, and into `state/history.csv`. */

import { medianOf } from '../../base/collections/statistics';
import { type Message, message, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { type Result, refused } from '../../base/result';
import { type Day, daysBetween } from '../../base/units/day';
import { printBytes } from '../../base/units/print';
import { printDay } from '../../base/units/print-day';
import type { Interval } from '../../base/units/quantity';
import { shownPerStatedByte } from '../../input/formats/plan/other-sizes';
import { namesStore } from '../../input/import/history/csv/used-series';
import { type HistoryDay, historyPath, type MeasuredHistory } from '../../input/import/history/history';
import { joinedHistory } from '../../input/import/history/kept';
import { trendRemarks } from '../../input/import/history/remarks';
import { trendOf } from '../../input/import/history/trend';
import type { Measurement } from '../../input/import/inventory';
import type { ImportedHistory } from '../../model/results/import-result';
import { rangeYaml } from './workload';

const messages = {
  source: tr('{source}, {date}: {what}'),
  lastTotal: tr('the last total of the used space'),
  growth: tr('{rate} since {since}'),
  scaled: tr('{what}, scaled from {replicas} replicas to 3'),
  leftOut: tr('Not counted as used space: {names}.'),
  fewerStores: tr(
    '{path} has only {count} of the {stores} stores. In Grafana, export it with “Series joined by time”. If these are all stores that run, add a column Total.',
  ),
  oneStore: tr(
    'The history has only one store, {name}. If the cluster has more, export it with “Series joined by time”.',
  ),
  otherCount: tr('The total adds up {count} columns, but the cluster has {stores} TiKV stores. Check it.'),
  disagrees: tr(
    '{path} has {bytes} on {day}, but {other} has {otherBytes}. Each history must have all stores of the same cluster. Remove the one that is wrong.',
  ),
  future: tr('The history ends on {day}, which is after today. Check its dates.'),
  outdated: tr('The history ends on {day}. The amount in the plan file is newer, and stays.'),
};

/** What is known of the cluster before the import. */
export interface KnownPast {
  readonly days?: readonly HistoryDay[] | undefined;
  /** The numbers of TiKV stores that a complete history may have. They differ while some are not deployed yet. */
  readonly stores?: readonly number[] | undefined;
  readonly replicas?: number | undefined;
  /** The day of the plan's amount of data. */
  readonly asOf?: Day | undefined;
}

export interface HistoryImport {
  readonly result: ImportedHistory;
  readonly days: readonly HistoryDay[];
  /** The day of the amount, if that comes from a file. */
  readonly asOf: Day | undefined;
  readonly measured: readonly Measurement[];
  readonly warnings: readonly Message[];
  readonly notes: readonly Message[];
}

const lastDateOf = ({ days }: MeasuredHistory) => days.at(-1)?.date ?? '';
const nameOf = ({ file }: MeasuredHistory) => file?.path ?? 'Prometheus';

/**
 * Joins the histories with the kept one. Refuses a file that clearly lacks stores, and histories that contradict one
 * another, because too small a total would give a tick.
 */
export function importHistory(
  histories: readonly MeasuredHistory[],
  past: KnownPast,
  today: Day | undefined,
): Result<HistoryImport | undefined> {
  // Prometheus has the present, so it comes last.
  const oldestFirst = histories.toSorted(
    (a, b) => Number(!a.file) - Number(!b.file) || daysBetween(lastDateOf(b), lastDateOf(a)),
  );
  const newest = oldestFirst.at(-1);
  if (newest === undefined) return { ok: true, result: undefined };
  let days = past.days ?? [];
  const lastDate = lastDateOf(newest);
  const newerDay =
    newest.file && [past.asOf, days.at(-1)?.date].find((day = '') => day > lastDate && day <= (today ?? day));
  // The cluster may have had fewer stores when an old file ended.
  const coverage = coverageDoubts(
    newest,
    (newerDay && daysBetween(lastDate, newerDay) > 7 ? [] : past.stores) ?? [],
  );
  if (!coverage.ok) return coverage;
  for (const [index, history] of oldestFirst.entries()) {
    const previous = oldestFirst[index - 1];
    const conflict = conflictOf(history, days, previous ? nameOf(previous) : historyPath);
    if (conflict) return { ok: false, problem: conflict };
    days = joinedHistory(days, history.days);
  }
  const daysAhead = today && newest.file ? daysBetween(today, lastDate) : 0;
  const future = message(messages.future, { day: printDay(lastDate) });
  // A slip in the year of one row would stay in the kept history for good.
  if (daysAhead > 1 && daysBetween(newest.days.at(-2)?.date ?? lastDate, lastDate) > 100)
    return { ok: false, problem: future };
  const doubts = [
    ...histories.flatMap((one) => one.doubts ?? []),
    ...coverage.result,
    ...(daysAhead > 1 ? [future] : []),
  ];
  const trend = trendOf(days);
  const remarks = trendRemarks(trend, days);
  const to = days.at(-1)?.date ?? lastDate;
  const replicas = newest.replicas || (past.replicas ?? 3);
  const factor = shownPerStatedByte('sizeOnDisk', replicas);
  const sourceOf = (what: Message) =>
    message(messages.source, {
      source: newest.file ? 'CSV' : 'Prometheus',
      date: to,
      what: factor === 1 ? what : message(messages.scaled, { what, replicas }),
    });
  const hasAmount = newest.file !== undefined && !newerDay;
  const amount = {
    key: 'workload.sizeOnDisk',
    value: printBytes(newest.lastBytes / factor),
    source: sourceOf(message(messages.lastTotal)),
    doubts,
  };
  const rateOf = (bytes: number) => `${printBytes(Math.max(0, bytes) / factor)}/day`;
  const growthOf = (growth: Interval) => ({
    key: 'workload.growthOnDisk',
    value: rangeYaml(growth, rateOf),
    source: sourceOf(
      message(messages.growth, { rate: rateOf(growth.mid), since: trend.turn?.date ?? trend.since }),
    ),
    doubts: [...doubts, ...remarks.warnings, ...remarks.notes],
  });
  const leftOut = histories.flatMap(({ file }) => file?.leftOut ?? []);
  const lastBytes = to === lastDate ? newest.lastBytes : (days.at(-1)?.bytes ?? 0);
  return {
    ok: true,
    result: {
      result: {
        from: days[0]?.date ?? to,
        to,
        lastBytes,
        growth: trend.growth ?? null,
        steps: trend.steps,
        expected: null,
      },
      days,
      // The time zone of an export may be a day ahead.
      asOf: hasAmount ? (daysAhead === 1 ? today : lastDate) : undefined,
      measured: [
        ...(hasAmount
          ? [trend.growth ? amount : { ...amount, doubts: [...doubts, ...remarks.warnings] }]
          : []),
        ...(trend.growth ? [growthOf(trend.growth)] : []),
      ],
      warnings: [...doubts, ...remarks.warnings],
      notes: [
        ...remarks.notes,
        ...(newerDay ? [message(messages.outdated, { day: printDay(lastDate) })] : []),
        ...(leftOut.length > 0 ? [message(messages.leftOut, { names: abbreviatedList(leftOut) })] : []),
      ],
    },
  };
}

/** Compares the columns of a file with the stores of the cluster. A column without a store's name may be a zone or the total. */
function coverageDoubts({ file }: MeasuredHistory, counts: readonly number[]): Result<Message[]> {
  const { path = '', added = [] } = file ?? {};
  const [{ length: count }, areStores] = [added, added.every(namesStore)];
  const stores = Math.min(...counts);
  const doubts = (...result: Message[]) => ({ ok: true, result }) as const;
  if (count === 0 || counts.includes(count) || (count === 1 && !areStores)) return doubts();
  if (counts.length === 0)
    return count === 1 ? doubts(message(messages.oneStore, { name: added.join() })) : doubts();
  if (areStores && count < stores) return refused(messages.fewerStores, { path, count, stores });
  return doubts(message(messages.otherCount, { count, stores: Math.max(...counts) }));
}

/** Returns a problem if a history differs by over a tenth on most days that an earlier one has too. */
function conflictOf(
  history: MeasuredHistory,
  earlier: readonly HistoryDay[],
  other: string,
): Message | undefined {
  const known = new Map(earlier.flatMap(({ date, bytes, isPartial }) => (isPartial ? [] : [[date, bytes]])));
  const shared = history.days.flatMap(({ date, bytes, isPartial }) => {
    const otherBytes = known.get(date);
    return otherBytes && !isPartial
      ? { date, bytes, otherBytes, error: Math.abs(bytes / otherBytes - 1) }
      : [];
  });
  const last = shared.findLast(({ error }) => error > 0.1);
  if (last === undefined || medianOf(shared.map(({ error }) => error)) <= 0.1) return undefined;
  return message(messages.disagrees, {
    path: nameOf(history),
    day: printDay(last.date),
    bytes: printBytes(last.bytes),
    other,
    otherBytes: printBytes(last.otherBytes),
  });
}
