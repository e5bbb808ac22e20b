/** Judges the condition `links`: whether each link of a stated bandwidth carries today's peak, also after a loss. */

import { remembered } from '../../base/collections/remembered';
import { type Message, message, tr } from '../../base/messages/message';
import { printBandwidth, printShare } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import { heaviestFlowsOf } from '../../model/network/flows';
import { statesBandwidth } from '../../model/network/lanes';
import { type Network, withNodesDown } from '../../model/network/network';
import { isServing } from '../../model/network/waits';
import type { Check, Trouble } from '../../model/results/verdict';
import type { Demand } from '../../model/sizing/demand';
import {
  busyLinkMessage,
  isBusyLink,
  knowsTraffic,
  type LinkTraffic,
  linkTrafficOf,
} from '../../model/sizing/link-traffic';

const messages = {
  brief: { ...tr('The link between {one} and {other} needs {needed}'), short: tr('A link needs {needed}') },
  name: tr('the link {one}–{other}'),
  needs: tr('the link {one}–{other} needs {use} of its {bandwidth}'),
  probablyNeeds: tr('the link {one}–{other} probably needs {use} of its {bandwidth}'),
  already: {
    ...tr('The link {one}–{other} is overloaded even without a failure'),
    short: tr('A link is overloaded'),
  },
  widen: tr(
    'Raise the bandwidth of the link {one}–{other} to {needed}, and then update `network.links` in the plan file.',
  ),
  measure: tr(
    'Measure the peak traffic on the link {one}–{other}, because ours is an estimate. If it is about {traffic}, raise the bandwidth to {needed}.',
  ),
};

/** The busiest link after a loss, if its traffic takes 80 % of its bandwidth or more. */
export interface BusyLink extends LinkTraffic {
  /**
   * The traffic is an estimate. An overload is `failed` only if it remains at the low end of that estimate, and if the
   * sites of the nodes are known. Any other overload is `unknown`.
   */
  readonly status: Trouble['status'];
}

/** Returns true if the files state both a bandwidth and a load. Without them, no link is judged. */
export function judgesLinks({ subject }: Demand): boolean {
  return statesBandwidth(subject.network) && knowsTraffic(subject);
}

/** Returns false if no loss can make a link busy, because each could carry all traffic. That spares most clusters the work. */
export const mayBusyLink = remembered(
  ({ demand, network }: Description): boolean =>
    judgesLinks(demand) && linkTrafficOf(demand, network, heaviestFlowsOf(network)).some(isBusyLink),
);

function busiestLink(demand: Demand, network: Network): LinkTraffic | undefined {
  return linkTrafficOf(demand, network)
    .filter(({ use }) => use !== undefined)
    .sort((a, b) => (b.use ?? 0) - (a.use ?? 0))[0];
}

/** Returns the busiest link once the `lost` nodes are down and new leaders are elected, if it is busy. */
export function busyLinkAfter(
  described: Description,
  lost: Iterable<{ readonly id: string }>,
): BusyLink | undefined {
  if (!mayBusyLink(described)) return undefined;
  const network = withNodesDown(described.network, new Set([...lost].map(({ id }) => id)));
  const busiest = isServing(network) ? busiestLink(described.demand, network) : undefined;
  if (busiest === undefined || !isBusyLink(busiest)) return undefined;
  const { use = 0, bytesPerSecond, link } = busiest;
  if (use <= 1) return { ...busiest, status: 'warning' };
  const isProved = (bytesPerSecond?.low ?? 0) > (link.bandwidth ?? 0) && areSitesKnown(network);
  return { ...busiest, status: isProved ? 'failed' : 'unknown' };
}

/** Returns true if the files give the site of each node that sends or receives the rows. */
function areSitesKnown({ facts, sites }: Network): boolean {
  return (
    !facts.hasUnnamedZones &&
    facts.nodes.every(
      (node) =>
        (node.role !== 'tikv' && node.role !== 'tidb') ||
        sites.of({ ...node, likelyDomains: node.domains }).length === 1,
    )
  );
}

function argumentsOf({ link, use = 0, neededBandwidth = 0, bytesPerSecond }: LinkTraffic) {
  return {
    one: link.between[0],
    other: link.between[1],
    use: printShare(use, 'rough'),
    bandwidth: printBandwidth(link.bandwidth ?? 0),
    needed: printBandwidth(neededBandwidth),
    traffic: printBandwidth(bytesPerSecond?.mid ?? 0),
  };
}

/**
 * Returns the words for a busy link: its `name`, the clause `why` with its figure, the headline if it is overloaded
 * `already`, and the sentence with its `cure`.
 */
export function linkWords(busy: BusyLink): Record<'name' | 'why' | 'already' | 'cure', Message> {
  const args = argumentsOf(busy);
  return {
    name: message(messages.name, args),
    why: message(busy.status === 'unknown' ? messages.probablyNeeds : messages.needs, args),
    already: message(messages.already, args),
    cure: message(busy.status === 'failed' ? messages.widen : messages.measure, args),
  };
}

/** Returns the words for the busiest link in these states, if any is busy. Its cure is enough for all of them. */
export function busiestLinkWords(states: readonly { readonly link?: BusyLink | undefined }[]) {
  const [busiest] = states.flatMap(({ link }) => link ?? []).sort((a, b) => (b.use ?? 0) - (a.use ?? 0));
  return busiest && linkWords(busiest);
}

/**
 * Returns the condition for the answers that size the links, or undefined if none is judged. They ask for more bandwidth
 * with a warning, and order no nodes. `network` may have nodes down.
 */
export function busyLinkCheck(demand: Demand, network = demand.subject.network): Check | undefined {
  const busiest = judgesLinks(demand) ? busiestLink(demand, network) : undefined;
  if (busiest === undefined) return undefined;
  if (!isBusyLink(busiest)) return { what: 'links' };
  const headlines = [busyLinkMessage(busiest), message(messages.brief, argumentsOf(busiest))];
  return { what: 'links', trouble: { status: 'warning', headlines, amount: busiest.use ?? 0 } };
}
