/** Builds the main table of the `size` command: the nodes that each role has and needs, and how full they are. */

import { costIn } from '../../answers/size/bill';
import { serviceStatus } from '../../answers/size/verdict/out-of-service';
import { sum } from '../../base/collections/sum';
import { formatIn, type Language, render, tr } from '../../base/messages/message';
import { printNumber, printShare } from '../../base/units/print';
import { shortageMark } from '../../model/results/outcome';
import type { Component } from '../../model/results/resource';
import type { Need, QuickSizeResult, SizeResult } from '../../model/results/size-result';
import type { Cell, Table } from '../summary';
import { serviceCosts } from './design/bill';
import { leftColumn, rightColumn } from './parts';
import { budgetUseCell, componentName } from './size-budgets';

const messages = {
  role: tr('Role'),
  has: tr('Has'),
  needs: tr('Needs'),
  memory: tr('Memory'),
  disk: tr('Disk'),
  cost: tr('{currency} a month'),
  total: tr('Total'),
  outOfService: tr('+{count} out'),
  safe: tr('{count} to be safe'),
};

/** Returns one row for each role, without prices. CPU, memory and disk are today's use on the fullest node. */
export function roleTable(result: QuickSizeResult, language: Language): Table & { components: Component[] } {
  const { needs, uses, budgetsToday } = result;
  const format = formatIn(language);
  const components = [
    ...new Set([...needs.map((need) => need.component), ...budgetsToday.flatMap((one) => one.components)]),
  ];
  const row = (component: Component): Cell[] => {
    const need = needs.find((one) => one.component === component);
    const cpu = uses.find((use) => use.component === component && use.resource === 'cpu');
    if (result.unread)
      return [componentName(component, language), need ? printNumber(need.present) : '', '?', '', '', ''];
    return [
      componentName(component, language),
      ...(need === undefined ? ['', ''] : countCells(need, language)),
      cpu === undefined
        ? ''
        : {
            text: render(printShare(cpu.use, 'rough'), language),
            status: cpu.month === 0 ? 'failed' : undefined,
          },
      budgetUseCell(result, 'memory', component, language),
      budgetUseCell(result, 'disk', component, language),
    ];
  };
  const columns = [
    leftColumn(format(messages.role)),
    rightColumn(format(messages.has)),
    leftColumn(format(messages.needs)),
    rightColumn('CPU'),
    ...[messages.memory, messages.disk].map((heading) => leftColumn(format(heading))),
  ];
  return { columns, rows: components.map(row), components };
}

/** Returns the table of the roles, with their costs and the total. */
export function needsTable(result: SizeResult, language: Language): Table {
  const { needs, costPerMonth: total, currency = 'USD' } = result;
  const { columns, rows, components } = roleTable(result, language);
  const format = formatIn(language);
  const costCell = (text: string): Cell[] => (total === null ? [] : [text]);
  const costOf = (component: Component) => costCell(printNumber(Math.round(costIn(result, component))));
  const printTotal = (countOf: (need: Need) => number) => printNumber(sum(needs.map(countOf)));
  return {
    columns: [...columns, ...(total === null ? [] : [rightColumn(format(messages.cost, { currency }))])],
    rows: [
      ...components.map((component, index) => [...(rows[index] ?? []), ...costOf(component)]),
      ...serviceCosts(result, format).map(({ name, cost }) => [name, '', '', '', '', '', cost]),
      ...(total === null
        ? []
        : [
            [
              format(messages.total),
              printTotal(({ present, outOfService }) => present - (outOfService?.count ?? 0)),
              printTotal(({ count }) => count.mid),
              '',
              '',
              '',
              ...costCell(printNumber(total)),
            ],
          ]),
    ],
  };
}

/** Returns the cells of the columns *Has* and *Needs*. *Has* counts only the nodes that are in service. */
function countCells(need: QuickSizeResult['needs'][number], language: Language): Cell[] {
  // `count` is the needed number of nodes. `short` describes the shortage, and is null if there is none.
  const { present, outOfService, count, safeCount = 0, because, short } = need;
  // If the load is unknown, `count` only repeats the present number of nodes.
  const isCountKnown = because !== null || short !== null || count.mid !== present;
  const { low = count.mid, high = count.mid } = count;
  const range = low === high ? undefined : `${printNumber(low)}–${printNumber(high)}`;
  return [
    outOfService === undefined
      ? printNumber(present)
      : {
          text: printNumber(present - outOfService.count),
          status: serviceStatus(outOfService) === 'ok' ? undefined : serviceStatus(outOfService),
          note: formatIn(language)(messages.outOfService, { count: outOfService.count }),
        },
    {
      text: isCountKnown ? printNumber(count.mid) : '?',
      status: short === null ? undefined : shortageMark(short),
      note:
        safeCount > count.mid ? formatIn(language)(messages.safe, { count: printNumber(safeCount) }) : range,
    },
  ];
}
