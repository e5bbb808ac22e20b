/**
 * Builds an operator's steps with joint consensus: adds every new peer as a learner, changes all roles at once, and
 * then removes the old peers. No intermediate majority is smaller than the one before or after. A leader is given as
 * its store id, or 0 for none. Source: tikv/pd pkg/schedule/operator/builder.go, buildStepsWithJointConsensus.
 */
import { isLearner, type Peer } from '../model/region';
import type { BuildError } from './build-result';
import { type BuilderState, sortedByStoreId, sortedStoreIds } from './builder-state';
import { chosenLeader } from './leader';

export function buildJointly(builder: BuilderState, forcesLeader: boolean): BuildError | undefined {
  // `todo` holds the remaining changes, and `draft.origin` the peers before the operator.
  const { todo, draft } = builder;
  for (const peer of sortedByStoreId(todo.add)) {
    if (!isLearner(peer)) todo.promote.set(peer.storeId, peer);
    builder.addPeer(asLearner(peer));
  }
  if (builder.targetLeader === 0) builder.targetLeader = chosenLeader(builder, forcesLeader);
  if (builder.targetLeader === 0) return { code: 'no-valid-leader' };
  for (const peer of sortedByStoreId(todo.remove)) {
    if (!isLearner(peer)) todo.demote.set(peer.storeId, asLearner(peer));
  }
  const leaderChanges = draft.originLeader !== builder.targetLeader;
  const newLeaderAtStart = draft.origin.get(builder.targetLeader);
  const oldLeaderAtEnd = builder.target.get(draft.originLeader);
  // A transfer needs the old and the new leader to be voters at the same time. The three branches transfer before the
  // role change, after it, and inside the joint state.
  if (newLeaderAtStart !== undefined && !isLearner(newLeaderAtStart)) {
    if (leaderChanges) builder.transferLeader(builder.targetLeader);
    changeRoles(builder);
  } else if (oldLeaderAtEnd !== undefined && !isLearner(oldLeaderAtEnd)) {
    changeRoles(builder);
    if (leaderChanges) builder.transferLeader(builder.targetLeader);
  } else {
    changeRoles(builder, 'between');
    builder.kinds.add('leader');
  }
  for (const peer of sortedByStoreId(todo.remove)) builder.removePeer(peer);
  switchWitnesses(builder);
  return undefined;
}

function asLearner({ id, storeId, isWitness }: Peer): Peer {
  return { id, storeId, role: 'learner', isWitness };
}

/** Changes all roles at once. With `between`, transfers the leader inside the joint state, where both leaders are voters. */
function changeRoles(builder: BuilderState, leaderTransfer?: 'between'): void {
  const change = applyRoleChanges(builder);
  if (change !== undefined) builder.steps.push({ type: 'ChangePeerV2Enter', ...change });
  if (leaderTransfer === 'between' && builder.draft.originLeader !== builder.targetLeader) {
    builder.transferLeader(builder.targetLeader);
  }
  // TiKV applies a single change directly, so there is no joint state to leave.
  if (change === undefined || change.promote.length + change.demote.length === 1) return;
  builder.steps.push({ type: 'ChangePeerV2Leave', ...change });
}

/** Adds the steps that take a Region out of an existing joint state. */
export function leaveJointState(builder: BuilderState): void {
  const change = applyRoleChanges(builder);
  if (builder.draft.originLeader !== builder.targetLeader && builder.targetLeader !== 0) {
    builder.transferLeader(builder.targetLeader);
  }
  if (change !== undefined) builder.steps.push({ type: 'ChangePeerV2Leave', ...change });
}

/**
 * Applies the remaining promotions and demotions to the current peers. Returns their store ids, or undefined if there
 * are none.
 */
function applyRoleChanges({ todo, current }: BuilderState) {
  const change = { promote: sortedStoreIds(todo.promote), demote: sortedStoreIds(todo.demote) };
  if (change.promote.length + change.demote.length === 0) return undefined;
  for (const [storeId, peer] of [...todo.promote, ...todo.demote]) current.set(storeId, peer);
  todo.promote.clear();
  todo.demote.clear();
  return change;
}

/**
 * Switches peers to and from witnesses, which hold no data, in one step. A voter that stops being a witness was
 * demoted for the switch, and is promoted again afterwards.
 */
function switchWitnesses(builder: BuilderState): void {
  const { todo, steps, kinds } = builder;
  if (todo.toNonWitness.size + todo.toWitness.size === 0) return;
  if (todo.promoteNonWitness.size > 0) kinds.add('region');
  steps.push({
    type: 'BatchSwitchWitness',
    toWitness: sortedStoreIds(todo.toWitness),
    toNonWitness: sortedStoreIds(todo.toNonWitness),
  });
  for (const peer of sortedByStoreId(todo.promoteNonWitness)) {
    todo.promote.set(peer.storeId, { ...peer, isWitness: false });
  }
  todo.toNonWitness.clear();
  todo.promoteNonWitness.clear();
  todo.toWitness.clear();
  changeRoles(builder);
}
