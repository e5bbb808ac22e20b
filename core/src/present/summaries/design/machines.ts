/** Builds the table of a design's machines. */

import { sum } from '../../../base/collections/sum';
import { type Format, formatIn, type Language, tr, trAs } from '../../../base/messages/message';
import { printBytes, printNumber } from '../../../base/units/print';
import type { Design, DesignNodes } from '../../../model/results/design-result';
import { componentNames } from '../../../model/sizing/components';
import type { Table } from '../../summary';
import { leftColumn, rightColumn, withoutEmptyColumns } from '../parts';
import { serviceCosts } from '../service-costs';
import { componentName } from '../size/budgets';
import { machineCountOf } from './key-figures';

const messages = {
  role: tr('Role'),
  count: tr('Count'),
  added: tr('To add'),
  zones: tr('By zone'),
  machine: tr('Machine type'),
  coreCount: tr('Cores'),
  memory: tr('Memory'),
  disk: trAs('size', 'Disk'),
  USD: tr('USD a month'),
  relative: tr('Relative cost'),
  cores: tr('{cores} cores'),
  machines: tr('{machines} machines'),
  beside: tr('on the machines of {name}'),
  total: tr('Total'),
};

const printSize = (bytes: number) => printBytes(bytes, bytes % 1024 ** 3 === 0 ? 'binary' : 'decimal');

/**
 * Returns a row for each role, with its price if that is money. `types` adds the names of the machines, and `all` also
 * the zones and the relative costs.
 */
export function machineTable(design: Design, language: Language, extent: 'sizes' | 'types' | 'all'): Table {
  const { nodes, costPerMonth, costUnit } = design;
  const format = formatIn(language);
  // `machines` is set only if nodes share machines. It is 0 for nodes on the machines of another component.
  const sharesMachines = nodes.some(({ machines }) => machines !== undefined);
  const isNew = nodes.every(({ added, count }) => added === count);
  const hasCosts = costUnit === 'USD' || extent === 'all';
  const zones = extent === 'all' ? [...new Set(nodes.flatMap(({ byZone }) => Object.keys(byZone)))] : [];
  const countCells = (groups: readonly DesignNodes[]) => [
    `${sum(groups.map(({ count }) => count))}`,
    isNew ? '' : `${sum(groups.map(({ added }) => added)) || ''}`,
    zones.map((zone) => sum(groups.map(({ byZone }) => byZone[zone] ?? 0))).join(' + '),
  ];
  const machineCells = (group: DesignNodes) => {
    const { machine, machines, each, node = each } = group;
    if (machines === 0) return [machineSize(group, format), '', '', ''];
    const type = extent === 'sizes' && !sharesMachines ? '' : machine;
    return [
      machines === undefined ? type : `${machines} × ${type}`,
      printNumber(node.cores),
      printSize(node.memoryBytes),
      node.diskBytes > 0 ? printSize(node.diskBytes) : '',
    ];
  };
  const cost = (amount: number) => (hasCosts ? printNumber(amount) : '');
  const machineCount = machineCountOf(design);
  const total = [
    format(messages.total),
    ...countCells(nodes),
    sharesMachines ? format(messages.machines, { machines: machineCount }) : '',
    ...['', '', '', cost(costPerMonth)],
  ];
  const zoneNames = zones.join(' + ');
  return withoutEmptyColumns({
    columns: [
      leftColumn(format(messages.role)),
      ...[messages.count, messages.added].map((title) => rightColumn(format(title))),
      // The heading names the zones if that keeps the column narrow.
      leftColumn(zoneNames.length <= 26 ? zoneNames : format(messages.zones)),
      leftColumn(format(messages.machine)),
      ...[messages.coreCount, messages.memory, messages.disk, messages[costUnit]].map((title) =>
        rightColumn(format(title)),
      ),
    ],
    rows: [
      ...nodes.map((group) => [
        componentName(group.component, language),
        ...countCells([group]),
        ...machineCells(group),
        cost(group.costPerMonth),
      ]),
      ...serviceCosts(design, format).map((service) => [
        service.name,
        ...Array<string>(7).fill(''),
        service.cost,
      ]),
      ...(hasCosts || sharesMachines ? [total] : []),
    ],
  });
}

/**
 * Formats the size of the machine to buy, such as `16 cores, 64 GiB, 2 TB`. On Kubernetes, that is the Kubernetes Node
 * that hosts the Pod, not the Pod itself.
 */
export function machineSize(
  { machines, beside = 'tidb', each: nodeSize, node: machine = nodeSize }: DesignNodes,
  format: Format,
): string {
  const { cores, memoryBytes, diskBytes } = machine;
  if (machines === 0) return format(messages.beside, { name: componentNames[beside] });
  const parts = [
    format(messages.cores, { cores }),
    printSize(memoryBytes),
    ...(diskBytes > 0 ? [printSize(diskBytes)] : []),
  ];
  return parts.join(', ');
}
