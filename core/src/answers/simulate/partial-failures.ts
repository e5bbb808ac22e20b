/**
 * Builds the sentences about failures that leave the nodes running: broken network links, slow or full disks, and wrong
 * clocks.
 */

import { type Message, message, type Template, tr } from '../../base/messages/message';
import { printDuration, printShare } from '../../base/units/print';
import type { BlockedRequests } from '../../simulator/simulation/blocked-requests';
import type { Failure } from '../../simulator/simulation/script/script';
import { perhapsFailed, unknownLocation } from '../survive/unknown-location';
import { type Ending, selectorNames } from './ending';

const messages = {
  cut: tr('The network link {sides} is cut.'),
  perhapsCut: tr('Whether TiDB servers are behind the cut is not known: {why}.'),
  cutOff: tr(
    'Meanwhile at least {share} of the requests fail: their TiDB server cannot reach the leader or PD, and enable-forwarding is off.',
  ),
  forwarded: tr('TiDB forwards {share} of the requests through followers.'),
  evicted: tr('{subject} has a slow disk. PD evicts its leaders after {time}.'),
  slow: tr(
    '{subject} has a slow disk and keeps its leaders, so their writes are slow. PD acts only if evict-slow-store runs and exactly one store reaches the slow score 100.',
  ),
  full: tr('{subject} has a full disk. It refuses writes and hands its leaders over where it can.'),
  refused: tr('Writes fail until the disks work again. They are {share} of all requests.'),
  refusedFirst: tr('Writes fail for a while. They are {share} of all requests.'),
  clock: tr(
    'The clock of {subject} jumps by {by}. No leader changes: Raft and its leases use a monotonic clock.',
  ),
  ahead: tr(
    'If that PD leads, timestamps jump too and never go back: locks and old versions expire {by} early, which can abort open transactions. Setting the clock back then freezes their physical time for as long.',
  ),
  behind: tr(
    'If that PD leads, timestamps keep rising by their logical counter, but their physical time stands still for {by}: locks and old versions expire late.',
  ),
};

export function partialFailureMessages(ending: Ending): Message[] {
  const { stage, lastPeriod, cluster } = ending;
  const { isForwarded } = cluster.requests;
  // Reports the share of requests that are `cutOff` (from the leader or PD) or `refused` (by a full or slow disk). It
  // uses the share at the end of the simulation, or the peak share if none are blocked at the end.
  const blockedShareMessage = (kind: keyof BlockedRequests, template: Template) => {
    const peak = stage.periods.reduce((most, period) => Math.max(most, period[kind]), 0);
    return peak === 0 ? [] : [message(template, { share: printShare(lastPeriod[kind] || peak) })];
  };
  return [
    ...ending.failures.flatMap((failure) => messagesOf(ending, failure)),
    ...blockedShareMessage('cutOff', isForwarded ? messages.forwarded : messages.cutOff),
    ...blockedShareMessage('refused', lastPeriod.refused > 0 ? messages.refused : messages.refusedFirst),
  ];
}

function messagesOf(ending: Ending, failure: Failure): Message[] {
  const { stage, cluster } = ending;
  const { how, named: failedNodes, cut, domains } = failure;
  const nameOf = (selector = failure.subject) => selectorNames(ending, selector).join(' + ');
  const subject = nameOf();
  if (how.kind === 'partition' && cut !== undefined) {
    const maybeCutOff = perhapsFailed(domains, 'tidb');
    const doubtMessages =
      maybeCutOff.length === 0
        ? []
        : [message(messages.perhapsCut, { why: unknownLocation(cluster, maybeCutOff) })];
    return [
      message(messages.cut, { sides: `${nameOf(how.from)} ${how.oneWay ? '→' : '↔'} ${nameOf(how.to)}` }),
      ...doubtMessages,
    ];
  }
  if (how.kind === 'fullDisk') return [message(messages.full, { subject })];
  if (how.kind === 'slowDisk') {
    const eviction = stage.events.find(({ what, step }) => what === 'slow' && step === failure);
    return [
      message(eviction === undefined ? messages.slow : messages.evicted, {
        subject,
        time: printDuration(eviction?.tMs ?? 0),
      }),
    ];
  }
  if (how.kind !== 'clock') return [];
  const by = printDuration(Math.abs(how.byMs));
  const pdMessages = failedNodes.some(({ role }) => role === 'pd')
    ? [message(how.byMs > 0 ? messages.ahead : messages.behind, { by })]
    : [];
  return [message(messages.clock, { subject, by }), ...pdMessages];
}
