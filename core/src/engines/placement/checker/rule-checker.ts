/**
 * Repairs a Region according to placement rules. It starts from the Region's "fit", which assigns the peers to the
 * rules. It first handles the orphans, the peers that no rule needs, and then each rule in turn. If one rule cannot be
 * repaired, the next is still tried. Source: tikv/pd pkg/schedule/checker/rule_checker.go.
 */
import type { Choose } from '../choice';
import { fitRegion } from '../fit/fit-region';
import type { RegionFit, RuleFit } from '../fit/region-fit';
import type { ClusterView } from '../model/cluster-view';
import { isDown, isLeader, isLearner, isVoter, type Peer, type Region } from '../model/region';
import type { PdRule } from '../model/rule';
import {
  createDemoteVoter,
  createNonWitnessPeer,
  createPromoteLearner,
  createTransferLeader,
  createWitnessPeer,
} from '../operator/build';
import { downTimeMs, isUp } from '../store/state';
import { improveLocation } from './better-location';
import { attemptOf, type CheckerResult, isOperator, type RepairAttempt, traceFailure } from './check-result';
import { fixOrphanPeers } from './orphan-peers';
import {
  allowsLeader,
  checkerName,
  emptyRuleCheckerMemory,
  operatorRequestFor,
  type RuleCheck,
  type RuleCheckerMemory,
} from './rule-check';
import { addMissingTiflashLearner, addRulePeer, replacePeer } from './rule-peer';

export interface RuleCheckInput {
  readonly view: ClusterView;
  readonly region: Region;
  readonly choose: Choose;
  readonly memory?: RuleCheckerMemory;
  /** The Region's fit, if the caller has already computed it. */
  readonly fit?: RegionFit;
}

export function checkRules(input: RuleCheckInput): CheckerResult {
  const { view, region, choose, memory = emptyRuleCheckerMemory } = input;
  const skip = (code: string): CheckerResult => {
    view.trace?.({ what: 'passed', scope: checkerName, code });
    return {};
  };
  if (region.leader === null) return skip('no-leader');
  const fit = input.fit ?? fitRegion(view, region);
  // No rule applies to a Region that spans the boundary of a rule's key range.
  if (fit.ruleFits.length === 0) return skip('needs-split');
  const isWitnessEnabled = view.profile.switchWitness && view.config.schedule.enableWitness;
  const check: RuleCheck = { view, region, fit, choose, memory, isWitnessEnabled, sideResults: {} };
  const operator = firstRepair(check);
  if (operator === undefined) return { ...check.sideResults };
  // If the operator replaces the leader's peer, `offlineLeaderTo` is the store that receives the leader.
  const { offlineLeaderTo } = check.sideResults;
  return { operator, ...(offlineLeaderTo === undefined ? {} : { offlineLeaderTo }) };
}

function firstRepair(check: RuleCheck): CheckerResult['operator'] {
  const orphanAttempt = fixOrphanPeers(check);
  if (isOperator(orphanAttempt)) return orphanAttempt;
  traceFailure(check.view.trace, `${checkerName}/orphans`, orphanAttempt);
  for (const ruleFit of check.fit.ruleFits) {
    const attempt = fixRule(check, ruleFit);
    if (isOperator(attempt)) return attempt;
    const { groupId, id } = ruleFit.rule;
    traceFailure(check.view.trace, `${checkerName}/${groupId}/${id}`, attempt);
  }
  return undefined;
}

/**
 * Repairs one rule, in this order: missing peers, peers on stores that are down or being removed, wrong roles, a
 * better location.
 */
function fixRule(check: RuleCheck, ruleFit: RuleFit): RepairAttempt {
  // With `swap`, another rule's peer may be moved away to free a store.
  if (ruleFit.peers.length < ruleFit.rule.count) return addRulePeer(check, ruleFit, 'swap');
  for (const peer of ruleFit.peers) {
    const repair = fixDownOrOfflinePeer(check, ruleFit, peer);
    if (repair !== 'well') return repair;
  }
  for (const peer of ruleFit.peersWithDifferentRole) {
    const attempt = fixLooseMatch(check, ruleFit, peer);
    if (attempt !== undefined) return attempt;
  }
  return improveLocation(check, ruleFit);
}

/**
 * Returns the repair for a peer that is down, or whose store is being removed (offline). Returns `well` if the peer
 * needs no repair.
 */
function fixDownOrOfflinePeer(check: RuleCheck, ruleFit: RuleFit, peer: Peer): RepairAttempt | 'well' {
  const { view, region } = check;
  const store = view.store(peer.storeId);
  if (store === undefined) return 'well';
  if (isDown(region, peer)) {
    if (downTimeMs(store, view.nowMs) >= view.config.schedule.maxStoreDownMs) {
      return replacePeer(check, ruleFit, peer, 'down');
    }
    const witness = check.isWitnessEnabled && isVoter(peer) ? availableWitness(check, peer) : undefined;
    if (witness !== undefined) {
      return attemptOf(
        createNonWitnessPeer(operatorRequestFor(check, 'promote-witness-for-down', ['witness']), witness),
      );
    }
  }
  if (isUp(store)) return 'well';
  if (view.profile.addsTiflashLearnerFirst) {
    const learner = addMissingTiflashLearner(check);
    if (isOperator(learner)) return learner;
  }
  return replacePeer(check, ruleFit, peer, 'offline');
}

/**
 * Returns a witness that can stand in for `downPeer`. PD turns it into a full copy without waiting for
 * `max-store-down-time`.
 */
function availableWitness({ view, region }: RuleCheck, downPeer: Peer): Peer | undefined {
  return region.peers.find(
    (peer) =>
      peer.isWitness &&
      peer.id !== downPeer.id &&
      !isDown(region, peer) &&
      view.store(peer.storeId) !== undefined,
  );
}

/** Repairs a peer that is on the right store but has the wrong role. Source: checker/rule_checker.go, fixLooseMatchPeer. */
function fixLooseMatch(check: RuleCheck, { rule }: RuleFit, peer: Peer): RepairAttempt {
  const leads = isLeader(check.region, peer);
  if (isLearner(peer) && rule.role !== 'learner') {
    return attemptOf(createPromoteLearner(operatorRequestFor(check, 'fix-peer-role'), peer));
  }
  if (!leads && rule.role === 'leader') {
    if (!allowsLeader(check, peer)) return { error: 'peer-cannot-be-leader' };
    return attemptOf(createTransferLeader(operatorRequestFor(check, 'fix-leader-role'), peer.storeId));
  }
  if (leads && rule.role === 'follower') return moveLeaderAway(check);
  if (isVoter(peer) && rule.role === 'learner') {
    return attemptOf(createDemoteVoter(operatorRequestFor(check, 'fix-demote-voter'), peer));
  }
  if (leads && rule.isWitness) return { error: 'leader-cannot-be-witness' };
  return switchWitness(check, rule, peer);
}

/** Transfers the leader to the first peer that may lead. That can be the current leader, in which case the attempt fails. */
function moveLeaderAway(check: RuleCheck): RepairAttempt {
  const target = check.region.peers.find((peer) => allowsLeader(check, peer));
  if (target === undefined) return { error: 'no-new-leader' };
  return attemptOf(createTransferLeader(operatorRequestFor(check, 'fix-follower-role'), target.storeId));
}

/** Turns the peer into a witness or into a full copy, whichever the rule requires. */
function switchWitness(check: RuleCheck, rule: PdRule, peer: Peer): RepairAttempt {
  const { region, isWitnessEnabled } = check;
  const wantsWitness = rule.isWitness && isWitnessEnabled;
  if (wantsWitness && !peer.isWitness) {
    if (region.pendingPeers.length > 0) return undefined;
    return attemptOf(createWitnessPeer(operatorRequestFor(check, 'fix-witness-peer', ['witness']), peer));
  }
  if (!wantsWitness && peer.isWitness) {
    return attemptOf(
      createNonWitnessPeer(operatorRequestFor(check, 'fix-non-witness-peer', ['witness']), peer),
    );
  }
  return undefined;
}
