/** Builds the main table of the `size` command: the nodes that each role has and needs, and how full they are. */

import { isShortage } from '../../../answers/conditions/shortage';
import { shownCount } from '../../../answers/size/order';
import { costIn, inWholeUnits, machineLine } from '../../../answers/size/prices/bill';
import { serviceStatus } from '../../../answers/size/verdict/out-of-service';
import { sum } from '../../../base/collections/sum';
import { formatIn, type Language, message, render, tr, trAs } from '../../../base/messages/message';
import { punctuation } from '../../../base/messages/punctuation';
import { printHardwareBytes, printMostShare, printNumber, printShare } from '../../../base/units/print';
import { type Budget, storeComponents } from '../../../model/results/budget';
import { shortageMark } from '../../../model/results/outcome';
import { countAfter } from '../../../model/results/proposal/saving';
import { chosenRemedy, type Remedy, type RemedyChoice } from '../../../model/results/remedy';
import type { Component } from '../../../model/results/resource';
import { dateAfter, monthName } from '../../../model/results/size/dates';
import type { Need, QuickSizeResult, SizeResult } from '../../../model/results/size-result';
import { roleOf } from '../../../model/sizing/components';
import { type Cell, type Table, toValue } from '../../summary';
import { benefitCell } from '../memory/benefits';
import { leftColumn, markedValue, rightColumn, withoutEmptyColumns } from '../parts';
import { serviceCosts } from '../service-costs';
import {
  budgetUseCell,
  componentName,
  fullestBudget,
  isMainPartKnown,
  tidbMemoryText,
  usedBytesOf,
} from './budgets';
import { storeDisks } from './key-figures';
import { nearShare } from './limits';
import { horizonMonthsOf } from './lines';

const messages = {
  role: tr('Role'),
  has: tr('Have'),
  needs: tr('Need'),
  needsBy: tr('Need by {when}'),
  needsAreFor: tr('“Need” is the count for {when}.'),
  cpuToday: tr('CPU today'),
  memoryToday: tr('Memory today'),
  diskToday: tr('Disk today'),
  machineMemory: tr('Machine’s memory today'),
  fullestDisk: tr('Fullest disk today'),
  assumed: tr('Each node (assumed)'),
  takes: tr('Total usable capacity'),
  notSized: trAs('needed count', 'unknown'),
  useUnknown: tr('{total}, use unknown'),
  memoryUnknown: tr('The memory use of {name} is unknown.'),
  memory: tr('Memory'),
  disk: tr('Disk'),
  cost: tr('{currency} a month'),
  total: tr('Total'),
  outOfService: tr('+{count} out'),
  ofCores: tr('{share} of {cores} cores'),
  about: tr('about {share}'),
  full: tr('{share} full'),
  withLimit: tr('{fill}, limit {limit}'),
  needed: tr('{use} needed'),
  forData: tr('at least {count}'),
  enoughForData: tr('{count} are enough for the data'),
  shared: tr('shared with {name}'),
};

/** A reader notices a fullest disk that is this many times as full as the average. */
const unevenFactor = 1.15;

/** Disks that differ by less than this share look alike, however empty they are. */
const leastGap = 0.05;

/** A first screen leaves out the cells that change nothing for the user. */
type Extent = 'first' | 'all';

const isMarked = (cell: Cell) => toValue(cell).status !== undefined;

/**
 * Returns one row for each role, without prices. CPU, memory and disk are today's use on the fullest node.
 * Memory or a disk that roles share is shown once. Without a workload, the table says what each role takes.
 */
export function roleTable(
  result: QuickSizeResult,
  language: Language,
  extent: Extent = 'all',
): Table & { components: Component[] } {
  const { needs, budgetsToday } = result;
  const holdings = result.unread ? undefined : result.holdings;
  const format = formatIn(language);
  const components = [
    ...new Set([...needs.map((need) => need.component), ...budgetsToday.flatMap((one) => one.components)]),
  ];
  const budgetOf = (resource: 'memory' | 'disk', component: Component) =>
    fullestBudget(
      budgetsToday.filter((one) => one.resource === resource && one.components.includes(component)),
    );
  const budgetCell = (resource: 'memory' | 'disk', component: Component): Cell => {
    const budget = budgetOf(resource, component);
    // TiDB keeps no data, so the little room that its logs need is not worth a cell.
    const isOfLogs = resource === 'disk' && component === 'tidb' && budget?.totalBytes === null;
    if (budget === undefined || isOfLogs) return '';
    // Without a size, such a budget could only show a question mark, or what an idle process needs.
    const hasNoSize = (budget.totalBytes ?? budget.advisedBytes ?? budget.requestedBytes) === undefined;
    if (
      hasNoSize &&
      !isShortage(budget.status) &&
      (holdings ? !(resource === 'disk' && component === 'monitoring') : !isMainPartKnown(budget))
    )
      return '';
    const first = components.find(
      (other) => budget.components.includes(other) && budgetOf(resource, other)?.scope === budget.scope,
    );
    if (first !== undefined && first !== component)
      return format(messages.shared, { name: componentName(first, language) });
    const benefit = result.memoryBenefits.find(
      ({ scope, role }) => scope === budget.scope && role === component,
    );
    // `--all` has the use. Without a workload, TiDB's row has only sizes.
    if (benefit && resource === 'memory' && extent === 'first' && !(holdings && component === 'tidb'))
      return benefitCell(benefit, language);
    // The load decides what PD and TiFlash use, so their share without one would say nothing.
    const isTiflash = roleOf(component) === 'tiflash';
    const isIdle = holdings
      ? component === 'pd' || isTiflash
      : isTiflash &&
        resource === 'memory' &&
        needs.some((one) => one.component === component && one.because === null);
    // TiDB's limit is no use. Its estimate leaves out large queries, so only a measurement gives a share.
    const hasOnlyLimit =
      extent === 'first' &&
      !result.memoryUse.some(({ role }) => role === 'tidb') &&
      tidbMemoryText(budget, [], language) !== undefined;
    const isUseUnknown = (isIdle || hasOnlyLimit || !isMainPartKnown(budget)) && !isShortage(budget.status);
    if (!isUseUnknown || !budget.totalBytes) {
      const cell = budgetUseCell(result, budget, language);
      if (holdings || extent === 'all') return cell;
      const { status } = toValue(cell);
      if (hasOnlyLimit && status && budget.totalBytes)
        return markedValue(
          status,
          format(messages.useUnknown, { total: printHardwareBytes(budget.totalBytes) }),
        );
      // Under the heading "today", a demand above the size must not read as a use.
      const isAbove = budget.totalBytes && usedBytesOf(budget) > budget.totalBytes;
      return isAbove && tidbMemoryText(budget, result.memoryUse, language) === undefined
        ? { ...toValue(cell), text: format(messages.needed, { use: toValue(cell).text }) }
        : cell;
    }
    const total = printHardwareBytes(budget.totalBytes);
    // Without a workload, the columns have only sizes.
    if (holdings) return total;
    const text = format(messages.useUnknown, { total });
    const sentence = format(messages.memoryUnknown, { name: componentName(component, language) });
    return resource === 'memory' ? { text, narrow: { text: total, sentence } } : text;
  };
  const row = (component: Component): Cell[] => {
    const need = needs.find((one) => one.component === component);
    if (result.unread)
      return [componentName(component, language), need ? printNumber(need.present) : '', '?', '', '', ''];
    const fill = statedFillCell(result, component, language) ?? budgetCell('disk', component);
    const disk = component === 'tikv' && !holdings ? withLimit(fill, result, language) : fill;
    const budget = budgetOf('disk', component);
    const isNearlyFull = budget?.totalBytes && usedBytesOf(budget) >= nearShare * budget.totalBytes;
    // The disk of a role that holds no table data is news only if it has a mark or is nearly full.
    const isNews = storeComponents.includes(component) || isMarked(disk) || isNearlyFull;
    const [has = '', needed = ''] = need ? countCells(need, neededCount(result, need), language) : [];
    const cpu = cpuCell(result, component, language);
    // Without a load, TiKV's count says nothing about its CPU.
    const isForData =
      extent === 'first' && component === 'tikv' && result.outcome.decidedBy === 'query-load' && cpu === '';
    // Spare stores stay in the count unless a saving is advised, but the data does not need them.
    const hasSpare = need !== undefined && need.count.mid < neededCount(result, need);
    return [
      componentName(component, language),
      has,
      isForData && need?.because && !need.short
        ? format(hasSpare ? messages.enoughForData : messages.forData, { count: toValue(needed).text })
        : needed,
      cpu,
      budgetCell('memory', component),
      isNews || extent === 'all' ? disk : '',
    ];
  };
  const month = horizonMonthsOf(result);
  const grows = needs.some(({ short }) => short) && result.dataGrowth > 1;
  const when = grows && monthName({ month, date: dateAfter(result.today, month) });
  // A disk of unknown size shows the size to buy, which is no figure of today.
  const hasDiskToBuy =
    extent === 'first' &&
    budgetOf('disk', 'tikv')?.totalBytes === null &&
    !statedFillCell(result, 'tikv', language);
  const memories = components.flatMap((one) => (one !== 'monitoring' && budgetOf('memory', one)) || []);
  const hasMemoryToBuy =
    extent === 'first' && memories.some(({ advisedBytes }) => advisedBytes !== undefined);
  // The first of the roles on a machine has the figure for all of them.
  const isShared = memories.some(
    (one) => one.components.filter((other) => other !== 'monitoring').length > 1,
  );
  const memoryToday = isShared ? messages.machineMemory : messages.memoryToday;
  const diskToday = meanOfUnevenDisks(result) === undefined ? messages.diskToday : messages.fullestDisk;
  const columns = [
    leftColumn(format(messages.role)),
    rightColumn(format(messages.has)),
    when
      ? {
          ...leftColumn(format(messages.needsBy, { when })),
          narrow: { text: format(messages.needs), sentence: format(messages.needsAreFor, { when }) },
        }
      : leftColumn(format(messages.needs)),
    rightColumn(holdings ? 'CPU' : format(messages.cpuToday)),
    leftColumn(format(holdings || hasMemoryToBuy ? messages.memory : memoryToday)),
    leftColumn(format(holdings || hasDiskToBuy ? messages.disk : diskToday)),
  ];
  if (holdings === undefined) return { columns, rows: components.map(row), components };
  const { comma } = punctuation(language);
  const rows = components.map((component) => {
    const [name = '', has = '', needed = '', ...uses] = row(component);
    const own = holdings.filter((holding) => holding.component === component);
    const isCounted = needs.some(
      (need) => need.component === component && (need.short || need.because === 'cpu'),
    );
    // On a first screen, the headline has these figures.
    const isInHeadline =
      extent === 'first' && result.outcome.decidedBy === 'nodes' && roleOf(component) !== 'tiflash';
    const takes = isInHeadline ? '' : own.flatMap(({ amount }) => amount ?? []).join(comma);
    return [name, has, isCounted ? needed : '', ...uses, own[0]?.assumed.join(comma) ?? '', takes];
  });
  const more = [messages.assumed, messages.takes].map((title) => leftColumn(format(title)));
  return { ...withoutEmptyColumns({ columns: [...columns, ...more], rows }), components };
}

/** Returns the table of the roles, with their costs and the total. */
export function needsTable(result: SizeResult, language: Language, extent: Extent): Table {
  const { needs, costPerMonth: total, currency = 'USD' } = result;
  const lines = result.bill.map(({ what, costPerMonth }) => ({ what, costPerMonth: costPerMonth.mid }));
  const bill = inWholeUnits(lines, Math.round(total ?? 0)).map(({ what, costPerMonth }) =>
    machineLine(what, costPerMonth),
  );
  const { columns, rows, components } = roleTable(result, language, extent);
  const format = formatIn(language);
  const costCell = (text: string): Cell[] => (total === null ? [] : [text]);
  const costOf = (component: Component) => costCell(printNumber(costIn({ bill }, component)));
  const costRow = (cost: string, ...cells: string[]) => [
    ...columns.map((_, index) => cells[index] ?? ''),
    cost,
  ];
  const printTotal = (countOf: (need: Need) => number) => printNumber(sum(needs.map(countOf)));
  return withoutEmptyColumns({
    columns: [...columns, ...(total === null ? [] : [rightColumn(format(messages.cost, { currency }))])],
    rows: [
      ...components.flatMap((component, index) => {
        const cells = rows[index] ?? [];
        // Monitoring serves no query, so it is news only with a mark. A total of costs needs all its rows, though.
        const isIdle = component === 'monitoring' && total === null && !cells.some(isMarked);
        return isIdle && extent === 'first' ? [] : [[...cells, ...costOf(component)]];
      }),
      ...serviceCosts({ bill }, format).map(({ name, cost }) => costRow(cost, name)),
      ...(total === null
        ? []
        : [
            costRow(
              printNumber(Math.round(total)),
              format(messages.total),
              printTotal(({ present, outOfService }) => present - (outOfService?.count ?? 0)),
              result.holdings ? '' : printTotal((need) => neededCount(result, need)),
            ),
          ]),
    ],
  });
}

/** Returns the mean fill of TiKV's disks if the fullest one, which the table shows, is far above it. */
export function meanOfUnevenDisks({ budgetsToday }: QuickSizeResult): number | undefined {
  const disks = budgetsToday.filter(
    ({ resource, components }) => resource === 'disk' && components.includes('tikv'),
  );
  if (disks.length < 2 || disks.some(({ totalBytes }) => !totalBytes)) return undefined;
  const mean =
    sum(disks.map((one) => one.count * usedBytesOf(one))) /
    sum(disks.map((one) => one.count * (one.totalBytes ?? 0)));
  const fullest = Math.max(...disks.map((one) => usedBytesOf(one) / (one.totalBytes ?? 1)));
  return fullest > Math.max(unevenFactor * mean, mean + leastGap) ? mean : undefined;
}

/** Adds the limit of TiKV's disks to their cell, if that shows their fill. */
function withLimit(cell: Cell, result: QuickSizeResult, language: Language): Cell {
  const limit = storeDisks(result).share === undefined ? null : result.diskLimit;
  if (!limit) return cell;
  const args = { fill: toValue(cell).text, limit: printMostShare(limit.fill) };
  return { ...toValue(cell), text: formatIn(language)(messages.withLimit, args) };
}

/** Returns TiKV's cell of the column *Disk* if only the fill of its disks is known. */
function statedFillCell(
  { uses, budgetsToday }: QuickSizeResult,
  component: Component,
  language: Language,
): Cell | undefined {
  const isOwn = ({ resource, components }: Budget) => resource === 'disk' && components.includes('tikv');
  const disk = uses.find((use) => use.component === 'tikv' && use.resource === 'disk-space');
  if (component !== 'tikv' || !disk || budgetsToday.some((one) => isOwn(one) && one.totalBytes !== null))
    return undefined;
  const text = formatIn(language)(messages.full, { share: printShare(disk.use) });
  return { text, status: disk.month === 0 ? 'failed' : undefined };
}

/** Returns the cell of the column *CPU*. It names the cores if they are assumed. */
function cpuCell({ uses, needs, outcome }: QuickSizeResult, component: Component, language: Language): Cell {
  const cpu = uses.find((use) => use.component === component && use.resource === 'cpu');
  if (cpu === undefined) return '';
  // The writes alone would make the nodes look idle.
  if (cpu.countsOnlyWrites && cpu.month === null) return formatIn(language)(messages.notSized);
  const share = printShare(cpu.use, 'rough');
  const own = needs.find((need) => need.component === component);
  const [cores, guess] = [own?.each.cores, own?.short?.guess];
  const isAssumed = outcome.conditions.some(({ rests }) =>
    rests.includes(`hardware.${roleOf(component)}.cpu`),
  );
  const rough = cpu.isEstimated && cpu.use >= 0.01 ? message(messages.about, { share }) : share;
  const use = isAssumed && cores ? message(messages.ofCores, { share, cores: printNumber(cores) }) : rough;
  return {
    text: render(cpu.use > 1 ? message(messages.needed, { use }) : use, language),
    status: cpu.month === 0 ? shortageMark({ month: 0, ...(guess && { guess }) }) : undefined,
  };
}

/** Returns the recommended option if nodes are short, and if it does more than to add them. */
export function otherThanNodes(result: QuickSizeResult): Remedy | undefined {
  return hasOptions(result) && result.recommended !== 'nodes' && result.needs.some(({ short }) => short)
    ? chosenRemedy(result)
    : undefined;
}

const hasOptions = (result: QuickSizeResult): result is QuickSizeResult & RemedyChoice =>
  'remedies' in result && result.recommended !== undefined;

/** Returns the count of a component after the saving or the recommended option, or else that of its order. */
function neededCount(result: QuickSizeResult, need: QuickSizeResult['needs'][number]): number {
  const option = need.short && otherThanNodes(result);
  if (option) return Number(option.changes.find(({ key }) => key === need.component)?.value ?? need.present);
  return countAfter(result.saving, need.component) ?? shownCount(need);
}

/** Returns the cells of the columns *Has* and *Needs*. *Has* counts only the nodes that are in service. */
function countCells(need: QuickSizeResult['needs'][number], needed: number, language: Language): Cell[] {
  // `count` is the needed number of nodes. `short` describes the shortage, and is null if there is none.
  const { present, outOfService, count, because, short } = need;
  // If the load is unknown, `count` only repeats the present number of nodes.
  const isCountKnown = because !== null || short !== null || count.mid !== present;
  return [
    outOfService === undefined
      ? printNumber(present)
      : {
          text: printNumber(present - outOfService.count),
          status: serviceStatus(outOfService) === 'ok' ? undefined : serviceStatus(outOfService),
          note: formatIn(language)(messages.outOfService, { count: outOfService.count }),
        },
    {
      text: isCountKnown ? printNumber(needed) : formatIn(language)(messages.notSized),
      status: short === null || (needed === present && count.mid > present) ? undefined : shortageMark(short),
    },
  ];
}
