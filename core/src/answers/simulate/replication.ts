/** Reports the states of DR auto-sync, and what the loss of the primary site would cost in each state. */

import { type Message, message, type Template, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { printDuration, printShare } from '../../base/units/print';
import type { DrAutoSyncResult, DrMoment } from '../../model/results/simulation/replication-result';
import type { Exposure } from '../../simulator/simulation/replication';
import type { Ending } from './ending';

const messages = {
  nothing: tr('no confirmed write is lost'),
  since: tr('writes confirmed from {since} on may be lost'),
  sinceBefore: tr('writes confirmed since DR auto-sync left sync may be lost'),
  noVoters: tr('confirmed writes may be lost, because the DR site lacks voters of some Regions'),
  switches: tr('switches to {state}: if the primary site is lost now, {loss}'),
  switchesAlone: tr('switches to {state}'),
  waits: tr('With DR auto-sync, writes wait {time} until PD has switched to async.'),
  waitsForCopies: tr(
    'With DR auto-sync, writes wait until their Region has a voter at both sites again. They are {share} of all requests.',
  ),
  back: tr('DR auto-sync is back in sync after {time}.'),
  stays: tr('DR auto-sync ends in {state}: if the primary site is lost then, {loss}.'),
  primaryLost: tr('The primary site fails in the state {state}: if the DR site takes over, {loss}.'),
};

function lossOf({ unsyncedSinceMs, lacksDrVoters }: Exposure): Message {
  if (lacksDrVoters) return message(messages.noVoters);
  if (unsyncedSinceMs === null) return message(messages.nothing);
  if (unsyncedSinceMs === 0) return message(messages.sinceBefore);
  return message(messages.since, { since: printDuration(unsyncedSinceMs) });
}

/** Returns the exposure if the primary site is still down at the end. A DR store that is down then loses its voters too. */
function primaryLossOf({ stage: { replication, world, faults }, cluster }: Ending): Exposure | undefined {
  const loss = replication?.primaryLoss;
  const isDrHurt = cluster.stores.some(
    ({ node, store: { id }, state }) =>
      replication?.isInDr(id) && !world.isUp(id) && (state !== 'Tombstone' || faults.buried.has(node)),
  );
  return loss && { ...loss, lacksDrVoters: loss.lacksDrVoters || isDrHurt };
}

/** Returns the result for DR auto-sync, or undefined if the cluster does not use it. */
export function drAutoSyncOf(ending: Ending): Unrendered<DrAutoSyncResult> | undefined {
  const momentOf = (exposure: Exposure): Unrendered<DrMoment> => ({
    tMs: exposure.tMs,
    state: exposure.state,
    mayLoseWrites: exposure.unsyncedSinceMs !== null || exposure.lacksDrVoters,
    unsyncedSinceMs: exposure.unsyncedSinceMs,
    loss: lossOf(exposure),
  });
  const states = ending.stage.replication?.states.map(momentOf);
  const lost = primaryLossOf(ending);
  return states && { states, primaryLost: lost === undefined ? null : momentOf(lost) };
}

/** Returns the state changes as timeline events whose subject is DR auto-sync. */
export function replicationEvents(ending: Ending): { readonly tMs: number; readonly what: Message }[] {
  const lostMs = primaryLossOf(ending)?.tMs ?? Number.POSITIVE_INFINITY;
  return (ending.stage.replication?.states.slice(1) ?? []).map((exposure) => ({
    tMs: exposure.tMs,
    what: message(exposure.tMs > lostMs ? messages.switchesAlone : messages.switches, {
      state: exposure.state,
      loss: lossOf(exposure),
    }),
  }));
}

export function replicationMessages(ending: Ending): Message[] {
  const { stage } = ending;
  const states = stage.replication?.states ?? [];
  const [last, lost] = [states.at(-1), primaryLossOf(ending)];
  if (last === undefined) return [];
  const about = (template: Template, exposure: Exposure) =>
    message(template, { state: exposure.state, loss: lossOf(exposure) });
  const waits = waitMessages(ending, states);
  if (lost !== undefined) return [...waits, about(messages.primaryLost, lost)];
  if (last.state !== 'sync') return [...waits, about(messages.stays, last)];
  const time = printDuration(last.tMs);
  return states.length === 1 ? waits : [...waits, message(messages.back, { time })];
}

/** Returns a message on the first period in which writes wait, if there is one. */
function waitMessages({ stage: { periods } }: Ending, states: readonly Exposure[]): Message[] {
  const at = periods.findIndex(({ unsynced }) => unsynced > 0);
  const first = periods[at];
  if (first === undefined) return [];
  const endMs = periods.slice(at).find(({ unsynced }) => unsynced === 0)?.tMs;
  return endMs !== undefined && states.findLast(({ tMs }) => tMs <= endMs)?.state === 'async'
    ? [message(messages.waits, { time: printDuration(endMs - first.tMs) })]
    : [message(messages.waitsForCopies, { share: printShare(first.unsynced) })];
}
