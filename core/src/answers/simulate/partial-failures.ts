/**
 * Builds the sentences about failures that leave the nodes running: slow or full disks, and wrong clocks.
 */

import { type Message, message, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { printDuration, printShare } from '../../base/units/print';
import { mayDiskBeFull } from '../../simulator/simulation/client';
import type { Failure } from '../../simulator/simulation/script/script';
import { type Ending, selectorNames } from './ending';

const messages = {
  evicted: tr('PD evicts the leaders from the slow disk of {subject} after {time}.'),
  slow: tr(
    'The leaders stay on the slow disk of {subject}, so their writes are slow. PD evicts them only if evict-slow-store runs and exactly one store reaches the slow score 100.',
  ),
  full: tr(
    'TiKV refuses writes on the full disk of {subject}. It moves the leaders to other stores where it can.',
  ),
  refused: tr('Writes fail until the disks work again. They are {share} of all requests.'),
  refusedFirst: tr('Writes fail for a while. They are {share} of all requests.'),
  waiting: tr('Writes wait until the disks recover. They are {share} of all requests.'),
  waitingFirst: tr('Writes wait for a while. They are {share} of all requests.'),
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
  const { refused } = ending.lastPeriod;
  // The share of the refused requests is that at the end, or the highest if none are refused at the end.
  const share = refused || ending.stage.periods.reduce((most, period) => Math.max(most, period.refused), 0);
  const [lasting, passing] = mayDiskBeFull(ending.stage)
    ? [messages.refused, messages.refusedFirst]
    : [messages.waiting, messages.waitingFirst];
  return [
    ...faultMessages(ending),
    ...(share === 0 ? [] : [message(refused > 0 ? lasting : passing, { share: printShare(share) })]),
  ];
}

/** Returns what each slow disk, full disk and wrong clock does. */
export function faultMessages(ending: Ending): Message[] {
  return ending.failures.flatMap((failure) => messagesOf(ending, failure));
}

function messagesOf(ending: Ending, failure: Failure): Message[] {
  const { stage } = ending;
  const { how, named: failedNodes } = failure;
  const subject = listOf(selectorNames(ending, failure.subject));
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
