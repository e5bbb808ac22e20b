/**
 * Builds an operator from an intent: computes the Region's target state, the difference from its current state, and
 * the steps between the two. Source: tikv/pd pkg/schedule/operator/builder.go.
 */

import type { ClusterView } from '../model/cluster-view';
import { operatorOf } from '../model/operator';
import { isInJointState, isLearner, type Region } from '../model/region';
import type { BuildError, BuildResult } from './build-result';
import { byStore, draftOf, refused } from './draft';
import type { Intent } from './intent';
import { buildJointly, leaveJointState } from './joint';
import { allowsLeader, chosenLeader } from './leader';
import { nextPlan, type Plan } from './plan';
import { changesLeft, Work } from './work';

/** Returns the operator for an intent, or the reason why it cannot be built. */
export function buildOperator(view: ClusterView, region: Region, intent: Intent): BuildResult {
  const drafted = draftOf(view, region, intent);
  if (!drafted.ok) return drafted;
  const { draft } = drafted;
  if ([...draft.target.values()].every(isLearner)) return refused('no-voter');
  const weight = { addsLight: intent.addsLight === true, removesLight: intent.removesLight === true };
  const canJoin = view.profile.jointConsensus && view.config.schedule.enableJointConsensus;
  const work = new Work(view, draft, weight, canJoin);
  const forces = intent.forcesLeader === true;
  const error =
    settleLeader(work, forces) ??
    (canJoin && needsJoint(work) ? buildJointly(work, forces) : buildOneByOne(work, forces));
  if (error !== undefined) return { ok: false, error };
  return {
    ok: true,
    operator: operatorOf(region, intent.description, [...intent.kinds, ...work.kinds], work.steps),
  };
}

/**
 * Resets the target leader to 0 if that peer will be removed or become a learner. Returns an error if the target
 * leader may not lead.
 */
function settleLeader(work: Work, forces: boolean): BuildError | undefined {
  const peer = work.target.get(work.targetLeader);
  if (peer === undefined || isLearner(peer)) {
    work.targetLeader = 0;
    return undefined;
  }
  return allowsLeader(work, peer, forces) ? undefined : { code: 'leader-not-allowed', storeId: peer.storeId };
}

/**
 * Returns true if joint consensus is needed: for several changes, a demotion, or going from two peers to one
 * (https://github.com/tikv/pd/issues/4411).
 */
function needsJoint({ todo, target }: Work): boolean {
  return changesLeft(todo) > 1 || todo.demote.size > 0 || (todo.remove.size === 1 && target.size === 1);
}

/** Builds the operator that leaves joint consensus, with a leader that will still be a voter afterwards. */
export function buildLeaveJointState(view: ClusterView, region: Region, description: string): BuildResult {
  const intent = { description, kinds: [], changes: [], allowsJointState: true, ignoresRules: true };
  const drafted = draftOf(view, region, intent);
  if (!drafted.ok) return drafted;
  if (!isInJointState(region)) return refused('not-in-joint-state');
  const work = new Work(view, drafted.draft, { addsLight: false, removesLight: false }, true);
  const inRole = (role: string) => byStore(region.peers.filter((peer) => peer.role === role));
  for (const [store, peer] of inRole('incomingVoter')) work.todo.promote.set(store, peer);
  for (const [store, peer] of inRole('demotingVoter')) work.todo.demote.set(store, peer);
  const leader = work.current.get(work.currentLeader);
  const mayStay = leader !== undefined && allowsLeader(work, leader, true);
  // TiKV refuses to demote its leader, so if no peer is allowed to lead, force one.
  work.targetLeader = mayStay ? work.currentLeader : chosenLeader(work, false) || chosenLeader(work, true);
  leaveJointState(work);
  return { ok: true, operator: operatorOf(region, description, [...work.kinds], work.steps) };
}

/**
 * Builds steps that change one peer at a time, for a single change or for a cluster without joint consensus. Source:
 * tikv/pd pkg/schedule/operator/builder.go, buildStepsWithoutJointConsensus.
 */
function buildOneByOne(work: Work, forcesLeader: boolean): BuildError | undefined {
  while (changesLeft(work.todo) > 0) {
    const plan = nextPlan(work);
    if (plan === undefined) return { code: 'no-plan' };
    carryOut(work, plan);
  }
  if (work.targetLeader === 0) work.targetLeader = chosenLeader(work, forcesLeader);
  const { targetLeader } = work;
  if (targetLeader !== 0 && targetLeader !== work.currentLeader && work.current.has(targetLeader)) {
    work.transferLeader(targetLeader);
  }
  return work.steps.length === 0 ? { code: 'no-step' } : undefined;
}

function carryOut(work: Work, plan: Plan): void {
  leadBy(work, plan.leaderBeforeAdd);
  if (plan.add !== undefined) work.addPeer(plan.add);
  if (plan.promote !== undefined) work.promoteLearner(plan.promote);
  leadBy(work, plan.leaderBeforeRemove);
  if (plan.remove !== undefined) work.removePeer(plan.remove);
  if (plan.nonWitness !== undefined) work.switchToNonWitness(plan.nonWitness);
  if (plan.promoteNonWitness !== undefined) work.promoteNonWitness(plan.promoteNonWitness);
  if (plan.witness !== undefined) work.switchToWitness(plan.witness);
}

function leadBy(work: Work, storeId: number): void {
  if (storeId !== 0 && storeId !== work.currentLeader) work.transferLeader(storeId);
}
