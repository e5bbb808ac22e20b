/**
 * Explains two alternatives that `design` tries but never chooses: a lower isolation level, and sharing machines
 * although the plan forbids it. Each is compared with `candidate`, the cheapest design of a new cluster.
 */

import { type Message, message, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { costMessage, type Rejection } from './attempt';
import type { DesignCandidate } from './candidate';
import { costOf } from './catalogue';
import { MachineSearch } from './machine-search';
import { mayShare, storesFor } from './sharing';
import { hasPrices, type Wish } from './wish';

const messages = {
  noIsolation: tr('Without `isolation-level: {level}`'),
  twoCopies: tr(
    'It takes {count} machines for TiKV, and the design has {own}. PD would replace the replicas of a lost {level}, but may put two replicas into one {level}',
  ),
  pd: tr('PD beside TiDB'),
  saves: tr('It would save up to {cost}, but `sharing` in the plan file does not list `pd`'),
  stores: tr('{stores} stores on each {machine}'),
  smaller: tr(
    'A store would be nearer to the 4 TB that are advised, but `sharing` in the plan file does not list `tikv`',
  ),
};

/** The searches here may use the whole CPU limit of a node. */
const fullCpuShare = 1;

export function* alternativesOf(wish: Wish, candidate: DesignCandidate | undefined): Steps<Rejection[]> {
  if (candidate === undefined || candidate.isAllShared) return [];
  const isolationRejections = yield* withoutIsolation(wish, candidate);
  if (wish.options.platform === 'kubernetes') return isolationRejections;
  return [
    ...isolationRejections,
    ...(yield* withPdShared(wish, candidate)),
    ...withSeveralStores(wish, candidate),
  ];
}

/**
 * Counts the TiKV machines that the design would need without `isolation-level`. That is never chosen: if one failure
 * domain has two copies of a Region, losing the domain takes the Region offline.
 */
function* withoutIsolation(wish: Wish, candidate: DesignCandidate): Steps<Rejection[]> {
  const { level, domains, replicas, nodes } = candidate;
  // Isolation costs machines only if there are exactly as many failure domains as copies. With more domains, PD repairs
  // into a spare one. With fewer, the design sets no isolation.
  if (level === 'host' || domains.length !== replicas) return [];
  const wishWithSameMachine = { ...wish, machines: [nodes.tikv.machine] };
  const choice = yield* new MachineSearch(
    wishWithSameMachine,
    { ...candidate, isIsolatedByHost: true },
    'tikv',
    fullCpuShare,
  ).cheapest();
  // With only one machine for each copy, PD has no machine for a replacement, so dropping the isolation gains
  // nothing.
  if (choice === undefined || choice.count === replicas) return [];
  const reason = message(messages.twoCopies, { level, count: choice.count, own: nodes.tikv.count });
  return [rejection(message(messages.noIsolation, { level }), reason)];
}

/** Reports the saving from running PD on TiDB's machines. Reports nothing if the plan already allows it. */
function* withPdShared(wish: Wish, candidate: DesignCandidate): Steps<Rejection[]> {
  if (mayShare(wish, 'pd')) return [];
  const sharedChoice = yield* new MachineSearch(
    wish,
    { ...candidate, isPdShared: true },
    'tidb',
    fullCpuShare,
  ).cheapest();
  if (sharedChoice === undefined) return [];
  const { tidb, pd } = candidate.nodes;
  const saved =
    tidb.count * costOf(tidb.machine) +
    pd.count * costOf(pd.machine) -
    sharedChoice.count * costOf(sharedChoice.machine);
  const cost = costMessage(saved, hasPrices(wish) ? 'USD' : 'relative');
  return saved < 0.01 ? [] : [rejection(message(messages.pd), message(messages.saves, { cost }))];
}

/** Reports that TiKV's machine is large enough for several stores, unless the plan already allows several. */
function withSeveralStores(wish: Wish, { nodes }: DesignCandidate): Rejection[] {
  const { machine } = nodes.tikv;
  const stores = storesFor(machine);
  if (stores === 1 || mayShare(wish, 'tikv')) return [];
  return [rejection(message(messages.stores, { stores, machine: machine.name }), message(messages.smaller))];
}

function rejection(what: Message, reason: Message): Rejection {
  return { cause: 'other', what, reason };
}
