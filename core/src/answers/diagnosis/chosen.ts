/** Explains why PD does or does not choose a store for a Region's next copy. */

import { type Message, message, tr } from '../../base/messages/message';
import { joined } from '../../base/messages/punctuation';
import { printNumber } from '../../base/units/print';
import type { TargetEvaluation } from '../../engines/placement/checker/strategy';
import type { RegionExplanation, RuleTargets } from '../../engines/placement/explain/explain-region';
import type { Operator } from '../../engines/placement/model/operator';
import { peerOnStore, type Region } from '../../engines/placement/model/region';
import type { Explainer } from './explainer';
import { ruleName } from './messages/constraints';

const messages = {
  chosen: tr(
    'PD chooses store {store} for Region {region}. It is the emptiest of the eligible stores that are furthest from the other replicas.',
  ),
  oneOf: tr(
    'PD may choose store {store} for Region {region}. It is one of {count} that are equally suitable.',
  ),
  hasPeer: tr('Store {store} has a peer of Region {region} already.'),
  refused: tr('PD does not choose store {store} for a peer of the rule {rule}, because {why}.'),
  lessApart: tr(
    'PD does not choose store {store} for a peer of the rule {rule}. Store {other} is further from the other replicas (isolation score {better} against {own}).',
  ),
  fuller: tr(
    'PD does not choose store {store} for a peer of the rule {rule}. Store {other} is as far from the other replicas and emptier (region score {better} against {own}).',
  ),
  nothing: tr('PD places no peer for Region {region} now, on store {store} or elsewhere.'),
  replication: tr('max-replicas'),
};

export interface StoreChoice {
  readonly isChosen: boolean;
  readonly sentence: Message;
}

/**
 * Explains the choice for the store `storeId`. `operators` are those that PD may create for the Region, all equally
 * good. `targets` has, for each placement rule, PD's assessment of every store.
 */
export function explainStoreChoice(
  explainer: Explainer,
  region: Region,
  { targets, fit }: RegionExplanation,
  operators: readonly Operator[],
  storeId: number,
): StoreChoice {
  const args = { store: explainer.nameOf(storeId), region: explainer.region(region) };
  const notChosen = (sentence: Message): StoreChoice => ({ isChosen: false, sentence });
  if (peerOnStore(region, storeId) !== undefined) return notChosen(message(messages.hasPeer, args));
  const chosenStoreIds = new Set(operators.flatMap(newStores));
  if (chosenStoreIds.has(storeId)) {
    const template = chosenStoreIds.size > 1 ? messages.oneOf : messages.chosen;
    return { isChosen: true, sentence: message(template, { ...args, count: chosenStoreIds.size }) };
  }
  const peersOf = (rule: RuleTargets['rule']) =>
    fit?.ruleFits.find((ruleFit) => ruleFit.rule === rule)?.peers ?? region.peers;
  const { maxReplicas } = explainer.described.view.config.replication;
  // Find the first rule that needs a new peer, as a replacement or because it has too few peers.
  const needyRule = targets.find(
    ({ rule, replaces }) => replaces !== undefined || peersOf(rule).length < (rule?.count ?? maxReplicas),
  );
  const askedStore = needyRule?.stores.find((evaluation) => evaluation.storeId === storeId);
  if (needyRule === undefined || askedStore === undefined) return notChosen(message(messages.nothing, args));
  const rule = needyRule.rule === undefined ? message(messages.replication) : ruleName(needyRule.rule);
  if (askedStore.refusals.length > 0) {
    const why = joined(
      askedStore.refusals.map((refusal) => explainer.refusal(refusal).sentence),
      'semicolon',
    );
    return notChosen(message(messages.refused, { ...args, rule, why }));
  }
  const [best] = needyRule.stores.filter((evaluation) => chosenStoreIds.has(evaluation.storeId));
  return notChosen(
    best === undefined
      ? message(messages.nothing, args)
      : outscoredMessage(explainer, askedStore, best, { ...args, rule }),
  );
}

/**
 * Says why PD prefers the store `best`. A higher `distinctScore` means further from the other copies, and
 * `regionScore` breaks ties.
 */
function outscoredMessage(
  explainer: Explainer,
  askedStore: TargetEvaluation,
  best: TargetEvaluation,
  args: Message['args'],
): Message {
  const other = explainer.nameOf(best.storeId);
  const isBestFurtherApart = best.distinctScore > askedStore.distinctScore;
  const [bestScore, askedScore] = isBestFurtherApart
    ? [best.distinctScore, askedStore.distinctScore]
    : [best.regionScore, askedStore.regionScore];
  const figures = { other, better: printNumber(bestScore), own: printNumber(askedScore) };
  return message(isBestFurtherApart ? messages.lessApart : messages.fuller, { ...args, ...figures });
}

/** Returns the ids of the stores to which the operator adds a peer. */
function newStores({ steps }: Operator): readonly number[] {
  return steps.flatMap((step) =>
    step.type === 'AddPeer' || step.type === 'AddLearner' ? [step.toStore] : [],
  );
}
