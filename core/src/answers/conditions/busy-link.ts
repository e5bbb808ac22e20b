/** Judges the condition `links`: whether each link of a stated bandwidth carries today's peak. */

import { message, tr } from '../../base/messages/message';
import { printBandwidth } from '../../base/units/print';
import { statesBandwidth } from '../../model/network/lanes';
import type { Check } from '../../model/results/verdict';
import type { Demand } from '../../model/sizing/demand';
import { busyLinkMessage, isBusyLink, linkTrafficOf } from '../../model/sizing/link-traffic';

const briefTemplate = {
  ...tr('The link between {one} and {other} needs {needed}'),
  short: tr('A link needs {needed}'),
};

/**
 * Returns the condition, or undefined without a bandwidth or a workload. The traffic is an estimate, so a busy link is
 * never more than a warning. More nodes do not help. `network` may have nodes down.
 */
export function busyLinkCheck(demand: Demand, network = demand.subject.network): Check | undefined {
  if (!statesBandwidth(network)) return undefined;
  const [busiest] = linkTrafficOf(demand, network)
    .filter(({ use }) => use !== undefined)
    .sort((a, b) => (b.use ?? 0) - (a.use ?? 0));
  if (busiest === undefined) return undefined;
  if (!isBusyLink(busiest)) return { what: 'links' };
  const [one, other] = busiest.link.between;
  const needed = printBandwidth(busiest.neededBandwidth ?? 0);
  const headlines = [busyLinkMessage(busiest), message(briefTemplate, { one, other, needed })];
  return { what: 'links', trouble: { status: 'warning', headlines, amount: busiest.use ?? 0 } };
}
