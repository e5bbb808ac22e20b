/**
 * Explains one Region: how it fits its placement rules, and what PD would do about it. If PD would do nothing, it lists
 * what PD tried. A Region is `well` if nothing is missing, `helped` if PD creates an operator for it, and `blocked` if
 * PD cannot create one.
 */

import { type Message, message, tr } from '../../base/messages/message';
import { joined } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import {
  explainRegion,
  type RegionExplanation,
  type RuleTargets,
} from '../../engines/placement/explain/explain-region';
import { isRuleSatisfied, type RuleFit } from '../../engines/placement/fit/region-fit';
import { isDown, isPending, type Peer, type Region } from '../../engines/placement/model/region';
import type { PeerWhy, RegionWhy, RuleWhy, TargetWhy } from '../../model/results/why-result';
import { explainStoreChoice } from './chosen';
import type { Explainer } from './explainer';
import { ruleName } from './messages/constraints';
import { reasonMessage } from './messages/reasons';
import { causeTopic, type Diagnosis, type DiagnosisPoint, point } from './points';
import { type Circumstances, type RegionNeed, regionNeedOf } from './region-need';
import { storeStateOf } from './store-state';
import { triedSteps } from './tried';

const messages = {
  fulfilled: tr('fulfilled'),
  missing: tr('{count} of {all} peers missing'),
  wrongRole: tr('in another role than the rule’s: {peers}'),
  replacing: tr('the peer on {store} has to be replaced'),
  well: tr('PD leaves Region {region} as it is. The Region fulfils its rules, and no location is better.'),
  helped: tr('For Region {region}, PD makes the operator {operator}{others}.'),
  others: tr(', which is one of {count} equally suitable ones'),
  blocked: tr('PD makes no operator for Region {region}.'),
};

export interface RegionAnswer extends Diagnosis {
  readonly why: Unrendered<RegionWhy>;
  /** What the Region needs from PD. */
  readonly need: RegionNeed;
}

/** Explains a Region. With `storeId`, it explains why PD does or does not choose that store for the next copy. */
export function whyRegion(
  explainer: Explainer,
  region: Region,
  circumstances: Circumstances,
  storeId?: number,
): RegionAnswer {
  const { view } = explainer.described;
  const explanation = explainRegion(view, region);
  const { fit, trace, waiting } = explanation;
  const need = regionNeedOf(view, region, circumstances);
  const operators = need.what === 'helped' ? explanation.operators : [];
  const descriptions = operators.map(({ description }) => description);
  const choice =
    storeId === undefined
      ? undefined
      : explainStoreChoice(explainer, region, explanation, operators, storeId);
  return {
    why: {
      id: region.id > 0 ? region.id : null,
      peers: region.peers.map((peer) => peerWhy(explainer, region, peer)),
      rules: explanation.targets.map((targets) => ruleWhy(explainer, region, targets, explanation)),
      orphans: orphansOf(fit).map(({ storeId }) => explainer.nameOf(storeId)),
      operators: operators.map((operator) => explainer.operator(operator)),
      // Not null if PD found no store and will retry. `temporary` means that a store is only unavailable for now.
      waiting: waiting === 'temporary' || waiting === 'no-store' ? waiting : null,
      tried: triedSteps(trace, explainer),
    },
    need,
    ...(choice === undefined
      ? { ok: need.what !== 'blocked', points: regionPoints(explainer, region, need, descriptions) }
      : { ok: choice.isChosen, points: [point('region', choice.sentence)] }),
  };
}

/**
 * Returns the peers that no rule needs. The list is empty for a Region that must be split first, because no rule is
 * fitted to it.
 */
function orphansOf(fit: RegionExplanation['fit']): readonly Peer[] {
  return fit === undefined || fit.ruleFits.length === 0 ? [] : fit.orphanPeers;
}

function regionPoints(
  explainer: Explainer,
  region: Region,
  need: RegionNeed,
  operators: readonly string[],
): DiagnosisPoint[] {
  const name = explainer.region(region);
  switch (need.what) {
    case 'well':
      return [point('region', message(messages.well, { region: name }))];
    case 'helped': {
      const others = operators.length > 1 ? message(messages.others, { count: operators.length }) : '';
      return [
        point('region', message(messages.helped, { region: name, operator: operators[0] ?? '', others })),
      ];
    }
    case 'blocked':
      return [
        point('stuck', message(messages.blocked, { region: name })),
        point('stuck-cause', reasonMessage(need, explainer), causeTopic(need.reason)),
      ];
  }
}

function peerWhy(explainer: Explainer, region: Region, peer: Peer): PeerWhy {
  const store = explainer.described.view.store(peer.storeId);
  return {
    ...explainer.store(peer.storeId),
    role: peer.isWitness ? 'witness' : peer.role,
    isLeader: region.leader?.id === peer.id,
    isDown: isDown(region, peer),
    isPending: isPending(region, peer),
    storeState: store === undefined ? 'Tombstone' : storeStateOf(explainer.described.view, store),
  };
}

function ruleWhy(
  explainer: Explainer,
  region: Region,
  targets: RuleTargets,
  { fit }: RegionExplanation,
): Unrendered<RuleWhy> {
  const { rule, replaces: replacedStoreId } = targets;
  const { maxReplicas } = explainer.described.view.config.replication;
  const ruleFit = fit?.ruleFits.find((one) => one.rule === rule);
  const peers = ruleFit?.peers ?? region.peers;
  const count = rule?.count ?? maxReplicas;
  const storeNameOf = ({ storeId }: Peer) => explainer.nameOf(storeId);
  return {
    rule: rule === undefined ? 'max-replicas' : ruleName(rule),
    role: rule?.role ?? 'voter',
    count,
    peers: peers.map(storeNameOf),
    sentence: ruleSentence(explainer, ruleFit, peers.length, count, replacedStoreId),
    stores: targets.stores.map(
      ({ storeId, refusals, distinctScore, regionScore }): Unrendered<TargetWhy> => ({
        ...explainer.store(storeId),
        refusals: refusals.map((refusal) => explainer.refusal(refusal)),
        distinctScore,
        regionScore,
      }),
    ),
  };
}

function ruleSentence(
  explainer: Explainer,
  ruleFit: RuleFit | undefined,
  peerCount: number,
  wantedCount: number,
  replacedStoreId: number | undefined,
): Message {
  if (peerCount < wantedCount)
    return message(messages.missing, { count: wantedCount - peerCount, all: wantedCount });
  if (replacedStoreId !== undefined)
    return message(messages.replacing, { store: explainer.nameOf(replacedStoreId) });
  if (ruleFit !== undefined && !isRuleSatisfied(ruleFit)) {
    const peers = ruleFit.peersWithDifferentRole.map(({ storeId }) => explainer.nameOf(storeId));
    return message(messages.wrongRole, { peers: joined(peers, 'comma') });
  }
  return message(messages.fulfilled);
}
