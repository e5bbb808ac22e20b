/**
 * Explains the alternatives that `design` tries but never chooses: a lower isolation level, and shared machines that
 * the plan does not allow.
 */

import { type Message, message, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { costMessage, type Rejection } from './attempt';
import type { Candidate } from './candidate';
import { costOf } from './catalogue';
import { MachineSearch } from './machine-search';
import { mayShare, storesFor } from './sharing';
import { hasPrices, type Wish } from './wish';

const messages = {
  loose: tr('Without `isolation-level: {level}`'),
  twoCopies: tr(
    'It takes {count} machines for TiKV, and the design has {own}. PD would replace the copies of a lost {level}, but may put two copies into one {level}',
  ),
  pd: tr('PD beside TiDB'),
  saves: tr('It would save up to {cost}, but `sharing` in the plan does not list `pd`'),
  stores: tr('{stores} stores on each {machine}'),
  smaller: tr(
    'A store would be nearer to the 4 TB that are advised, but `sharing` in the plan does not list `tikv`',
  ),
};

export function* alternativesOf(wish: Wish, candidate: Candidate | undefined): Steps<Rejection[]> {
  if (candidate === undefined) return [];
  const loose = yield* withoutIsolation(wish, candidate);
  if (wish.options.platform === 'kubernetes') return loose;
  return [...loose, ...(yield* withPdShared(wish, candidate)), ...withSeveralStores(wish, candidate)];
}

/**
 * Prices the design without `isolation-level`. That is never chosen: if one place has two copies of a Region, losing
 * the place takes the Region offline.
 */
function* withoutIsolation(wish: Wish, candidate: Candidate): Steps<Rejection[]> {
  const { level, places, replicas, nodes } = candidate;
  // With a spare place, PD can repair despite the isolation. With fewer places than copies, there is no isolation.
  if (level === 'host' || places.length !== replicas) return [];
  const same = { ...wish, machines: [nodes.tikv.machine] };
  const choice = yield* new MachineSearch(
    same,
    { ...candidate, isIsolatedByHost: true },
    'tikv',
    1,
  ).cheapest();
  // With only one machine for each copy, PD has no machine for a replacement.
  if (choice === undefined || choice.count === replicas) return [];
  const reason = message(messages.twoCopies, { level, count: choice.count, own: nodes.tikv.count });
  return [rejection(message(messages.loose, { level }), reason)];
}

function* withPdShared(wish: Wish, candidate: Candidate): Steps<Rejection[]> {
  if (mayShare(wish, 'pd')) return [];
  const shared = yield* new MachineSearch(wish, { ...candidate, isPdShared: true }, 'tidb', 1).cheapest();
  if (shared === undefined) return [];
  const { tidb, pd } = candidate.nodes;
  const saved =
    tidb.count * costOf(tidb.machine) + pd.count * costOf(pd.machine) - shared.count * costOf(shared.machine);
  const cost = costMessage(saved, hasPrices(wish) ? 'USD' : 'relative');
  return saved < 0.01 ? [] : [rejection(message(messages.pd), message(messages.saves, { cost }))];
}

function withSeveralStores(wish: Wish, { nodes }: Candidate): Rejection[] {
  const { machine } = nodes.tikv;
  const stores = storesFor(machine);
  if (stores === 1 || mayShare(wish, 'tikv')) return [];
  return [rejection(message(messages.stores, { stores, machine: machine.name }), message(messages.smaller))];
}

function rejection(what: Message, reason: Message): Rejection {
  return { cause: 'other', what, reason };
}
