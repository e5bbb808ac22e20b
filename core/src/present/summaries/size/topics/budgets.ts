/** Lays out what fills the memory, the disks and S3. Machines and processes with equal figures share their rows. */

import { groupBy } from '../../../../base/collections/maps';
import { sum } from '../../../../base/collections/sum';
import { formatIn, type Language, tr } from '../../../../base/messages/message';
import { punctuation } from '../../../../base/messages/punctuation';
import { partNames } from '../../../../model/budgets/part-names';
import { type Budget, type BudgetPart, budgetMark } from '../../../../model/results/budget';
import type { SizeResult } from '../../../../model/results/size-result';
import { countedName } from '../../../../model/sizing/components';
import type { Cell, Section } from '../../../summary';
import { leftColumn, markedValue, rightColumn } from '../../parts';
import {
  budgetAtHorizon,
  componentName,
  isMainPartKnown,
  printBudgetBytes,
  printUsedOfTotal,
  unitFamilyOf,
} from '../budgets';
import { printEstimate } from './estimate';

const messages = {
  memory: tr('What fills the memory'),
  disk: tr('What fills each disk'),
  free: tr('A total includes the space that stays free for a repair and as a reserve.'),
  part: tr('Part'),
  today: tr('Today'),
  later: tr('In month {month}'),
  range: tr('Range'),
  laterRange: tr('Range in month {month}'),
  explain: tr('Name for --explain'),
  same: tr('What does not change by month {month} has only today’s figure.'),
  each: tr('Each of {count} {role}'),
  eachMachine: tr('Each of {count} machines of {role}'),
  eachDisk: tr('Each of {count} disks of {role}'),
  example: tr('{each}, such as {scope}'),
  s3: tr('S3 of TiFlash'),
  scoped: tr('{title} ({scope})'),
  eachProcess: tr('each of {count} processes'),
  limit: tr('limit of the processes'),
};

/** The range of a part matters only if it spans at least this share of the whole need. */
const notableShare = 0.05;

interface Row {
  readonly title: string;
  readonly today: Cell;
  /** Undefined if it is the same as today. */
  readonly later: Cell | undefined;
  readonly range: string;
  /** The figure that `--explain` derives this row with. */
  readonly name: string;
}

/** Returns the table of the memory, or that of the disks and S3, and the figures that it names. */
export function budgetSection(
  result: SizeResult,
  kind: 'memory' | 'disk',
  month: number,
  language: Language,
): Section & { readonly names: readonly string[] } {
  const format = formatIn(language);
  const budgets = result.budgetsToday.filter(
    ({ resource }) => (resource === 'memory') === (kind === 'memory'),
  );
  const isOfTikv = ({ components }: Budget) => Number(components.includes('tikv'));
  const sorted = budgets.toSorted((a, b) => isOfTikv(b) - isOfTikv(a));
  const rows = [...groupBy(sorted, (one) => `${one.resource} ${one.components}`).values()].flatMap((role) => {
    const drawn = role.map((budget) => ({
      budget,
      rows: budgetRows(budget, budgetAtHorizon(result, budget) ?? budget, language),
    }));
    const groups = [...groupBy(drawn, (one) => JSON.stringify(one.rows)).values()];
    return groups.flatMap((equal) => {
      const [{ budget, rows: own }] = equal;
      const count = sum(equal.map((one) => one.budget.count));
      const title = ownerText({ ...budget, count }, groups.length === 1, language);
      return own.map((row, index) => (index === 0 ? { ...row, title } : row));
    });
  });
  const known = new Set(result.figures.map(({ name }) => name));
  const grows = rows.some(({ later }) => later !== undefined);
  const hasRanges = rows.some(({ range }) => range);
  const keepsFree = budgets.some(({ parts }) => parts.some(({ name }) => name === 'reserve'));
  return {
    id: 'budgets',
    title: format(messages[kind]),
    text: [...(keepsFree ? [messages.free] : []), ...(grows ? [messages.same] : [])]
      .map((one) => format(one, { month }))
      .join(punctuation(language).sentence),
    names: rows.map(({ name }) => name),
    table: {
      columns: [
        leftColumn(format(messages.part)),
        rightColumn(format(messages.today)),
        ...(grows ? [rightColumn(format(messages.later, { month }))] : []),
        ...(hasRanges ? [leftColumn(format(grows ? messages.laterRange : messages.range, { month }))] : []),
        { ...leftColumn(format(messages.explain)), isForFlag: true },
      ],
      rows: rows.map(({ title, today, later = '', range, name }) => [
        title,
        today,
        ...(grows ? [later] : []),
        ...(hasRanges ? [range] : []),
        known.has(name) ? name : '',
      ]),
    },
  };
}

/** Says whose budget it is. With `isAll`, no other machine or disk of these components differs from it. */
function ownerText(budget: Budget, isAll: boolean, language: Language): string {
  const format = formatIn(language);
  const { resource, components, count, parts, scope } = budget;
  const isShared = ownerCount(parts) > 1 || components.length > 1;
  const role = components.map((component) => componentName(component, language)).join(' + ');
  if (count === 1)
    return format(messages.scoped, { title: resource === 's3' ? format(messages.s3) : role, scope });
  const [component] = components;
  const each =
    isShared || component === undefined
      ? format(resource === 'memory' ? messages.eachMachine : messages.eachDisk, { count, role })
      : format(messages.each, { count, role: countedName(component, count) });
  return isAll ? each : format(messages.example, { each, scope });
}

/** Counts the processes that share a machine or a disk. */
export function ownerCount(parts: readonly BudgetPart[]): number {
  return new Set(parts.flatMap((part) => part.of ?? [])).size;
}

function figureOfPart(resource: Budget['resource'], { name }: BudgetPart): string {
  if (name === 'regions') return 'pd.regionMemory';
  return `${resource}.${name.replace(/-(\w)/, (_, letter: string) => letter.toUpperCase())}`;
}

/** Returns the total, without its title, and then the parts. */
function budgetRows(budget: Budget, later: Budget, language: Language): Row[] {
  const format = formatIn(language);
  const { resource, parts, limitBytes } = budget;
  const estimate = (bytes: Budget['neededBytes']) =>
    printEstimate(bytes, 'B', unitFamilyOf(budget), language);
  const totalOf = (one: Budget): Cell => {
    const [text, status] = [printUsedOfTotal(one, one.neededBytes.mid, language), budgetMark(one)];
    return status === 'ok' || status === 'unknown' ? text : markedValue(status, text);
  };
  const unlessSame = (now: Cell, then: Cell) =>
    JSON.stringify(now) === JSON.stringify(then) ? undefined : then;
  const partRows = parts.flatMap((part) => {
    const { bytes } = later.parts.find(({ name, of }) => name === part.name && of === part.of) ?? part;
    if (part.bytes.high === 0 && bytes.high === 0) return [];
    const [now, then] = [estimate(part.bytes), estimate(bytes)];
    const row = {
      title: format(partNames[part.name]),
      today: now.value,
      later: unlessSame(now.value, then.value),
      // The range of an only part is that of the total.
      range:
        parts.length > 1 && bytes.high - bytes.low >= notableShare * later.neededBytes.mid ? then.range : '',
      name: figureOfPart(resource, part),
    };
    return { row, owner: part.of };
  });
  const isShared = ownerCount(parts) > 1;
  const merged = [...groupBy(partRows, ({ row }) => JSON.stringify(row)).values()].map((equal) => {
    const [{ row, owner }] = equal;
    const scope =
      equal.length > 1 ? format(messages.eachProcess, { count: equal.length }) : isShared && owner;
    return { ...row, title: `· ${scope ? format(messages.scoped, { title: row.title, scope }) : row.title}` };
  });
  const [today, then] = [totalOf(budget), totalOf(later)];
  return [
    {
      title: '',
      today,
      later: unlessSame(today, then),
      range: isMainPartKnown(later) ? estimate(later.neededBytes).range : '',
      name: `${resource}.needed`,
    },
    ...merged,
    ...(limitBytes === null
      ? []
      : [
          {
            title: `· ${format(messages.limit)}`,
            today: printBudgetBytes(budget, limitBytes),
            later: undefined,
            range: '',
            name: isShared ? '' : 'memory.process',
          },
        ]),
  ];
}
