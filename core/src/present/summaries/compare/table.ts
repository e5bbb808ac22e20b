/** Builds the table of a comparison, with a column for each option. */

import { stepCount } from '../../../answers/change/step-count';
import { sum } from '../../../base/collections/sum';
import { formatIn, type Language, render, type Template, tr, trAs } from '../../../base/messages/message';
import { printDuration, printNumber, printWait } from '../../../base/units/print';
import type { Waits } from '../../../model/network/waits';
import { levelWord } from '../../../model/results/names';
import type { ComparedOption, CompareResult } from '../../../model/results/proposal/compare-result';
import type { TroubleKind } from '../../../model/results/proposal/option-trouble';
import type { Component } from '../../../model/results/resource';
import { remarksOf } from '../../../model/results/statements/remark';
import { componentNames } from '../../../model/sizing/components';
import { type Cell, type Table, toValue, type Value } from '../../summary';
import { leftColumn, markedValue } from '../parts';
import { repairRoomCell, roomCell, roomTitle, showsRoom } from './room';
import { toldCauses } from './survival';
import { differsInWaits, namesWaits, showsWaits } from './waits';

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
  lossWait: tr('Wait of a write after a failure'),
  without: tr('{time} while site {site} is down'),
  assumed: tr('{time} (assumed distances)'),
  repairRoom: tr('Automatic repair works up to'),
  outage: tr('Outage in a year'),
  fatal: tr('{effect}, if {level} {name} fails'),
  severalFatal: tr('outage if {level} {names} fails'),
  noLevel: tr('the files show no second {level}'),
  enoughNow: tr('enough if nothing grows'),
  risky: tr('{steps}, with a risk'),
  unproved: tr('{steps}, safety unknown'),
  equalRow: tr('1 more row is equal'),
  equalRows: tr('{count} more rows are equal'),
  until: tr('Capacity lasts until'),
  capacity: tr('Capacity'),
  enoughUntil: tr('enough until {until}'),
  enoughFor: tr('enough for {until}'),
  shortNow: tr('not enough'),
  shortByEstimate: tr('too little, by an estimate'),
  cost: tr('Cost a month'),
  costs: tr('{today} {currency} now, {cost} in {months} months'),
  errors: tr('Errors in the files'),
  change: tr('Change plan'),
  noWay: tr('No safe way'),
  onlyRisks: tr('No steps, but a risk'),
  nothing: tr('no steps needed'),
};

type Loss = ComparedOption['losses'][number];

export interface ComparedRow {
  readonly title: string;
  readonly cells: readonly Cell[];
  /** True if all options have the same cell, apart from noise. */
  readonly isAlike: boolean;
  /** True if that cell also shows no failure or doubt that matters. Every screen folds such a row away. */
  readonly isEqual: boolean;
  /** True if the row adds little to the others, so that a first screen leaves it out. */
  readonly isImplied?: boolean;
  readonly about?: TroubleKind;
}

export interface ComparedTable {
  /** The title of each option. */
  readonly titles: readonly string[];
  readonly rows: readonly ComparedRow[];
}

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

/**
 * Returns the table, with a column for each option. A row that no option fills is left out. `standsAlone` is false if
 * statements beside the table say why the room shrinks, and why a domain may not fail.
 */
export function compareTable(result: CompareResult, language: Language, standsAlone = true): ComparedTable {
  const { options } = result;
  const format = formatIn(language);
  const time = (ms: number) => render(printDuration(ms), language);
  const row = (
    label: string | Template,
    cellOf: (option: ComparedOption) => Cell | undefined,
  ): ComparedRow[] => {
    const own = options.map((option) => (option.problem === undefined ? cellOf(option) : undefined));
    if (own.every((cell) => cell === undefined)) return [];
    const cells = own.map((cell, index) => cell ?? (options[index]?.isPending ? pendingFigure : noFigure));
    const values = cells.map(toValue);
    const isAlike =
      values.length > 1 && values.every(({ text, isNoise }) => isNoise || text === values[0]?.text);
    const isEqual = isAlike && values.every(({ status = 'ok' }) => status === 'ok');
    return [{ title: typeof label === 'string' ? label : format(label), cells, isAlike, isEqual }];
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
    ...impliedIf(!showsWaits(options), [
      ...row(messages.writeWait, wait('writeMs')),
      ...row(messages.readWait, wait('readMs')),
    ]),
    ...impliedIfPartial(
      row(
        messages.lossWait,
        ({ distantSites: { afterLoss } = {} }) =>
          afterLoss && format(messages.without, { time: printWait(afterLoss.writeMs), site: afterLoss.site }),
      ),
    ),
  ];
  const isDistant = options.some(({ distantSites }) => distantSites);
  const hasOnlyDates = options.every(({ untilMonth }) => untilMonth !== 0);
  // A first screen shows the measure of latency that the verdict uses: the waits, or else the p99.
  const comparesWaits = options.some((option) => namesWaits(options, option));
  const lossRows = ({ level, count }: Pick<Loss, 'level' | 'count'>): ComparedRow[] => {
    const lossOf = ({ losses: own }: ComparedOption) =>
      own.find((one) => rowLevel(one.level) === level && one.count === count);
    const rowOf = (title: Template, cellOf: (loss: Loss) => Value | undefined) =>
      row(format(title, { level: levelWord(level) }), (option) => {
        const loss = lossOf(option);
        if (loss || count === 2 || option.losses.length === 0) return loss && cellOf(loss);
        return `${noFigure} ${format(messages.noLevel, { level: levelWord(level) })}`;
      }).map((one): ComparedRow => {
        if (count === 1) return { ...one, about: 'survival' };
        // Few clusters survive two failures, so that is news only if an option does.
        const isImplied = options.length > 1 && !options.some(differsInPairs) && one.cells.every(isFailed);
        return { ...one, isEqual: one.isAlike, isImplied };
      });
    const failed = (text: string | undefined): Value | undefined =>
      text ? { text, status: 'failed' } : undefined;
    const worst = ({ domains, effect, status, cause }: Loss): Value => {
      const fatal = domains?.flatMap((domain) => (domain.status === 'failed' ? domain.name : []));
      const [name, other] = fatal ?? [];
      if (!fatal || name === undefined) return { text: effect, status };
      const args = { effect, name, level: levelWord(level), names: fatal.join(' / ') };
      // A statement does not give the share of the data, so an effect with a figure stays whole.
      const isTold = !standsAlone && toldCauses(result).some((one) => one === cause) && !/\d/.test(effect);
      return other === undefined && !isTold
        ? { text: format(messages.fatal, args), status }
        : markedValue('failed', format(messages.severalFatal, args));
    };
    // An outage in one cell beside offline data in another would look like a change, although both hold for both.
    const all = options.flatMap((option) => lossOf(option) ?? []);
    if (!all.some(({ parts, effect }) => parts?.service === effect) || !all.some(({ parts }) => parts?.data))
      return rowOf(count === 1 ? messages.one : messages.two, worst);
    const ofService = rowOf(messages.two, (loss) => failed(loss.parts?.service) ?? worst(loss));
    const ofData = rowOf(
      messages.twoTikv,
      ({ parts }) =>
        failed(parts?.data) ?? (parts?.isDataUp ? markedValue('ok', format(messages.dataUp)) : undefined),
    );
    const marksOf = ([one]: ComparedRow[]) => one?.cells.map((cell) => toValue(cell).status).join();
    const addsNothing = options.length > 1 && marksOf(ofData) === marksOf(ofService);
    return [...ofService, ...impliedIf(addsNothing, ofData)];
  };
  const repairRow = (level: 'store' | 'machine') =>
    row(format(messages.repair, { level: levelWord(rowLevel(level)) }), ({ repairs }) => {
      const repair = repairs?.find((one) => one.level === level);
      return repair && { text: repair.effect, status: repair.status };
    });
  const pauses = options.map(({ downtimeMs }) => downtimeMs?.mid ?? Number.NaN);
  const arePausesAlike = Math.max(...pauses) - Math.min(...pauses) <= pauseNoiseMs;
  // The reason of the verdict gives the replicas, or else the replaced machines if all counts stay.
  const tellsMeans = options.length === 2 && remarksOf(result).some(({ id }) => id === 'means');
  const counts = options.map(({ replicas, nodes }) => [replicas, ...nodes.map(({ count }) => count)].join());
  const isOnlyReplaced = tellsMeans && new Set(counts).size === 1;
  const rows = [
    ...(isDistant ? waitRows : []),
    ...impliedIf(
      (isOnlyReplaced || options.every(({ added, removed }) => added === 0 || removed === 0)) &&
        machinesFollowNodes(options),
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
    ...impliedIf(
      tellsMeans,
      row(messages.replicas, ({ replicas }) => replicas?.toString()),
    ),
    ...[...losses.values()].sort((a, b) => a.count - b.count).flatMap(lossRows),
    ...impliedIfPartial(repairRow('store')),
    ...(options.some(({ repairs: [store, machine] = [] }) => machine && machine.effect !== store?.effect)
      ? repairRow('machine')
      : []),
    ...row(messages.replication, ({ staysSynchronous: stays }) =>
      stays === undefined
        ? undefined
        : markedValue(stays ? 'ok' : 'warning', format(stays ? messages.synchronous : messages.asynchronous)),
    ),
    ...impliedIfPartial(
      row(
        format(messages.pause, { level: levelWord(rowLevel(planned?.level ?? 'machine')) }),
        ({ downtimeMs, losses: own }) =>
          downtimeMs?.mid &&
          own.some(
            ({ isPlanned, level }) => isPlanned && planned && rowLevel(level) === rowLevel(planned.level),
          )
            ? { text: time(downtimeMs.mid), isNoise: arePausesAlike }
            : undefined,
      ),
    ),
    ...row(messages.outage, ({ yearlyOutageMs: ms }) => (ms === undefined ? undefined : time(ms))),
    ...(!isDistant && options.some(differsInWaits) ? impliedIf(!comparesWaits, waitRows) : []),
    ...impliedIf(options.length > 1 && (comparesWaits || !options.some(differsInWaits)), [
      ...row(messages.write, latency('writeMs')),
      ...row(messages.read, latency('readMs')),
    ]),
    // An overloaded option has no such figure, and the reason says so.
    ...impliedIf(
      options.slice(1).some(({ mostQps, outcome }) => mostQps === null && outcome.decidedBy === 'load'),
      row(messages.mostQps, ({ mostQps }) =>
        mostQps === null ? undefined : printNumber(Number(mostQps.toPrecision(2))),
      ),
    ),
    ...impliedIf(!showsRoom(options), [
      ...row(roomTitle(options, language), (option) => roomCell(option, options, language, standsAlone)),
      ...row(messages.repairRoom, (option) => repairRoomCell(option, options, language)),
    ]),
    ...row(
      hasOnlyDates ? messages.until : messages.capacity,
      ({ untilMonth, until, isShortByEstimate, outcome }) => {
        if (isShortByEstimate) return { text: format(messages.shortByEstimate), status: 'warning' };
        if (untilMonth === 0) return { text: format(messages.shortNow), status: 'failed' };
        if (hasOnlyDates) return until || undefined;
        if (until) return format(untilMonth === null ? messages.enoughFor : messages.enoughUntil, { until });
        return outcome.status === 'ok' ? format(messages.enoughNow) : undefined;
      },
    ).map((one): ComparedRow => ({ ...one, about: 'capacity' })),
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
        ).map((one): ComparedRow => ({ ...one, about: 'files' }))
      : []),
    // No change leads to today’s cluster, so that cell is empty and not unknown.
    ...row(messages.change, ({ change }) =>
      change ? markedValue(change.outcome.status, changeText(change, language)) : undefined,
    ).map((one) => ({ ...one, cells: one.cells.with(0, '') })),
  ];
  const titles = options.map(({ name }, index) =>
    index === 0
      ? format(messages.today)
      : name.length > maxTitleLength
        ? `…${name.slice(1 - maxTitleLength).replace(/^[^/]*\//, '/')}`
        : name,
  );
  return { titles, rows };
}

export function tableOf({ titles, rows }: ComparedTable): Table {
  return {
    columns: ['', ...titles].map(leftColumn),
    rows: rows.map(({ title, cells }) => [title, ...cells]),
  };
}

function impliedIf(isImplied: boolean, rows: readonly ComparedRow[]): ComparedRow[] {
  return rows.map((row) => (isImplied ? { ...row, isImplied } : row));
}

/** A figure that some option lacks compares nothing. The rows on failures say why it has none. */
function impliedIfPartial(rows: readonly ComparedRow[]): ComparedRow[] {
  return rows.flatMap((row) => impliedIf(row.cells.includes(noFigure), [row]));
}

function isFailed(cell: Cell): boolean {
  return toValue(cell).status === 'failed';
}

function differsInPairs({ gains, drawbacks }: ComparedOption): boolean {
  return [...gains, ...drawbacks].some(({ loss }) => loss?.count === 2);
}

/** Returns true if the options differ by one machine for each node, so that the counts of nodes tell the machines. */
function machinesFollowNodes(options: readonly ComparedOption[]): boolean {
  const surpluses = options.map(
    ({ machines, nodes }) => (machines ?? 0) - sum(nodes.map(({ count }) => count)),
  );
  return new Set(surpluses).size === 1;
}

/** Returns words such as `5 more rows are equal`, or undefined if no row is. */
export function equalRowsText({ rows }: ComparedTable, language: Language): string | undefined {
  const count = rows.filter(({ isEqual }) => isEqual).length;
  return count === 0
    ? undefined
    : formatIn(language)(count === 1 ? messages.equalRow : messages.equalRows, { count });
}

/** Returns the steps of a change plan with their time, or why there is none. */
export function changeText(
  { ok, steps, minutes, timeAssumes, outcome, risk }: NonNullable<ComparedOption['change']>,
  language: Language,
): string {
  if (!ok || minutes === null) return formatIn(language)(messages.noWay);
  if (steps === 0 && outcome.status === 'ok') return formatIn(language)(messages.nothing);
  if (steps === 0)
    return outcome.status === 'warning' ? formatIn(language)(messages.onlyRisks) : outcome.headline;
  const count = stepCount(steps, minutes.mid, timeAssumes);
  // A warning without a risk is for stores that add no room, which the comparison says itself.
  if (outcome.status === 'ok' || (outcome.status === 'warning' && !risk)) return render(count, language);
  return formatIn(language)(outcome.status === 'unknown' ? messages.unproved : messages.risky, {
    steps: count,
  });
}
