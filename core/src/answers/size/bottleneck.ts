/** Describes the resource that reaches its limit first. */

import { message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printShare } from '../../base/units/print';
import { resourceNames } from '../../model/results/resource';
import type { Bottleneck, Use } from '../../model/results/size-result';
import { roleOf, scopeName } from '../../model/sizing/components';
import { dateAfter, dateRemark } from './dates';
import { type Order, reasons } from './order';

const messages = {
  never: tr('Nearest to its limit: {resource} of {scope}, with {use} used.'),
  later: tr('{scope} is limited by {resource} from month {month}{date}. It uses {use} now.'),
  now: tr('{scope} is already over its limit for {resource}, with {use} used.'),
  beforeFailure: tr('With all nodes up, {scope} uses {use} of its {resource}.'),
};

/** The figure that `--explain` derives for each component and resource. */
const figures: Readonly<Record<string, string>> = {
  'tikv disk-space': 'tikv.diskUse',
  'tikv cpu': 'tikv.cpuUse',
  'tikv regions': 'tikv.regionUse',
  'tikv restore': 'restore.time',
  'tikv iops': 'tikv.diskOperations',
  'tikv disk-bandwidth': 'tikv.diskTraffic',
  'tidb network': 'tidb.traffic',
  'tidb cpu': 'tidb.use',
  'pd timestamps': 'pd.timestampUse',
  'tiflash disk-space': 'tiflash.disk',
};

/**
 * Returns the resource that is closest to its limit. If a failure makes the limit come earlier, the sentence has the
 * date of the order, and `month` has the date with all nodes up.
 */
export function bottleneckOf(
  [first]: readonly Use[],
  orders: readonly Order[],
  today?: string,
): Unrendered<Bottleneck> | null {
  if (first === undefined) return null;
  const { scope, component, resource, use, limit, month } = first;
  const order = orders.find(
    (one) => one.component === component && one.because === resource && one.short?.allUp === false,
  );
  const template = month === null ? messages.never : month === 0 ? messages.now : messages.later;
  const date = dateAfter(today, month);
  const args = {
    date: dateRemark(date),
    resource: message(resourceNames[resource]),
    scope: scopeName(scope),
    use: printShare(use),
    month: month ?? 0,
  };
  return {
    ...first,
    date,
    figure: figureOf(first),
    share: use / limit,
    sentence: paragraph(
      order === undefined
        ? [message(template, args)]
        : [...reasons(order, today), message(messages.beforeFailure, args)],
    ),
  };
}

function figureOf({ scope, component: kind, resource }: Use): string {
  if (resource === 'memory') return scope.startsWith('machine=') ? 'memory.machineUse' : 'memory.needed';
  const component = roleOf(kind);
  return figures[`${component} ${resource}`] ?? `${component}.count`;
}
