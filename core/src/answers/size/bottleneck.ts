/** Describes the resource that reaches its limit first. */

import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printNumber, printShare } from '../../base/units/print';
import type { Sheet } from '../../engines/formula/sheet';
import { resourceNames } from '../../model/results/resource';
import { dateAfter, deadlineName } from '../../model/results/size/dates';
import type { Bottleneck, Use } from '../../model/results/size-result';
import { scopeName } from '../../model/sizing/components';
import { firstReasonOf, type Order, orderReasons } from './order';

const messages = {
  never: tr('The {resource} of {scope} is nearest to its limit, with {use} used.'),
  later: tr('{scope} is limited by {resource} from {when}. It uses {use} now.'),
  now: tr('{scope} is already over its limit for {resource}, with {use} used.'),
  regions: tr(
    'A store holds about {count} Regions. It needs tuning above {comfortable}, and becomes slow above {most}.',
  ),
  beforeFailure: tr('With all nodes up, {scope} uses {use} of its {resource}.'),
};

/**
 * Describes the first of the uses, which the caller has sorted tightest first. The result's `month` and `date` say when
 * the limit is reached with all nodes up. If a failure would bring that date forward, the result's `sentence` gives the
 * earlier date.
 */
export function bottleneckOf(
  [tightest]: readonly Use[],
  orders: readonly Order[],
  sheet: Sheet,
  today?: string,
): Unrendered<Bottleneck> | null {
  if (tightest === undefined) return null;
  const { scope, component, resource, use, limit, month } = tightest;
  // Look for an order of nodes that are needed only because this resource would run short after a failure.
  const orderDueToFailure = orders.find(
    (order) =>
      order.component === component && firstReasonOf(order) === resource && order.short?.allUp === false,
  );
  const template = month === null ? messages.never : month === 0 ? messages.now : messages.later;
  const date = dateAfter(today, month);
  const args = {
    when: deadlineName(tightest.daysLeft ?? 0, today),
    resource: message(resourceNames[resource]),
    scope: scopeName(scope),
    use: printShare(use),
  };
  return {
    ...tightest,
    date,
    share: use / limit,
    sentence: paragraph([
      ...(orderDueToFailure === undefined
        ? [message(template, args)]
        : [...orderReasons(orderDueToFailure, today), message(messages.beforeFailure, args)]),
      ...(resource === 'regions' ? [regionLimits(use, sheet)] : []),
    ]),
  };
}

/** States both limits on the Regions of a store as counts. `use` is a fraction of the higher one. */
function regionLimits(use: number, sheet: Sheet): Message {
  const most = sheet.value('peers_most')?.mid ?? 0;
  return message(messages.regions, {
    count: printNumber(Math.round(use * most)),
    comfortable: printNumber(sheet.value('peers_comfortable')?.mid ?? 0),
    most: printNumber(most),
  });
}
