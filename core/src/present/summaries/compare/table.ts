/** Builds the table of a comparison, with a column for each option. */

import { stepCount } from '../../../answers/change/step-count';
import { sum } from '../../../base/collections/sum';
import { formatIn, type Language, render, type Template, tr, trAs } from '../../../base/messages/message';
import { punctuation } from '../../../base/messages/punctuation';
import { printDuration, printNumber, printWait } from '../../../base/units/print';
import type { Waits } from '../../../model/network/waits';
import { levelWord } from '../../../model/results/names';
import { addedCost } from '../../../model/results/proposal/added-cost';
import type { ComparedOption, CompareResult } from '../../../model/results/proposal/compare-result';
import {
  assumesDisks,
  bothRooms,
  buysOnlyRepair,
  roomText,
  withoutRepair,
} from '../../../model/results/proposal/room-text';
import { differsInSpace, unsizedRatio } from '../../../model/results/proposal/space-ratio';
import type { Component } from '../../../model/results/resource';
import { componentNames } from '../../../model/sizing/components';
import { detailCell } from '../../legacy';
import { type Cell, type Table, toValue, type Value } from '../../summary';
import { leftColumn, markedValue } from '../parts';
import { differsInWaits } from './waits';

const messages = {
  today: trAs('option', 'Today'),
  replicas: tr('Replicas'),
  one: tr('One {level} fails'),
  two: tr('Two {level}s fail'),
  twoTikv: tr('Two TiKV {level}s fail'),
  dataUp: tr('data stays online'),
  repair: tr('Repair of a lost {level}'),
  replication: tr('DR auto-sync, one store down'),
  synchronous: tr('stays synchronous'),
  asynchronous: tr('turns asynchronous'),
  pause: tr('Pause if a {level} fails'),
  machineCount: tr('Machines'),
  exchanged: tr('{count} ({added} new, {removed} removed)'),
  read: tr('A read takes (p99)'),
  mostQps: tr('Highest QPS'),
  write: tr('A write takes (p99)'),
  writeWait: tr('Network wait of a write'),
  readWait: tr('Network wait of a read'),
  lossWait: tr('A write with a site down'),
  without: tr('{time} without {site}'),
  assumed: tr('{time} (assumed distances)'),
  room: tr('Room for data'),
  assumedDisks: tr('{room} (assumed disks)'),
  outage: tr('Outage in a year'),
  fatal: tr('fails without {names}'),
  equalRow: tr('1 more row is equal'),
  equalRows: tr('{count} more rows are equal'),
  until: tr('Capacity lasts until'),
  shortNow: tr('too little today'),
  shortByEstimate: tr('too little, by an estimate'),
  cost: tr('Cost a month'),
  costs: tr('{today} {currency} now, {cost} in {months} months'),
  errors: tr('Errors in the files'),
  change: tr('Getting there'),
  machines: tr('It has {count} machines instead of {before}.'),
  dearer: tr('It costs {cost} {currency} more a month.'),
  cheaper: tr('It costs {cost} {currency} less a month.'),
};

type Loss = ComparedOption['losses'][number];

/** The components that share the first row. Each other one has a row of its own. */
const mainComponents: readonly Component[] = ['tikv', 'tidb', 'pd'];

/** The cell of a figure that the files do not give. */
const noFigure = '–';

/** The cell of a figure that is still being worked out. */
export const pendingFigure = '…';

/** Election timeouts are random, so simulated pauses that differ by this much tell no options apart. */
const pauseNoiseMs = 2000;

/** The most characters of a name above a column. The end of a path tells options apart. */
const maxTitleLength = 28;

/** Returns the table, with a column for each option. A row that no option fills is left out. */
export function compareTable({ options }: CompareResult, language: Language): Table {
  const format = formatIn(language);
  const time = (ms: number) => render(printDuration(ms), language);
  const row = (label: string | Template, cellOf: (option: ComparedOption) => Cell | undefined): Cell[][] => {
    const cells = options.map((option) => (option.problem === undefined ? cellOf(option) : undefined));
    const title = typeof label === 'string' ? label : format(label);
    return cells.every((cell) => cell === undefined)
      ? []
      : [
          [
            title,
            ...cells.map((cell, index) => cell ?? (options[index]?.isPending ? pendingFigure : noFigure)),
          ],
        ];
  };
  const components = [...new Set(options.flatMap(({ nodes }) => nodes.map(({ component }) => component)))];
  const componentRows = [
    mainComponents,
    ...components.flatMap((one) => (mainComponents.includes(one) ? [] : [[one]])),
  ];
  // A manifest has machines only if it spreads its Pods over them. Both share a row, unless one option has both.
  const has = (option: ComparedOption, name: string) => option.losses.some(({ level }) => level === name);
  const joinsPods =
    options.some((one) => has(one, 'Pod')) && !options.some((one) => has(one, 'Pod') && has(one, 'machine'));
  const rowLevel = (level: string) => (joinsPods && level === 'machine' ? 'Pod' : level);
  const losses = new Map(
    options
      .flatMap((option) => option.losses)
      .map(({ count, level }) => [`${count} ${rowLevel(level)}`, { count, level: rowLevel(level) }]),
  );
  const planned = options.flatMap((option) => option.losses).find(({ isPlanned }) => isPlanned);
  const asAssumed = (option: ComparedOption, text: string) =>
    option === options[0] && options.some(({ revealsDistances }) => revealsDistances)
      ? format(messages.assumed, { time: text })
      : text;
  const latency = (key: keyof Waits) => (option: ComparedOption) => {
    const ms = option[key]?.mid;
    return ms === undefined ? undefined : asAssumed(option, time(ms));
  };
  const wait = (key: keyof Waits) => (option: ComparedOption) =>
    option.waits ? asAssumed(option, printWait(option.waits[key]).text) : undefined;
  const waitRows = [
    ...row(messages.writeWait, wait('writeMs')),
    ...row(messages.readWait, wait('readMs')),
    ...row(
      messages.lossWait,
      ({ distantSites: { afterLoss } = {} }) =>
        afterLoss && format(messages.without, { time: printWait(afterLoss.writeMs), site: afterLoss.site }),
    ),
  ];
  const isDistant = options.some(({ distantSites }) => distantSites);
  const [today] = options;
  const inMysql =
    new Set(options.flatMap(({ replicas }) => replicas ?? [])).size > 1 ||
    options.some((option) => today && differsInSpace(today, option));
  const lossRows = ({ level, count }: Pick<Loss, 'level' | 'count'>): Cell[][] => {
    const lossOf = ({ losses: own }: ComparedOption) =>
      own.find((one) => rowLevel(one.level) === level && one.count === count);
    const rowOf = (title: Template, cellOf: (loss: Loss) => Value | undefined) =>
      row(format(title, { level: levelWord(level) }), (option) => {
        const loss = lossOf(option);
        const cell = loss && cellOf(loss);
        // Few clusters survive two failures, so that is no news if all options fare alike.
        return cell && count === 2 ? { ...cell, isEssential: false } : cell;
      });
    const failed = (text: string | undefined): Value | undefined =>
      text ? { text, status: 'failed' } : undefined;
    const worst = ({ domains, effect, status }: Loss): Value => {
      const fatal = domains?.flatMap((domain) => (domain.status === 'failed' ? domain.name : []));
      return fatal?.length
        ? markedValue('failed', format(messages.fatal, { names: fatal.join(' / ') }))
        : { text: effect, status };
    };
    // An outage in one cell beside offline data in another would look like a change, although both hold for both.
    const all = options.flatMap((option) => lossOf(option) ?? []);
    if (!all.some(({ parts, effect }) => parts?.service === effect) || !all.some(({ parts }) => parts?.data))
      return rowOf(count === 1 ? messages.one : messages.two, worst);
    return [
      ...rowOf(messages.two, (loss) => failed(loss.parts?.service) ?? worst(loss)),
      ...rowOf(
        messages.twoTikv,
        ({ parts }) =>
          failed(parts?.data) ?? (parts?.isDataUp ? markedValue('ok', format(messages.dataUp)) : undefined),
      ),
    ];
  };
  const repairRow = (level: 'store' | 'machine') =>
    row(format(messages.repair, { level: levelWord(rowLevel(level)) }), ({ repairs }) => {
      const repair = repairs?.find((one) => one.level === level);
      return repair && { text: repair.effect, status: repair.status };
    });
  const pauses = options.map(({ downtimeMs }) => downtimeMs?.mid ?? Number.NaN);
  const arePausesAlike = Math.max(...pauses) - Math.min(...pauses) <= pauseNoiseMs;
  const rows = [
    ...(isDistant ? waitRows : []),
    ...detailsIf(
      options.every(({ added, removed }) => added === 0 || removed === 0) && machinesFollowNodes(options),
      row(messages.machineCount, ({ machines, added, removed }) =>
        added > 0 && removed > 0
          ? format(messages.exchanged, { count: machines ?? 0, added, removed })
          : machines?.toString(),
      ),
    ),
    ...componentRows.flatMap((inRow) =>
      row(inRow.map((component) => componentNames[component]).join(', '), ({ nodes }) =>
        inRow.map((component) => nodes.find((one) => one.component === component)?.count ?? 0).join(', '),
      ),
    ),
    ...row(messages.replicas, ({ replicas }) => replicas?.toString()),
    ...[...losses.values()].sort((a, b) => a.count - b.count).flatMap(lossRows),
    ...repairRow('store'),
    ...(options.some(({ repairs: [store, machine] = [] }) => machine && machine.effect !== store?.effect)
      ? repairRow('machine')
      : []),
    ...row(messages.replication, ({ staysSynchronous: stays }) =>
      stays === undefined
        ? undefined
        : markedValue(stays ? 'ok' : 'warning', format(stays ? messages.synchronous : messages.asynchronous)),
    ),
    ...row(
      format(messages.pause, { level: levelWord(rowLevel(planned?.level ?? 'machine')) }),
      ({ downtimeMs, losses: own }) =>
        downtimeMs?.mid &&
        own.some(
          ({ isPlanned, level }) => isPlanned && planned && rowLevel(level) === rowLevel(planned.level),
        )
          ? { text: time(downtimeMs.mid), isNoise: arePausesAlike }
          : undefined,
    ),
    ...row(messages.outage, ({ yearlyOutageMs: ms }) => (ms === undefined ? undefined : time(ms))),
    // The time of a query includes its wait.
    ...(!isDistant && options.some(differsInWaits)
      ? detailsIf(
          options.every(({ writeMs }) => writeMs),
          waitRows,
        )
      : []),
    ...row(messages.write, latency('writeMs')),
    ...row(messages.read, latency('readMs')),
    ...row(messages.mostQps, ({ mostQps }) =>
      mostQps === null ? undefined : printNumber(Number(mostQps.toPrecision(2))),
    ),
    ...row(messages.room, (option) => {
      const { holds } = option;
      if (!holds?.data) return undefined;
      const unit = {
        family: today?.byteFamily ?? 'decimal',
        inMysql,
        enlarged: unsizedRatio(today ?? option, option),
      };
      const withRepair = roomText(holds, unit);
      const without =
        options.some((other) => buysOnlyRepair(option, other)) && roomText(withoutRepair(holds), unit);
      const differs = without && render(without, language) !== render(withRepair, language);
      const room = differs ? bothRooms(without, holds, unit) : withRepair;
      return assumesDisks(holds) ? format(messages.assumedDisks, { room }) : render(room, language);
    }),
    ...row(messages.until, ({ untilMonth, until, isShortByEstimate }) => {
      if (isShortByEstimate) return { text: format(messages.shortByEstimate), status: 'warning' };
      return untilMonth === 0 ? { text: format(messages.shortNow), status: 'failed' } : until || undefined;
    }),
    ...row(messages.cost, ({ costPerMonth, bill, currency }) => {
      if (costPerMonth === null) return undefined;
      const cost = printNumber(Math.round(costPerMonth));
      const now = bill ? printNumber(Math.round(bill.today)) : cost;
      return bill && now !== cost
        ? format(messages.costs, { today: now, currency, cost, months: bill.months })
        : `${cost} ${currency}`;
    }),
    ...(options.some(({ errors }) => errors)
      ? row(messages.errors, ({ errors }) =>
          errors ? { text: String(errors), status: 'failed' } : errors?.toString(),
        )
      : []),
    // No change leads to today’s cluster, so that cell is empty and not unknown.
    ...row(messages.change, ({ change }) =>
      change ? markedValue(change.outcome.status, changeText(change, language)) : undefined,
    ).map((cells) => cells.with(1, '')),
  ];
  const titles = options.map(({ name }, index) =>
    index === 0
      ? format(messages.today)
      : name.length > maxTitleLength
        ? `…${name.slice(1 - maxTitleLength).replace(/^[^/]*\//, '/')}`
        : name,
  );
  return { columns: ['', ...titles].map(leftColumn), rows };
}

/** Marks rows as details, which a first screen leaves out because other rows imply them. */
function detailsIf(isDetail: boolean, rows: readonly Cell[][]): Cell[][] {
  return rows.map(([title = '', ...cells]) => [isDetail ? detailCell(title) : title, ...cells]);
}

/** Returns true if the options differ by one machine for each node, so that the counts of nodes tell the machines. */
function machinesFollowNodes(options: readonly ComparedOption[]): boolean {
  const surpluses = options.map(
    ({ machines, nodes }) => (machines ?? 0) - sum(nodes.map(({ count }) => count)),
  );
  return new Set(surpluses).size === 1;
}

/** Returns true if a screen folds a row away: all options have the same cell, apart from noise, and it shows no essential failure or doubt. */
export function isEqualRow([, ...cells]: readonly Cell[]): boolean {
  const values = cells.map(toValue);
  return (
    values.length > 1 &&
    values.every(
      ({ text, status = 'ok', isEssential = status !== 'ok', isNoise }) =>
        (isNoise || text === values[0]?.text) && !isEssential,
    )
  );
}

/** Returns words such as `5 more rows are equal`, or undefined if no row is. */
export function equalRowsText({ rows }: Table, language: Language): string | undefined {
  const count = rows.filter(isEqualRow).length;
  return count === 0
    ? undefined
    : formatIn(language)(count === 1 ? messages.equalRow : messages.equalRows, { count });
}

/** Returns a sentence such as `9 more machines, for 5,310 USD more a month.`, or undefined if neither differs. */
export function compareCost({ options }: CompareResult, language: Language): string | undefined {
  const [today, last] = [options[0], options.at(-1)];
  if (!today || !last || today.machines === null || last.machines === null) return undefined;
  const format = formatIn(language);
  const machines = last.machines - today.machines;
  const cost = addedCost(today, last, 'whole') ?? 0;
  const parts = [
    machines !== 0 && format(messages.machines, { count: last.machines, before: today.machines }),
    cost !== 0 &&
      format(cost > 0 ? messages.dearer : messages.cheaper, {
        cost: printNumber(Math.abs(cost)),
        currency: last.currency,
      }),
  ];
  return parts.filter(Boolean).join(punctuation(language).sentence) || undefined;
}

function changeText(
  { ok, steps, minutes, timeAssumes, outcome }: NonNullable<ComparedOption['change']>,
  language: Language,
): string {
  if (!ok || steps === 0 || minutes === null) return outcome.headline;
  return render(stepCount(steps, minutes.mid, timeAssumes), language);
}
