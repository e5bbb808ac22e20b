/**
 * Removes orphan peers, which no rule needs, once all needed peers are healthy. Until then orphans are kept as
 * spares, and may replace a peer that is down. `check.fit` says which peers are assigned to which rule, and which are
 * orphans. Source: checker/rule_checker.go, fixOrphanPeers.
 */
import { canReplace, isRuleSatisfied, surplusPeerCount } from '../fit/region-fit';
import { isDown, isPending, type Peer } from '../model/region';
import {
  createDemoteVoterAndRemovePeer,
  createPromoteLearnerAndRemovePeer,
  createRemovePeer,
} from '../operator/build';
import { isDisconnected } from '../store/state';
import { attemptOf, type RepairAttempt } from './check-result';
import { operatorRequestFor, type RuleCheck } from './rule-check';

export function fixOrphanPeers(check: RuleCheck): RepairAttempt {
  const [first] = check.fit.orphanPeers;
  if (first === undefined) return undefined;
  const health = fitHealth(check);
  if (health.isHealthy) return remove(check, 'remove-orphan-peer', first);
  const replaced = health.downPeer === undefined ? undefined : replaceDownPeer(check, health.downPeer);
  return replaced ?? removeSurplus(check);
}

interface FitHealth {
  readonly isHealthy: boolean;
  /** The peer that an orphan may replace. */
  readonly downPeer?: Peer;
}

/**
 * Returns the health of the peers that the rules need. Stops at the first rule that is unsatisfied or has a down or
 * pending peer.
 */
function fitHealth(check: RuleCheck): FitHealth {
  const { fit, region } = check;
  for (const ruleFit of fit.ruleFits) {
    if (!isRuleSatisfied(ruleFit)) return { isHealthy: false };
    for (const peer of ruleFit.peers) {
      if (isOnDisconnectedStore(check, peer) || isDown(region, peer))
        return { isHealthy: false, downPeer: peer };
      if (isPending(region, peer)) return { isHealthy: false };
    }
  }
  return { isHealthy: true };
}

function isOnDisconnectedStore({ view }: RuleCheck, { storeId }: Peer): boolean {
  const store = view.store(storeId);
  return store === undefined || isDisconnected(store, view.nowMs);
}

function isPendingOrDown({ region }: RuleCheck, peer: Peer): boolean {
  return isPending(region, peer) || isDown(region, peer);
}

/**
 * Replaces the down peer with the first healthy orphan that satisfies its rule. Witnesses, which hold no data, are
 * left out.
 */
function replaceDownPeer(check: RuleCheck, downPeer: Peer): RepairAttempt {
  if (downPeer.isWitness || !isOnDisconnectedStore(check, downPeer)) return undefined;
  for (const orphan of check.fit.orphanPeers) {
    const isReplacement =
      orphan.id !== downPeer.id &&
      !orphan.isWitness &&
      !isPendingOrDown(check, orphan) &&
      !isOnDisconnectedStore(check, orphan) &&
      canReplace(check.fit, downPeer.storeId, check.view.store(orphan.storeId));
    const attempt = isReplacement ? substituteOrphan(check, orphan, downPeer) : undefined;
    if (attempt !== undefined) return attempt;
  }
  return undefined;
}

/** Gives the orphan the role of the down peer, and removes the down peer. */
function substituteOrphan(check: RuleCheck, orphan: Peer, downPeer: Peer): RepairAttempt {
  const request = operatorRequestFor(check, 'replace-down-peer-with-orphan-peer');
  if (orphan.role === 'learner' && downPeer.role === 'voter') {
    return attemptOf(createPromoteLearnerAndRemovePeer(request, orphan, downPeer.storeId));
  }
  if (orphan.role === 'voter' && downPeer.role === 'learner') {
    return attemptOf(createDemoteVoterAndRemovePeer(request, orphan, downPeer.storeId));
  }
  if (orphan.role === downPeer.role) return remove(check, 'remove-replaced-orphan-peer', downPeer);
  return undefined;
}

/**
 * Removes an orphan if there are at least two. An unhealthy orphan may always be removed. A healthy one is removed only
 * if the Region has more peers than its rules need, and another healthy orphan remains.
 */
function removeSurplus(check: RuleCheck): RepairAttempt {
  const { fit } = check;
  const orphans = fit.orphanPeers;
  if (orphans.length < 2) return undefined;
  const hasMorePeersThanRulesNeed = surplusPeerCount(fit) > 0;
  const disconnectedOrphan = orphans.find((orphan) => isOnDisconnectedStore(check, orphan));
  for (const [index, orphan] of orphans.entries()) {
    if (isPendingOrDown(check, orphan)) return remove(check, 'remove-unhealthy-orphan-peer', orphan);
    // Past the first index, an earlier orphan has proved healthy and can remain as the spare.
    if (index > 0 && hasMorePeersThanRulesNeed)
      return remove(check, 'remove-orphan-peer', disconnectedOrphan ?? orphan);
  }
  return undefined;
}

function remove(check: RuleCheck, description: string, peer: Peer): RepairAttempt {
  return attemptOf(createRemovePeer(operatorRequestFor(check, description), peer.storeId));
}
