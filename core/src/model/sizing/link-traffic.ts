/** Computes the traffic between sites: in all for the bill, and for each link. Rates are in bytes per second. */

import { once } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { type Message, message, tr } from '../../base/messages/message';
import { printBandwidth, printShare } from '../../base/units/print';
import { exactly, type Interval } from '../../base/units/quantity';
import type { GivenValue, Sheet } from '../../engines/formula/sheet';
import { type Flow, type FlowKind, flowsOf } from '../network/flows';
import { type Link, leads, roundedUpBandwidth } from '../network/links';
import type { Network } from '../network/network';
import { busyShare } from '../results/overload';
import { sources } from './assumptions';
import { lazyInterval } from './intervals';
import type { Subject } from './subject';

export interface LinkTraffic {
  readonly link: Link;
  /** Today's peak in the busier direction. It is undefined without a workload. */
  readonly bytesPerSecond: Interval | undefined;
  /** The middle of the traffic, as a share of the bandwidth. It is undefined if either is unknown. */
  readonly use: number | undefined;
  /** A round bandwidth at which the link is not busy. It is undefined without a workload. */
  readonly neededBandwidth: number | undefined;
}

const busyTemplate = tr(
  'The link between {one} and {other} needs {needed}: its traffic of about {traffic} is {use} of its {bandwidth}',
);

/** Returns true if the files give the queries or the bytes that are written. */
export function knowsTraffic({ workload, plan }: Subject): boolean {
  return workload.knowsQueries || plan?.observed.ingest !== undefined;
}

/**
 * Returns the traffic of each link, in the order of `links.all()`. `network` may be the subject's with nodes down or
 * with other leaders. `flows` differ from its own while links are cut.
 */
export function linkTrafficOf(
  { subject, sheet }: { readonly subject: Subject; readonly sheet: Sheet },
  network: Network = subject.network,
  flows?: readonly Flow[],
): LinkTraffic[] {
  const overridden = subject.plan?.formulas.some(({ name }) => name === 'crossing_traffic');
  const busierDirectionOf = (link: Link) => {
    const [there, back] = [
      (flows ?? flowsOf(network)).filter(({ from, to }) => leads(link, from, to)),
      (flows ?? flowsOf(network)).filter(({ from, to }) => leads(link, to, from)),
    ].map((some) => sheet.with(crossingInputs(subject, () => some)));
    // One direction has the requests of one end, and the replies to the other end.
    const [one, other] = [bytesOf(there, back), bytesOf(back, there)];
    const busier = one.mid >= other.mid ? one : other;
    if (!overridden) return busier;
    // The links divide a stated total as they divide the estimate.
    const share = busier.mid / (bytesOf(sheet, sheet).mid || 1);
    return lazyInterval((end) => share * (sheet.value('crossing_traffic')?.[end] ?? 0));
  };
  return network.links.all().map((link) => {
    const bytesPerSecond = knowsTraffic(subject) ? busierDirectionOf(link) : undefined;
    return {
      link,
      bytesPerSecond,
      use: bytesPerSecond && link.bandwidth ? bytesPerSecond.mid / link.bandwidth : undefined,
      neededBandwidth: bytesPerSecond && roundedUpBandwidth(bytesPerSecond.mid / busyShare),
    };
  });
}

function bytesOf(asking: Sheet | undefined, answered: Sheet | undefined): Interval {
  const parts = [asking?.value('crossing_requests'), answered?.value('crossing_replies')];
  return lazyInterval((end) => sum(parts.map((part) => part?.[end] ?? 0)));
}

/** Returns true if the traffic takes 80 % of the link's bandwidth or more. */
export function isBusyLink({ use }: Pick<LinkTraffic, 'use'>): boolean {
  return use !== undefined && use >= busyShare;
}

/** Returns the sentence, without a full stop, that says what bandwidth a busy link needs. */
export function busyLinkMessage({ link, bytesPerSecond, use, neededBandwidth }: LinkTraffic): Message {
  return message(busyTemplate, {
    one: link.between[0],
    other: link.between[1],
    needed: printBandwidth(neededBandwidth ?? 0),
    traffic: printBandwidth(bytesPerSecond?.mid ?? 0),
    use: printShare(use ?? 0),
    bandwidth: printBandwidth(link.bandwidth ?? 0),
  });
}

/** Returns the inputs that count the exchanges between sites. They are counted only when a formula reads them. */
export function crossingInputs(
  { network, replicas }: Subject,
  flows = (): readonly Flow[] => flowsOf(network),
): [string, GivenValue][] {
  const countOf = (kind: FlowKind) => sum(flows().map(({ counts }) => counts.get(kind) ?? 0));
  const lazy = (count: () => number): GivenValue => {
    const value = once(() => exactly(count()));
    return {
      get value() {
        return value();
      },
      source: sources.topology,
    };
  };
  const share = () => countOf('copy') / replicas;
  return [
    ['crossing_share', lazy(share)],
    ['crossing_leaders', lazy(() => countOf('leader'))],
    ['crossing_points', lazy(() => countOf('point'))],
    ['crossing_scans', lazy(() => countOf('scan'))],
    ['crossing_point_indexes', lazy(() => countOf('point-index'))],
    ['crossing_scan_indexes', lazy(() => countOf('scan-index'))],
    ['crossing_timestamps', lazy(() => countOf('timestamp'))],
    ['crossing_servers', lazy(() => countOf('report'))],
    // These two are factors on `crossing_share`.
    ['crossing_reads', lazy(() => countOf('scan') / (share() || 1))],
    ['crossing_writes', lazy(() => Math.max(0, countOf('leader') - countOf('scan')) / (share() || 1))],
  ];
}
