/**
 * Repairs a Region according to placement rules: orphan peers first, then rule by rule. A failure for one rule does
 * not stop the next from being tried. Source: tikv/pd pkg/schedule/checker/rule_checker.go.
 */
import type { Choose } from '../choice';
import { fitRegion } from '../fit/fit-region';
import type { RegionFit, RuleFit } from '../fit/region-fit';
import type { ClusterView } from '../model/cluster-view';
import { isDown, isLeader, isLearner, isVoter, type Peer, type Region } from '../model/region';
import type { Rule } from '../model/rule';
import {
  createDemoteVoter,
  createNonWitnessPeer,
  createPromoteLearner,
  createTransferLeader,
  createWitnessPeer,
} from '../operator/build';
import { downTimeMs, isUp } from '../store/state';
import { improveLocation } from './better-location';
import { type Attempt, attemptOf, type CheckResult, isOperator, noteFailure } from './check-result';
import { fixOrphanPeers } from './orphan-peers';
import {
  allowsLeader,
  checkerName,
  noMemory,
  orderFor,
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

export function checkRules(input: RuleCheckInput): CheckResult {
  const { view, region, choose, memory = noMemory } = input;
  const pass = (code: string): CheckResult => {
    view.trace?.({ what: 'passed', scope: checkerName, code });
    return {};
  };
  if (region.leader === null) return pass('no-leader');
  const fit = input.fit ?? fitRegion(view, region);
  if (fit.ruleFits.length === 0) return pass('needs-split');
  const isWitnessEnabled = view.profile.switchWitness && view.config.schedule.enableWitness;
  const check: RuleCheck = { view, region, fit, choose, memory, isWitnessEnabled, left: {} };
  const operator = firstRepair(check);
  if (operator === undefined) return { ...check.left };
  const { offlineLeaderTo } = check.left;
  return { operator, ...(offlineLeaderTo === undefined ? {} : { offlineLeaderTo }) };
}

function firstRepair(check: RuleCheck): CheckResult['operator'] {
  const orphans = fixOrphanPeers(check);
  if (isOperator(orphans)) return orphans;
  noteFailure(check.view.trace, `${checkerName}/orphans`, orphans);
  for (const ruleFit of check.fit.ruleFits) {
    const attempt = fixRule(check, ruleFit);
    if (isOperator(attempt)) return attempt;
    const { groupId, id } = ruleFit.rule;
    noteFailure(check.view.trace, `${checkerName}/${groupId}/${id}`, attempt);
  }
  return undefined;
}

/** Repairs one rule, in this order: missing peers, peers on down or leaving stores, wrong roles, a better location. */
function fixRule(check: RuleCheck, ruleFit: RuleFit): Attempt {
  if (ruleFit.peers.length < ruleFit.rule.count) return addRulePeer(check, ruleFit, 'swap');
  for (const peer of ruleFit.peers) {
    const found = fixGonePeer(check, ruleFit, peer);
    if (found !== 'well') return found;
  }
  for (const peer of ruleFit.peersWithDifferentRole) {
    const attempt = fixLooseMatch(check, ruleFit, peer);
    if (attempt !== undefined) return attempt;
  }
  return improveLocation(check, ruleFit);
}

/** Returns the repair for a peer that is down or on a leaving store, or `well` if the peer needs none. */
function fixGonePeer(check: RuleCheck, ruleFit: RuleFit, peer: Peer): Attempt | 'well' {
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
        createNonWitnessPeer(orderFor(check, 'promote-witness-for-down', ['witness']), witness),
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

/** Returns another peer that is a witness and not down. Such a peer can become a full copy at once. */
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
function fixLooseMatch(check: RuleCheck, { rule }: RuleFit, peer: Peer): Attempt {
  const leads = isLeader(check.region, peer);
  if (isLearner(peer) && rule.role !== 'learner') {
    return attemptOf(createPromoteLearner(orderFor(check, 'fix-peer-role'), peer));
  }
  if (!leads && rule.role === 'leader') {
    if (!allowsLeader(check, peer)) return { error: 'peer-cannot-be-leader' };
    return attemptOf(createTransferLeader(orderFor(check, 'fix-leader-role'), peer.storeId));
  }
  if (leads && rule.role === 'follower') return moveLeaderAway(check);
  if (isVoter(peer) && rule.role === 'learner') {
    return attemptOf(createDemoteVoter(orderFor(check, 'fix-demote-voter'), peer));
  }
  if (leads && rule.isWitness) return { error: 'leader-cannot-be-witness' };
  return switchWitness(check, rule, peer);
}

/** Transfers the leader to the first peer that may lead. Gives no operator if that peer is already the leader. */
function moveLeaderAway(check: RuleCheck): Attempt {
  const target = check.region.peers.find((peer) => allowsLeader(check, peer));
  if (target === undefined) return { error: 'no-new-leader' };
  return attemptOf(createTransferLeader(orderFor(check, 'fix-follower-role'), target.storeId));
}

function switchWitness(check: RuleCheck, rule: Rule, peer: Peer): Attempt {
  const { region, isWitnessEnabled } = check;
  const wantsWitness = rule.isWitness && isWitnessEnabled;
  if (wantsWitness && !peer.isWitness) {
    if (region.pendingPeers.length > 0) return undefined;
    return attemptOf(createWitnessPeer(orderFor(check, 'fix-witness-peer', ['witness']), peer));
  }
  if (!wantsWitness && peer.isWitness) {
    return attemptOf(createNonWitnessPeer(orderFor(check, 'fix-non-witness-peer', ['witness']), peer));
  }
  return undefined;
}
