/**
 * Builds an operator from an "intent", the list of changes that a caller wants for a Region. It first computes the
 * "draft", which holds the Region's target peers and leader, and then plans the steps that lead there. A leader is
 * given as its store id, and 0 means that none is chosen. Source: tikv/pd pkg/schedule/operator/builder.go.
 */

import type { ClusterView } from '../model/cluster-view';
import { operatorOf } from '../model/operator';
import { isInJointState, isLearner, type Region } from '../model/region';
import type { BuildError, BuildResult } from './build-result';
import { BuilderState, changesLeft } from './builder-state';
import { buildFailure, draftOf, peersByStore } from './draft';
import type { Intent } from './intent';
import { buildJointly, leaveJointState } from './joint';
import { allowsLeader, chosenLeader } from './leader';
import { nextPlan, type StepPlan } from './plan';

/** Returns the operator for an intent, or the reason why it cannot be built. */
export function buildOperator(view: ClusterView, region: Region, intent: Intent): BuildResult {
  const drafted = draftOf(view, region, intent);
  if (!drafted.ok) return drafted;
  const { draft } = drafted;
  if ([...draft.target.values()].every(isLearner)) return buildFailure('no-voter');
  const storeLimitExemptions = {
    addsLight: intent.addsLight === true,
    removesLight: intent.removesLight === true,
  };
  const allowsJointConsensus = view.profile.jointConsensus && view.config.schedule.enableJointConsensus;
  const builder = new BuilderState(view, draft, storeLimitExemptions, allowsJointConsensus);
  const forcesLeader = intent.forcesLeader === true;
  const error =
    validateTargetLeader(builder, forcesLeader) ??
    (allowsJointConsensus && needsJoint(builder)
      ? buildJointly(builder, forcesLeader)
      : buildOneByOne(builder, forcesLeader));
  if (error !== undefined) return { ok: false, error };
  return {
    ok: true,
    operator: operatorOf(region, intent.description, [...intent.kinds, ...builder.kinds], builder.steps),
  };
}

/**
 * Resets the target leader to 0 if that peer will be removed or become a learner. Returns an error if the target
 * leader may not lead.
 */
function validateTargetLeader(builder: BuilderState, forcesLeader: boolean): BuildError | undefined {
  const peer = builder.target.get(builder.targetLeader);
  if (peer === undefined || isLearner(peer)) {
    builder.targetLeader = 0;
    return undefined;
  }
  return allowsLeader(builder, peer, forcesLeader)
    ? undefined
    : { code: 'leader-not-allowed', storeId: peer.storeId };
}

/**
 * Returns true if joint consensus is needed: for several changes, a demotion, or going from two peers to one
 * (https://github.com/tikv/pd/issues/4411).
 */
function needsJoint({ todo, target }: BuilderState): boolean {
  return changesLeft(todo) > 1 || todo.demote.size > 0 || (todo.remove.size === 1 && target.size === 1);
}

/** Builds the operator that exits joint consensus. It chooses a leader that will still be a voter afterwards. */
export function buildLeaveJointState(view: ClusterView, region: Region, description: string): BuildResult {
  const intent = { description, kinds: [], changes: [], allowsJointState: true, ignoresRules: true };
  const drafted = draftOf(view, region, intent);
  if (!drafted.ok) return drafted;
  if (!isInJointState(region)) return buildFailure('not-in-joint-state');
  const builder = new BuilderState(view, drafted.draft, { addsLight: false, removesLight: false }, true);
  const peersWithRole = (role: string) => peersByStore(region.peers.filter((peer) => peer.role === role));
  for (const [storeId, peer] of peersWithRole('incomingVoter')) builder.todo.promote.set(storeId, peer);
  for (const [storeId, peer] of peersWithRole('demotingVoter')) builder.todo.demote.set(storeId, peer);
  const leader = builder.current.get(builder.currentLeader);
  // If the last argument of `allowsLeader` or `chosenLeader` is true, the function ignores store states and rules.
  const canKeepLeader = leader !== undefined && allowsLeader(builder, leader, true);
  // TiKV refuses to demote its leader, so another peer must take over, even against store states and rules.
  builder.targetLeader = canKeepLeader
    ? builder.currentLeader
    : chosenLeader(builder, false) || chosenLeader(builder, true);
  leaveJointState(builder);
  return { ok: true, operator: operatorOf(region, description, [...builder.kinds], builder.steps) };
}

/**
 * Builds steps that change one peer at a time, for a single change or for a cluster without joint consensus. Source:
 * tikv/pd pkg/schedule/operator/builder.go, buildStepsWithoutJointConsensus.
 */
function buildOneByOne(builder: BuilderState, forcesLeader: boolean): BuildError | undefined {
  while (changesLeft(builder.todo) > 0) {
    const stepPlan = nextPlan(builder);
    if (stepPlan === undefined) return { code: 'no-plan' };
    addPlannedSteps(builder, stepPlan);
  }
  if (builder.targetLeader === 0) builder.targetLeader = chosenLeader(builder, forcesLeader);
  const { targetLeader } = builder;
  if (targetLeader !== 0 && targetLeader !== builder.currentLeader && builder.current.has(targetLeader)) {
    builder.transferLeader(targetLeader);
  }
  return builder.steps.length === 0 ? { code: 'no-step' } : undefined;
}

/** Adds the steps of one round of changes, with the leader transfers that must come before them. */
function addPlannedSteps(builder: BuilderState, stepPlan: StepPlan): void {
  transferLeaderIfNeeded(builder, stepPlan.leaderBeforeAdd);
  if (stepPlan.add !== undefined) builder.addPeer(stepPlan.add);
  if (stepPlan.promote !== undefined) builder.promoteLearner(stepPlan.promote);
  transferLeaderIfNeeded(builder, stepPlan.leaderBeforeRemove);
  if (stepPlan.remove !== undefined) builder.removePeer(stepPlan.remove);
  if (stepPlan.nonWitness !== undefined) builder.switchToNonWitness(stepPlan.nonWitness);
  if (stepPlan.promoteNonWitness !== undefined) builder.promoteNonWitness(stepPlan.promoteNonWitness);
  if (stepPlan.witness !== undefined) builder.switchToWitness(stepPlan.witness);
}

function transferLeaderIfNeeded(builder: BuilderState, storeId: number): void {
  if (storeId !== 0 && storeId !== builder.currentLeader) builder.transferLeader(storeId);
}
