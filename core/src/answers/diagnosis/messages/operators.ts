/** Provides the messages for the steps of PD's operators. An operator is a list of steps that changes one Region. */

import { type Message, message, tr } from '../../../base/messages/message';
import type { Operator } from '../../../engines/placement/model/operator';
import type { OperatorStep } from '../../../engines/placement/model/step';

/** The message for each step of an operator. PD's own terms are kept, because logs and pd-ctl show them. */
const stepTemplates = {
  TransferLeader: tr('transfer the leader from {from} to {to}'),
  AddPeer: tr('add a voter on {to}'),
  AddLearner: tr('add a learner on {to}'),
  PromoteLearner: tr('make the learner on {to} a voter'),
  DemoteVoter: tr('make the voter on {to} a learner'),
  RemovePeer: tr('remove the peer on {from}'),
  ChangePeerV2Enter: tr('enter joint consensus: {promote} become voters, {demote} learners'),
  ChangePeerV2Leave: tr('leave joint consensus'),
  BecomeWitness: tr('make the peer on {to} a witness'),
  BecomeNonWitness: tr('make the witness on {to} a full replica'),
  BatchSwitchWitness: tr('switch witnesses: {promote} become witnesses, {demote} full replicas'),
  MergeRegion: tr('merge Region {from} into Region {to}'),
  SplitRegion: tr('split at {count} keys'),
} as const;

export type NameOf = (storeId: number) => string;

export function stepMessage(step: OperatorStep, nameOf: NameOf): Message {
  const template = stepTemplates[step.type];
  if (step.type === 'MergeRegion') return message(template, { from: step.fromRegion, to: step.toRegion });
  if (step.type === 'SplitRegion') return message(template, { count: step.splitKeys.length });
  const listNames = (ids: readonly number[]) => (ids.length === 0 ? '–' : ids.map(nameOf).join(', '));
  const args = Object.entries(storesOfStep(step)).map(([placeholder, ids]) => [placeholder, listNames(ids)]);
  return message(template, Object.fromEntries(args));
}

/** Returns the ids of the stores whose peers or leaders an operator changes. */
export function touchedStores({ steps }: Operator): ReadonlySet<number> {
  return new Set(steps.flatMap((step) => Object.values(storesOfStep(step)).flat()));
}

/** Returns the ids of the stores that a step changes, keyed by their placeholder in the step's template. */
function storesOfStep(step: OperatorStep): Readonly<Record<string, readonly number[]>> {
  switch (step.type) {
    case 'TransferLeader':
      return { from: [step.fromStore], to: [step.toStore] };
    case 'AddPeer':
    case 'AddLearner':
    case 'PromoteLearner':
    case 'DemoteVoter':
      return { to: [step.toStore] };
    case 'RemovePeer':
      return { from: [step.fromStore] };
    case 'ChangePeerV2Enter':
    case 'ChangePeerV2Leave':
      return { promote: step.promote, demote: step.demote };
    case 'BecomeWitness':
    case 'BecomeNonWitness':
      return { to: [step.store] };
    case 'BatchSwitchWitness':
      return { promote: step.toWitness, demote: step.toNonWitness };
    case 'MergeRegion':
    case 'SplitRegion':
      return {};
  }
}
