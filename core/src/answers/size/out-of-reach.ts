/** Detects plans that no number of machines can meet. */

import { type Message, message, tr } from '../../base/messages/message';
import { printNumber, printShare } from '../../base/units/print';
import { isBeyond } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import { resourceNames } from '../../model/results/resource';
import { type Trouble, trouble } from '../../model/results/verdict';
import { componentNames, roleOf, scopeName } from '../../model/sizing/components';
import type { Demand } from '../../model/sizing/demand';
import type { Outlook } from '../../model/sizing/work';
import { reserveShortageOf } from '../conditions/reserve-shortage';
import { countersOf, type NodeCounter } from './count-nodes';
import { maxMachines } from './search';

const messages = {
  noCount: tr('No number of {name} is enough'),
  resource: tr(
    'No number of such {component} nodes is enough: with {most} machines, the limit of Regionwise, {resource} is still {use} used. Check the hardware and the workload in the plan file.',
  ),
  stuck: tr(
    'No number of such {component} nodes is enough: the {resource} of {scope} stays {use} used, because new nodes take none of its work. Check its labels and the placement rules.',
  ),
  deadline: tr(
    'No number of {component} nodes finishes the queries of `workload.analytics` in time. Even with {most} machines, the limit of Regionwise, `within` must be {factor} times as long.',
  ),
  replicas: tr(
    'The replicas need more than {most} machines with {component}, the limit of Regionwise. Check their number.',
  ),
  highEstimate: tr(
    'The range of {component} ends at {most} machines, the limit of Regionwise. More may be needed.',
  ),
};

/**
 * Returns why even the largest node counts are not enough for this outlook, or undefined if some count is enough. A
 * `NodeCounter` searches for the node count of one component.
 */
export function outOfReach(
  counters: readonly NodeCounter[],
  demand: Demand,
  outlook: Outlook,
): Message | undefined {
  const unsatisfied = counters.find(({ smallest }) => !smallest(outlook).isAccepted);
  // Find the first shortage that remains: a resource over its limit, or too few nodes for the replicas.
  const [shortage] = unsatisfied?.search.lacks(unsatisfied.smallest(outlook).counts, demand, outlook) ?? [];
  if (shortage === undefined) return undefined;
  const args = { component: componentNames[shortage.component], most: printNumber(maxMachines) };
  if (outlook.end === 'high') return message(messages.highEstimate, args);
  if (!('resource' in shortage)) return message(messages.replicas, args);
  if (shortage.isDeadline) return message(messages.deadline, { ...args, factor: printNumber(shortage.use) });
  const isOneNode = shortage.scope !== roleOf(shortage.component) && !isBeyond(shortage.mean, shortage.limit);
  return message(isOneNode ? messages.stuck : messages.resource, {
    ...args,
    scope: scopeName(shortage.scope),
    resource: message(resourceNames[shortage.resource]),
    use: printShare(shortage.use),
  });
}

/** Returns the trouble if no number of some component's nodes is enough in `month`. */
export function noCountTrouble(described: Description, month: number): Trouble | undefined {
  const counter = countersOf(described, described.demand).find(
    ({ smallest }) => !smallest({ month, end: 'mid' }).isAccepted,
  );
  if (counter === undefined) return undefined;
  const reserve = counter.component === 'tikv' ? reserveShortageOf(described) : undefined;
  return trouble(
    'failed',
    reserve?.headline ?? message(messages.noCount, { name: componentNames[counter.component] }),
  );
}
