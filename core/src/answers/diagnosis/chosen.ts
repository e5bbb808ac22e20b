/** Explains why PD does or does not choose a store for a Region's next copy. */

import { type Message, message, tr } from '../../base/messages/message';
import { joined } from '../../base/messages/punctuation';
import { printNumber } from '../../base/units/print';
import type { TargetVerdict } from '../../engines/placement/checker/strategy';
import type { RegionExplanation, RuleTargets } from '../../engines/placement/explain/explain-region';
import type { Operator } from '../../engines/placement/model/operator';
import { peerOnStore, type Region } from '../../engines/placement/model/region';
import type { Explainer } from './explainer';
import { ruleName } from './messages/constraints';

const messages = {
  chosen: tr(
    'PD chooses {store} for Region {region}: of the stores that may take the peer none is further from the other copies, or as far and emptier.',
  ),
  oneOf: tr('PD may choose {store} for Region {region}: it is one of {count} that are equally right.'),
  hasPeer: tr('{store} has a peer of Region {region} already.'),
  refused: tr('PD does not choose {store} for a peer of {rule}: {why}.'),
  lessApart: tr(
    'PD does not choose {store} for a peer of {rule}: {other} is further from the other copies (place score {better} against {own}).',
  ),
  fuller: tr(
    'PD does not choose {store} for a peer of {rule}: {other} is as far from the other copies and emptier (region score {better} against {own}).',
  ),
  nothing: tr('PD places no peer for Region {region} now, on {store} or elsewhere.'),
  replication: tr('max-replicas'),
};

export interface Choice {
  readonly isChosen: boolean;
  readonly sentence: Message;
}

export function choiceOf(
  explainer: Explainer,
  region: Region,
  { targets, fit }: RegionExplanation,
  operators: readonly Operator[],
  storeId: number,
): Choice {
  const args = { store: explainer.nameOf(storeId), region: explainer.region(region) };
  const not = (sentence: Message): Choice => ({ isChosen: false, sentence });
  if (peerOnStore(region, storeId) !== undefined) return not(message(messages.hasPeer, args));
  const places = new Set(operators.flatMap(newStores));
  if (places.has(storeId)) {
    const template = places.size > 1 ? messages.oneOf : messages.chosen;
    return { isChosen: true, sentence: message(template, { ...args, count: places.size }) };
  }
  const peersOf = (rule: RuleTargets['rule']) =>
    fit?.ruleFits.find((one) => one.rule === rule)?.peers ?? region.peers;
  const { maxReplicas } = explainer.cluster.view.config.replication;
  const wanting = targets.find(
    ({ rule, replaces }) => replaces !== undefined || peersOf(rule).length < (rule?.count ?? maxReplicas),
  );
  const own = wanting?.stores.find((verdict) => verdict.storeId === storeId);
  if (wanting === undefined || own === undefined) return not(message(messages.nothing, args));
  const rule = wanting.rule === undefined ? message(messages.replication) : ruleName(wanting.rule);
  if (own.refusals.length > 0) {
    const why = joined(
      own.refusals.map((refusal) => explainer.refusal(refusal).sentence),
      'semicolon',
    );
    return not(message(messages.refused, { ...args, rule, why }));
  }
  const [best] = wanting.stores.filter((verdict) => places.has(verdict.storeId));
  return not(
    best === undefined ? message(messages.nothing, args) : beaten(explainer, own, best, { ...args, rule }),
  );
}

function beaten(
  explainer: Explainer,
  own: TargetVerdict,
  best: TargetVerdict,
  args: Message['args'],
): Message {
  const other = explainer.nameOf(best.storeId);
  const isLess = best.distinctScore > own.distinctScore;
  const [better, mine] = isLess
    ? [best.distinctScore, own.distinctScore]
    : [best.regionScore, own.regionScore];
  const figures = { other, better: printNumber(better), own: printNumber(mine) };
  return message(isLess ? messages.lessApart : messages.fuller, { ...args, ...figures });
}

/** Returns the ids of the stores to which the operator adds a peer. */
function newStores({ steps }: Operator): readonly number[] {
  return steps.flatMap((step) =>
    step.type === 'AddPeer' || step.type === 'AddLearner' ? [step.toStore] : [],
  );
}
