/** Builds the table with one row for each cluster, and that of the orders. */

import { formatIn, type Language, render, tr, trAs } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { daysBetween } from '../../../base/units/day';
import { printMostShare, printNumber, printShare } from '../../../base/units/print';
import { printDay, printMonth } from '../../../base/units/print-day';
import type { ClusterRow, OverviewResult } from '../../../model/results/overview/overview-result';
import { deadlineName, dueText } from '../../../model/results/size/dates';
import type { Cell, Table } from '../../summary';
import { leftColumn, markedValue, rightColumn, withoutEmptyColumns } from '../parts';
import { componentName } from '../size/budgets';

const headings = {
  cluster: tr('Cluster'),
  survives: tr('Survives the loss of'),
  narrowSurvives: tr('Survives'),
  disks: tr('Disks used'),
  lasts: tr('Nodes last until'),
  findings: tr('Findings'),
  cost: tr('{currency} a month'),
  costs: tr('Cost a month'),
  order: trAs('when to order', 'Order'),
  what: trAs('to order', 'What'),
  needed: tr('Needed'),
};

const messages = {
  unusable: tr('files cannot be used'),
  base: tr('see below'),
  orLater: tr('{when} or later'),
  yearOrLater: tr('{year} or later'),
  enough: tr('no end in sight'),
  fewNow: tr('now (too few {names})'),
  limit: tr('limit {share}'),
  short: tr('may run short'),
  unknown: tr('unknown'),
  noGrowth: tr('growth unknown'),
  oneError: tr('1 error'),
  errors: tr('{count} errors'),
  oneUncounted: tr('1 setting to review'),
  uncounted: tr('{count} settings to review'),
  oneWarning: tr('1 warning'),
  warnings: tr('{count} warnings'),
};

/** Returns one row for each cluster. A column that no cluster fills is left out. */
export function clustersTable(result: OverviewResult, language: Language): Table {
  const { clusters, costsPerMonth } = result;
  const format = formatIn(language);
  const [first, second] = costsPerMonth;
  const rows = clusters.map((row): Cell[] => {
    const { label, path, survival, diskUse, diskStatus, stores, costPerMonth, currency } = row;
    const share = diskUse === null ? '' : render(printShare(diskUse, 'rough'), language);
    const text = diskStatus === null ? share : markedValue(diskStatus, share).text;
    return [
      {
        text: label,
        source: { path, line: 0 },
        note: row.leftOut.length > 0 ? format(messages.base) : undefined,
      },
      survival
        ? markedValue(survival.status, survival.text)
        : markedValue(row.outcome.status, format(messages.unusable)),
      stores === null ? '' : printNumber(stores),
      diskUse === null
        ? ''
        : {
            text,
            bar: Math.min(1, diskUse),
            status: diskStatus ?? undefined,
            note: diskLimitNote(row, language),
          },
      lastingCell(row, result, language),
      findingsCell(row, language),
      costPerMonth === null ? '' : printNumber(Math.round(costPerMonth)) + (second ? ` ${currency}` : ''),
    ];
  });
  const columns = [
    leftColumn(format(headings.cluster)),
    {
      ...leftColumn(format(headings.survives)),
      narrow: { text: format(headings.narrowSurvives), sentence: '' },
    },
    rightColumn('TiKV'),
    rightColumn(format(headings.disks)),
    leftColumn(format(headings.lasts)),
    leftColumn(format(headings.findings)),
    rightColumn(format(second ? headings.costs : headings.cost, { currency: first?.currency ?? '' })),
  ];
  return withoutEmptyColumns({ columns, rows });
}

/** Says how full the disks may get. */
export function diskLimitNote({ diskLimit }: ClusterRow, language: Language): string | undefined {
  return diskLimit === null
    ? undefined
    : formatIn(language)(messages.limit, { share: printMostShare(diskLimit) });
}

function lastingCell(row: ClusterRow, { orders, today }: OverviewResult, language: Language): Cell {
  const { capacity, enoughUntil, horizon, problem, outcome } = row;
  const format = formatIn(language);
  if (problem !== null || capacity === 'no-workload') return '';
  if (capacity === 'unknown') return markedValue('unknown', format(messages.unknown));
  if (capacity === 'no-growth') return markedValue('unknown', format(messages.noGrowth));
  if (capacity === 'enough') {
    if (horizon === null) return format(messages.enough);
    const year = horizon.slice(0, 4);
    return today?.startsWith(year)
      ? format(messages.orLater, { when: printMonth(horizon) })
      : format(messages.yearOrLater, { year });
  }
  const status = outcome.status === 'failed' && outcome.topic === 'capacity' ? 'failed' : 'warning';
  if (enoughUntil === null) return markedValue(status, format(messages.short));
  if (today === null) return markedValue(status, render(printDay(enoughUntil), language));
  const days = daysBetween(today, enoughUntil);
  if (days > 0) return markedValue(status, render(deadlineName(days, today), language));
  const names = orders.flatMap(({ cluster, component, neededBy }) =>
    cluster === row.name && neededBy !== null && neededBy <= today ? componentName(component, language) : [],
  );
  return markedValue(status, format(messages.fewNow, { names: listOf([...new Set(names)]) }));
}

/** Counts the errors, or else the warnings, or else the uncounted values that make things worse. It may be empty. */
export function findingsCell({ errors, warnings, uncounted }: ClusterRow, language: Language): Cell {
  const format = formatIn(language);
  if (errors > 0)
    return {
      text: format(errors === 1 ? messages.oneError : messages.errors, { count: errors }),
      status: 'failed',
    };
  if (warnings > 0)
    return format(warnings === 1 ? messages.oneWarning : messages.warnings, { count: warnings });
  const { size: count } = new Set(uncounted.flatMap(({ key, isWorse }) => (isWorse ? key : [])));
  return count > 0 ? format(count === 1 ? messages.oneUncounted : messages.uncounted, { count }) : '';
}

/** Says when something is due, such as `now` or `by 1 March 2027`. It is empty without a date. */
export function dueOn(day: string | null, today: string | null, language: Language): string {
  if (day === null) return '';
  return render(today === null ? printDay(day) : dueText(daysBetween(today, day), today), language);
}

/** Returns one row for each purchase, the earliest first. */
export function allOrdersTable({ orders, clusters, today }: OverviewResult, language: Language): Table {
  const format = formatIn(language);
  const rows = orders.map(({ cluster, what, orderBy, neededBy, costPerMonth }): Cell[] => {
    const row = clusters.find(({ name }) => name === cluster);
    return [
      dueOn(orderBy, today, language),
      { text: row?.label ?? cluster, source: row && { path: row.path, line: 0 } },
      what,
      neededBy === orderBy ? '' : dueOn(neededBy, today, language),
      costPerMonth === null ? '' : `+${printNumber(Math.round(costPerMonth))} ${row?.currency ?? ''}`.trim(),
    ];
  });
  const texts = [headings.order, headings.cluster, headings.what, headings.needed];
  const columns = [...texts.map((title) => leftColumn(format(title))), rightColumn(format(headings.costs))];
  return withoutEmptyColumns({ columns, rows });
}
