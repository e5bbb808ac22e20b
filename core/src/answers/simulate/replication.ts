/**
 * Reports the states of DR auto-sync, which replicates between a primary data center and a disaster recovery (DR)
 * data center. The messages call them sites. An `Exposure` is a state of DR auto-sync, together with the writes that
 * would be lost if the primary site failed in that state.
 */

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
  switchesAfterPrimaryLoss: tr('switches to {state}'),
  waits: tr('With DR auto-sync, writes wait {time} until PD has switched to async.'),
  waitsForCopies: tr(
    'With DR auto-sync, writes wait until their Region has a voter at both sites again. They are {share} of all requests.',
  ),
  async: tr(
    'Writes wait until DR auto-sync has changed to async. Until it is back in sync, losing the primary site can lose confirmed writes.',
  ),
  back: tr('DR auto-sync is back in sync after {time}.'),
  stays: tr('DR auto-sync ends in {state}: if the primary site is lost then, {loss}.'),
  primaryLost: tr('The primary site fails in the state {state}: if the DR site takes over, {loss}.'),
};

function lostWritesClause({ unsyncedSinceMs, lacksDrVoters }: Exposure): Message {
  if (lacksDrVoters) return message(messages.noVoters);
  if (unsyncedSinceMs === null) return message(messages.nothing);
  // 0 means that the cluster was out of sync before the simulation began.
  if (unsyncedSinceMs === 0) return message(messages.sinceBefore);
  return message(messages.since, { since: printDuration(unsyncedSinceMs) });
}

/**
 * Returns the exposure at the moment when the primary site failed, if that site is still down at the end. If a store
 * of the DR site is also down at the end, the DR site counts as lacking voters.
 */
function primaryLossOf({ stage: { replication, world, faults }, described }: Ending): Exposure | undefined {
  const loss = replication?.primaryLoss;
  // A Tombstone store had already handed over its voters, so it does not count. The exception is a store that an unsafe
  // recovery removed.
  const isDrStoreDown = described.stores.some(
    ({ node, store: { id }, state }) =>
      replication?.isInDr(id) &&
      !world.isUp(id) &&
      (state !== 'Tombstone' || faults.removedByRecovery.has(node)),
  );
  return loss && { ...loss, lacksDrVoters: loss.lacksDrVoters || isDrStoreDown };
}

/** Returns the result for DR auto-sync, or undefined if the cluster does not use it. */
export function drAutoSyncOf(ending: Ending): Unrendered<DrAutoSyncResult> | undefined {
  const momentOf = (exposure: Exposure): Unrendered<DrMoment> => ({
    tMs: exposure.tMs,
    state: exposure.state,
    mayLoseWrites: exposure.unsyncedSinceMs !== null || exposure.lacksDrVoters,
    unsyncedSinceMs: exposure.unsyncedSinceMs,
    loss: lostWritesClause(exposure),
  });
  const states = ending.stage.replication?.states.map(momentOf);
  const primaryLoss = primaryLossOf(ending);
  return states && { states, primaryLost: primaryLoss === undefined ? null : momentOf(primaryLoss) };
}

/** Returns the state changes as timeline events whose subject is DR auto-sync. */
export function replicationEvents(ending: Ending): { readonly tMs: number; readonly what: Message }[] {
  const lostMs = primaryLossOf(ending)?.tMs ?? Number.POSITIVE_INFINITY;
  return (ending.stage.replication?.states.slice(1) ?? []).map((exposure) => ({
    tMs: exposure.tMs,
    what: message(exposure.tMs > lostMs ? messages.switchesAfterPrimaryLoss : messages.switches, {
      state: exposure.state,
      loss: lostWritesClause(exposure),
    }),
  }));
}

/** Warns that DR auto-sync changes to `async`, unless the primary site is lost, which says more. */
export function asyncMessage(ending: Ending): Message | undefined {
  const isAsync = ending.stage.replication?.states.slice(1).some(({ state }) => state === 'async');
  return isAsync && !primaryLossOf(ending) ? message(messages.async) : undefined;
}

/** Returns the sentences on DR auto-sync: how long writes waited, and the state in which the simulation ends. */
export function replicationMessages(ending: Ending): Message[] {
  const { stage } = ending;
  const states = stage.replication?.states ?? [];
  const [last, primaryLoss] = [states.at(-1), primaryLossOf(ending)];
  if (last === undefined) return [];
  const sentenceFor = (template: Template, exposure: Exposure) =>
    message(template, { state: exposure.state, loss: lostWritesClause(exposure) });
  const waits = waitMessages(ending, states);
  if (primaryLoss !== undefined) return [...waits, sentenceFor(messages.primaryLost, primaryLoss)];
  if (last.state !== 'sync') return [...waits, sentenceFor(messages.stays, last)];
  const time = printDuration(last.tMs);
  return states.length === 1 ? waits : [...waits, message(messages.back, { time })];
}

/**
 * Returns a message on the first period in which writes wait, if there is one. `unsynced` is the share of requests
 * that wait.
 */
function waitMessages({ stage: { periods } }: Ending, states: readonly Exposure[]): Message[] {
  const firstIndex = periods.findIndex(({ unsynced }) => unsynced > 0);
  const first = periods[firstIndex];
  if (first === undefined) return [];
  const endMs = periods.slice(firstIndex).find(({ unsynced }) => unsynced === 0)?.tMs;
  return endMs !== undefined && states.findLast(({ tMs }) => tMs <= endMs)?.state === 'async'
    ? [message(messages.waits, { time: printDuration(endMs - first.tMs) })]
    : [message(messages.waitsForCopies, { share: printShare(first.unsynced) })];
}
