/** Detects plans that no number of machines can meet. */

import { type Message, message, tr } from '../../base/messages/message';
import { printNumber, printShare } from '../../base/units/print';
import { isBeyond } from '../../model/capacity/usage';
import { resourceNames } from '../../model/results/resource';
import { componentNames, roleOf, scopeName } from '../../model/sizing/components';
import type { Demand } from '../../model/sizing/demand';
import type { Outlook } from '../../model/sizing/work';
import type { Counter } from './count-nodes';
import { maxMachines } from './search';

const messages = {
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
 * `Counter` searches for the node count of one component.
 */
export function outOfReach(
  counters: readonly Counter[],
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
