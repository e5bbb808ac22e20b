/**
 * Adds a peer that a placement rule lacks, or replaces a peer that must leave its store. A `RuleFit` is one rule with
 * the peers that are assigned to it. Source: checker/rule_checker.go.
 */
import { isRuleSatisfied, type RuleFit, ruleFitOfPeer } from '../fit/region-fit';
import { matchesConstraints } from '../label-constraint';
import { isDown, isLeader, isPending, type Peer } from '../model/region';
import type { PdRule } from '../model/rule';
import { createAddPeer, createMovePeer, createReplaceLeaderPeer } from '../operator/build';
import { withPriority } from '../operator/build-result';
import { engineOf } from '../store/label';
import { attemptOf, isOperator, type RepairAttempt } from './check-result';
import {
  allowsLeader,
  noteWaiting,
  operatorRequestFor,
  plannedPeer,
  type RuleCheck,
  storesOfRuleFit,
  strategyFor,
} from './rule-check';
import { selectStoreToAdd, selectStoreToFix } from './strategy';

/**
 * Adds a peer for a rule. All suitable stores may be occupied by the peers of other rules. With `'swap'`, one of those
 * peers is then moved away, which frees its store for a later attempt.
 */
export function addRulePeer(check: RuleCheck, ruleFit: RuleFit, swap: 'swap' | 'no-swap'): RepairAttempt {
  const { rule } = ruleFit;
  const isWitness = rule.isWitness && check.isWitnessEnabled;
  const strategy = strategyFor(check, rule, 'add-rule-peer', isWitness);
  const selection = selectStoreToAdd(strategy, storesOfRuleFit(check, ruleFit));
  if (selection.kind !== 'store') {
    noteWaiting(check, selection);
    const swapped = swap === 'swap' ? freeStoreOfOtherRule(check, ruleFit) : undefined;
    return swapped ?? { error: 'no-store-to-add' };
  }
  const peer = plannedPeer(selection.id, rule, isWitness);
  const built = createAddPeer(operatorRequestFor(check, 'add-rule-peer', ['replica']), peer);
  return attemptOf(withPriority(built, 'high'));
}

/** Frees a store that suits `ruleFit`, by moving another rule's peer away from it. That other rule must be satisfied. */
function freeStoreOfOtherRule(check: RuleCheck, ruleFit: RuleFit): RepairAttempt {
  for (const peer of check.region.peers) {
    const store = check.view.store(peer.storeId);
    if (!matchesConstraints(store, ruleFit.rule.labelConstraints)) continue;
    const otherRuleFit = ruleFitOfPeer(check.fit, peer.id);
    if (otherRuleFit === undefined || otherRuleFit === ruleFit || !isRuleSatisfied(otherRuleFit)) continue;
    const attempt = replacePeer(check, otherRuleFit, peer, 'swap-fit');
    if (attempt !== undefined) return attempt;
  }
  return undefined;
}

/**
 * Adds a TiFlash learner that a rule lacks. PD does this before it replaces a peer on a store that is being removed,
 * while the data can still be copied from that store.
 */
export function addMissingTiflashLearner(check: RuleCheck): RepairAttempt {
  for (const ruleFit of check.fit.ruleFits) {
    if (ruleFit.peers.length >= ruleFit.rule.count || !isTiflashLearnerRule(ruleFit.rule)) continue;
    const attempt = addRulePeer(check, ruleFit, 'no-swap');
    if (isOperator(attempt)) return attempt;
  }
  return undefined;
}

/** Returns true for a rule as TiDB writes it for TiFlash: learners, with exactly one constraint `engine in [tiflash]`. */
function isTiflashLearnerRule({ role, labelConstraints }: PdRule): boolean {
  const engines = labelConstraints.filter(({ key }) => key === 'engine');
  const [engine] = engines;
  return (
    role === 'learner' &&
    engines.length === 1 &&
    engine?.op === 'in' &&
    engine.values.length === 1 &&
    engine.values[0] === 'tiflash'
  );
}

/** Why a peer is replaced: its store is down, is being removed (`offline`), or is needed by another rule (`swap-fit`). */
export type ReplaceCause = 'down' | 'offline' | 'swap-fit';

/**
 * Moves a peer to another store. If the peer is the leader, the operator also transfers the leadership to the peer
 * that `chooseNextLeader` chooses.
 */
export function replacePeer(
  check: RuleCheck,
  ruleFit: RuleFit,
  peer: Peer,
  cause: ReplaceCause,
): RepairAttempt {
  const { rule } = ruleFit;
  const addsWitness = isFastFailover(check, rule, peer, cause);
  const strategy = strategyFor(check, rule, `replace-${cause}`, addsWitness);
  const selection = selectStoreToFix(strategy, storesOfRuleFit(check, ruleFit), peer.storeId);
  if (selection.kind !== 'store') {
    noteWaiting(check, selection);
    return { error: 'no-store-to-replace' };
  }
  const newPeer = plannedPeer(selection.id, rule, addsWitness);
  const leader = isLeader(check.region, peer) ? chooseNextLeader(check, peer) : undefined;
  const built =
    leader !== undefined && leader.id !== peer.id
      ? createReplaceLeaderPeer(
          operatorRequestFor(check, `replace-rule-${cause}-leader-peer`, ['replica']),
          peer.storeId,
          newPeer,
          leader,
        )
      : createMovePeer(
          operatorRequestFor(check, `${addsWitness ? 'fast-' : ''}replace-rule-${cause}-peer`, ['replica']),
          peer.storeId,
          newPeer,
        );
  // Report the store of the new leader. PD counts these transfers, to spread later ones evenly.
  if (built.ok && leader !== undefined) check.sideResults.offlineLeaderTo = leader.storeId;
  return attemptOf(withPriority(built, addsWitness ? 'urgent' : 'high'));
}

/**
 * Returns true if the replacement is added as a witness, which holds no data and so needs no snapshot. Unless the
 * rule asks for a witness, a later repair makes it a full copy. Never true for TiFlash.
 */
function isFastFailover(
  { view, isWitnessEnabled }: RuleCheck,
  rule: PdRule,
  peer: Peer,
  cause: ReplaceCause,
): boolean {
  const store = view.store(peer.storeId);
  if (!isWitnessEnabled || (store !== undefined && engineOf(store, view.profile) === 'tiflash')) return false;
  return cause === 'down' || rule.isWitness;
}

/**
 * Chooses the next leader when the leading peer is replaced. It prefers the store that has received the fewest leaders
 * in earlier replacements (`offlineLeaders`). The first peer wins a tie. The replaced peer is eligible too.
 */
function chooseNextLeader(check: RuleCheck, replaced: Peer): Peer | undefined {
  const { region, memory } = check;
  let best: Peer | undefined;
  let minCount = Number.POSITIVE_INFINITY;
  for (const peer of region.peers) {
    const count = memory.offlineLeaders.get(peer.storeId) ?? 0;
    if (count >= minCount) continue;
    const isEligible =
      peer.id === replaced.id ||
      (!isDown(region, peer) && !isPending(region, peer) && allowsLeader(check, peer));
    if (!isEligible) continue;
    best = peer;
    minCount = count;
  }
  return best;
}
