/** Words the failures that leave the nodes running: cut network links, slow or full disks, and wrong clocks. */

import { type Message, message, type Template, tr } from '../../base/messages/message';
import { printDuration, printShare } from '../../base/units/print';
import type { BlockedRequests } from '../../simulator/simulation/blocked-requests';
import type { Failure } from '../../simulator/simulation/script/script';
import { perhapsFailed, unknownLocation } from '../survive/unknown-location';
import { type Ending, namesOf } from './ending';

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
    'If that PD leads, timestamps jump too and never go back: locks and old versions expire {by} early, which can abort open transactions. Setting the clock back then stops their time for as long.',
  ),
  behind: tr(
    'If that PD leads, timestamps keep rising by their counter, but their time stands still for {by}: locks and old versions expire late.',
  ),
};

export function partialFailureMessages(ending: Ending): Message[] {
  const { stage, last, cluster } = ending;
  const { isForwarded } = cluster.requests;
  const atPeak = (kind: keyof BlockedRequests, template: Template) => {
    const peak = stage.periods.reduce((most, period) => Math.max(most, period[kind]), 0);
    return peak === 0 ? [] : [message(template, { share: printShare(last[kind] || peak) })];
  };
  return [
    ...ending.failures.flatMap((failure) => messagesOf(ending, failure)),
    ...atPeak('cutOff', isForwarded ? messages.forwarded : messages.cutOff),
    ...atPeak('refused', last.refused > 0 ? messages.refused : messages.refusedFirst),
  ];
}

function messagesOf(ending: Ending, failure: Failure): Message[] {
  const { stage, cluster } = ending;
  const { how, named, cut, domains } = failure;
  const name = (selector = failure.subject) => namesOf(ending, selector).join(' + ');
  const subject = name();
  if (how.kind === 'partition' && cut !== undefined) {
    const perhaps = perhapsFailed(domains, 'tidb');
    const unknown =
      perhaps.length === 0 ? [] : [message(messages.perhapsCut, { why: unknownLocation(cluster, perhaps) })];
    return [
      message(messages.cut, { sides: `${name(how.from)} ${how.oneWay ? '→' : '↔'} ${name(how.to)}` }),
      ...unknown,
    ];
  }
  if (how.kind === 'fullDisk') return [message(messages.full, { subject })];
  if (how.kind === 'slowDisk') {
    const evicted = stage.happenings.find(({ what, step }) => what === 'slow' && step === failure);
    return [
      message(evicted === undefined ? messages.slow : messages.evicted, {
        subject,
        time: printDuration(evicted?.tMs ?? 0),
      }),
    ];
  }
  if (how.kind !== 'clock') return [];
  const by = printDuration(Math.abs(how.byMs));
  const ofPd = named.some(({ role }) => role === 'pd')
    ? [message(how.byMs > 0 ? messages.ahead : messages.behind, { by })]
    : [];
  return [message(messages.clock, { subject, by }), ...ofPd];
}
