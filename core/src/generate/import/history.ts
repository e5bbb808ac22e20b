/** Turns the histories of an import into the amount and the growth of the plan, and into `state/history.csv`. */

import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import type { Result } from '../../base/result';
import { type Day, daysBetween } from '../../base/units/day';
import { printBytes } from '../../base/units/print';
import { printDay } from '../../base/units/print-day';
import type { Interval } from '../../base/units/quantity';
import { shownPerStatedByte } from '../../input/formats/plan/other-sizes';
import {
  conflict,
  coverage,
  fall,
  otherAmount,
  otherCluster,
  stoppedStores,
} from '../../input/import/history/checks';
import {
  type HistoryDay,
  historyPath,
  lastDateOf,
  type MeasuredHistory,
  sourceNameOf,
} from '../../input/import/history/history';
import { joinedHistory } from '../../input/import/history/kept';
import { type KnownPast, tikvOf } from '../../input/import/history/known';
import { otherFilesOf } from '../../input/import/history/other-files';
import { trendRemarks } from '../../input/import/history/remarks';
import { trendOf } from '../../input/import/history/trend';
import type { ImportedMeasurement } from '../../input/import/inventory';
import type { ImportedHistory } from '../../model/results/import-result';
import { rangeYaml } from './workload';

const messages = {
  source: tr('{source}, {date}: {what}'),
  lastTotal: tr('the last total of the used space'),
  growth: tr('{rate} since {since}'),
  scaled: tr('{what}, scaled from {replicas} replicas to 3'),
  otherFiles: tr('the size of the disks − available − used'),
  force: tr('{refusal}<cli> If the history is right, add --force.</cli>'),
  future: tr('The history ends on {day}, which is after today. Check its dates.'),
  outdated: tr('The history ends on {day}. The amount in the plan file is newer, and stays.'),
};

export interface HistoryImport {
  readonly result: ImportedHistory;
  readonly days: readonly HistoryDay[];
  /** The day of the amount, if that comes from a file. */
  readonly asOf: Day | undefined;
  readonly measured: readonly ImportedMeasurement[];
  readonly warnings: readonly Message[];
  readonly notes: readonly Message[];
}

/**
 * Joins the histories with the kept one. Refuses one that does not fit what is known of the cluster. With `force`, that
 * is a warning.
 */
export function importHistory(
  histories: readonly MeasuredHistory[],
  past: KnownPast,
  { today, force }: { readonly today?: Day | undefined; readonly force?: boolean | undefined },
): Result<HistoryImport | undefined> & { readonly asks?: 'force' } {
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
  const present = newerDay && daysBetween(lastDate, newerDay) > 7 ? {} : past;
  const strangers = histories.flatMap((history) => otherCluster(history, past) ?? []);
  const uncovered = coverage(newest, present);
  const conflicts = oldestFirst.flatMap((history, index) => {
    const previous = oldestFirst[index - 1];
    const found =
      conflict(history, days, previous ? sourceNameOf(previous) : historyPath) ?? otherAmount(history, past);
    days = joinedHistory(days, history.days);
    return found ?? [];
  });
  const [stopDate] = stoppedStores(newest, present)
    .map((store) => store.lastDate)
    .sort();
  const wholeBytes = newest.days.findLast(({ date }) => stopDate && date < stopDate)?.bytes ?? 0;
  const newestBytes = Math.max(newest.lastBytes, wholeBytes);
  const fallen = newerDay || conflicts.length > 0 ? undefined : fall(days, newestBytes, past);
  const objections = [...strangers, uncovered, ...conflicts, fallen].flatMap((one) => one ?? []);
  const refusal = objections.find(({ wayOut }) => wayOut);
  if (refusal?.wayOut && !force)
    return {
      ok: false,
      problem: message(messages.force, { refusal: paragraph([refusal.problem, refusal.wayOut]) }),
      asks: 'force',
    };
  const daysAhead = today && newest.file ? daysBetween(today, lastDate) : 0;
  const future = message(messages.future, { day: printDay(lastDate) });
  // A slip in the year of one row would stay in the kept history for good.
  if (daysAhead > 1 && daysBetween(newest.days.at(-2)?.date ?? lastDate, lastDate) > 100)
    return { ok: false, problem: future };
  const doubts = [
    ...histories.flatMap((one) => one.doubts ?? []),
    ...objections.map(({ problem }) => problem),
    ...(daysAhead > 1 ? [future] : []),
  ];
  const trend = trendOf(days, past.planned);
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
    value: printBytes(newestBytes / factor),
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
  const otherFiles = hasAmount ? otherFilesOf(newest, tikvOf(past.stores)) : undefined;
  const otherFilesSource = message(messages.source, {
    source: 'CSV',
    date: to,
    what: message(messages.otherFiles),
  });
  const lastBytes = to === lastDate ? newestBytes : (days.at(-1)?.bytes ?? 0);
  return {
    ok: true,
    result: {
      result: {
        from: days[0]?.date ?? to,
        to,
        lastBytes,
        growth: trend.growth ?? null,
        steps: trend.steps,
        ...(trend.gaps.length > 0 && { gaps: trend.gaps }),
        ...((refusal || fallen || conflicts.length > 0) && { isInDoubt: true }),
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
        ...(typeof otherFiles === 'number'
          ? [{ key: 'observed.otherFiles', value: printBytes(otherFiles), source: otherFilesSource }]
          : []),
      ],
      warnings: [...doubts, ...remarks.warnings],
      notes: [
        ...histories.flatMap(({ file }) => file?.columnNote ?? []),
        ...remarks.notes,
        ...(typeof otherFiles === 'object' ? [otherFiles] : []),
        ...(newerDay ? [message(messages.outdated, { day: printDay(lastDate) })] : []),
      ],
    },
  };
}
