/**
 * Chooses the next round of steps for an operator that changes its peers one at a time. It lists the possible rounds,
 * which PD calls step plans, and picks the best. `builder.todo` holds the remaining changes. Source: tikv/pd
 * pkg/schedule/operator/builder.go, peerPlan and related functions.
 */
import { isLearner, type Peer } from '../model/region';
import { labelValue } from '../store/label';
import { type BuilderState, sortedByStoreId } from './builder-state';
import { allowsLeader, isOnUpStore } from './leader';

/** The changes of one round. For example, `add` is the peer to add, and `witness` is the peer to turn into a witness. */
export interface StepPlan {
  /** The ids of the stores that must lead during the addition and during the removal. 0 means any store. */
  readonly leaderBeforeAdd: number;
  readonly leaderBeforeRemove: number;
  readonly add?: Peer;
  readonly promote?: Peer;
  readonly remove?: Peer;
  readonly nonWitness?: Peer;
  readonly promoteNonWitness?: Peer;
  readonly witness?: Peer;
}

type PeerChanges = Omit<StepPlan, 'leaderBeforeAdd' | 'leaderBeforeRemove'>;
const anyLeader = { leaderBeforeAdd: 0, leaderBeforeRemove: 0 } as const;

/**
 * Returns the next step plan. Like PD, it tries replacements first, because they keep the number of voters and
 * learners. Returns undefined if no plan is possible, for example if none of the remaining peers may lead.
 */
export function nextPlan(builder: BuilderState): StepPlan | undefined {
  const { todo } = builder;
  return (
    bestPlan(builder, replacements(builder)) ??
    planForFirstPeer(todo.promote, (promote) => ({ promote, ...anyLeader })) ??
    bestPlan(builder, removals(builder)) ??
    bestPlan(builder, additions(builder)) ??
    planForFirstPeer(todo.toNonWitness, (nonWitness) => ({ nonWitness, ...anyLeader })) ??
    planForFirstPeer(todo.promoteNonWitness, (promoteNonWitness) => ({ promoteNonWitness, ...anyLeader })) ??
    planForFirstPeer(todo.toWitness, (witness) => ({ witness, ...anyLeader }))
  );
}

function planForFirstPeer(
  peers: ReadonlyMap<number, Peer>,
  planFor: (peer: Peer) => StepPlan,
): StepPlan | undefined {
  const [peer] = sortedByStoreId(peers);
  return peer === undefined ? undefined : planFor(peer);
}

/**
 * Yields the plans that replace a peer. Such a plan either adds and removes a peer of the same role, or adds a
 * learner, promotes another learner and removes a voter.
 */
function* replacements(builder: BuilderState): Generator<StepPlan> {
  const { todo } = builder;
  for (const add of sortedByStoreId(todo.add)) {
    for (const remove of sortedByStoreId(todo.remove)) {
      if (isLearner(remove) === isLearner(add)) yield* withLeaders(builder, { add, remove });
    }
  }
  for (const promote of sortedByStoreId(todo.promote)) {
    for (const add of sortedByStoreId(todo.add)) {
      if (!isLearner(add)) continue;
      for (const remove of sortedByStoreId(todo.remove)) {
        if (!isLearner(remove) && add.storeId !== remove.storeId) {
          yield* withLeaders(builder, { promote, add, remove });
        }
      }
    }
  }
}

/**
 * Yields a plan for each allowed pair of leaders: one that leads during the addition, and one that remains after the
 * removal.
 */
function* withLeaders(builder: BuilderState, changes: PeerChanges): Generator<StepPlan> {
  const removedStoreId = changes.remove?.storeId;
  const existingCandidates = leaderCandidates(builder);
  const remainingCandidates = existingCandidates.filter((id) => id !== removedStoreId);
  const newCandidates = [changes.promote, changes.add].flatMap((peer) =>
    peer !== undefined && peer.storeId !== removedStoreId && allowsLeader(builder, peer, false)
      ? [peer.storeId]
      : [],
  );
  for (const leaderBeforeAdd of existingCandidates) {
    for (const leaderBeforeRemove of [...remainingCandidates, ...newCandidates])
      yield { ...changes, leaderBeforeAdd, leaderBeforeRemove };
  }
}

function* removals(builder: BuilderState): Generator<StepPlan> {
  const existingCandidates = leaderCandidates(builder);
  for (const remove of sortedByStoreId(builder.todo.remove)) {
    for (const leader of existingCandidates) {
      if (leader !== remove.storeId) yield { remove, leaderBeforeAdd: 0, leaderBeforeRemove: leader };
    }
  }
}

function* additions(builder: BuilderState): Generator<StepPlan> {
  const existingCandidates = leaderCandidates(builder);
  for (const add of sortedByStoreId(builder.todo.add)) {
    for (const leader of existingCandidates) yield { add, leaderBeforeAdd: leader, leaderBeforeRemove: 0 };
  }
}

/** Returns the store ids of the current peers that may lead. */
function leaderCandidates(builder: BuilderState): readonly number[] {
  return sortedByStoreId(builder.current)
    .filter((peer) => allowsLeader(builder, peer, false))
    .map(({ storeId }) => storeId);
}

/** The criteria for choosing a plan, in order: replica safety, then speed, then fewer transfers. Higher is better. */
const preferences: readonly ((builder: BuilderState, plan: StepPlan) => number)[] = [
  replacesNearby,
  // Prefer a leader on a store that is up during the addition.
  (builder, { add, leaderBeforeAdd }) => Number(add === undefined || isOnUpStore(builder, leaderBeforeAdd)),
  oldPeersLead,
  // Prefer a plan that makes the target leader a voter, by adding or promoting it.
  (builder, { add, promote }) => {
    const isTargetLeader = (peer: Peer | undefined) => peer?.storeId === builder.targetLeader;
    const addsTargetLeader = isTargetLeader(add) && add !== undefined && !isLearner(add);
    return Number(builder.targetLeader !== 0 && (addsTargetLeader || isTargetLeader(promote)));
  },
  // Prefer a plan that ends with the target leader leading.
  ({ targetLeader }, { leaderBeforeAdd, leaderBeforeRemove }) => {
    const finalLeader = leaderBeforeRemove === 0 ? leaderBeforeAdd : leaderBeforeRemove;
    return Number(targetLeader === 0 || finalLeader === targetLeader);
  },
  fewTransfers,
];

/** Returns the best plan. The first one wins a tie. */
function bestPlan(builder: BuilderState, plans: Iterable<StepPlan>): StepPlan | undefined {
  let bestSoFar: StepPlan | undefined;
  for (const plan of plans)
    if (bestSoFar === undefined || isBetter(builder, plan, bestSoFar)) bestSoFar = plan;
  return bestSoFar;
}

function isBetter(builder: BuilderState, candidate: StepPlan, bestSoFar: StepPlan): boolean {
  for (const preference of preferences) {
    const difference = preference(builder, candidate) - preference(builder, bestSoFar);
    if (difference !== 0) return difference > 0;
  }
  return false;
}

/**
 * Counts the location labels, from the coarsest, that the stores of two peers share before they first differ. Values
 * are compared exactly.
 */
function sharedLabelCount({ view }: BuilderState, a: Peer, b: Peer): number {
  const left = view.store(a.storeId);
  const right = view.store(b.storeId);
  if (left === undefined || right === undefined) return 0;
  const { locationLabels } = view.config.replication;
  const firstDifference = locationLabels.findIndex((key) => labelValue(left, key) !== labelValue(right, key));
  return firstDifference < 0 ? locationLabels.length : firstDifference;
}

/** Prefers a replacement within the same location, because the copies then stay as far apart as they were. */
function replacesNearby(builder: BuilderState, { add, remove, promote }: StepPlan): number {
  if (add === undefined || remove === undefined) return 0;
  const shared = sharedLabelCount(builder, add, remove);
  return promote === undefined ? shared : Math.min(shared, sharedLabelCount(builder, promote, add));
}

/** Prefers older peers as leaders, because a new peer may refuse to lead: https://github.com/tikv/tikv/issues/3819. */
function oldPeersLead(
  { addedAt, steps }: BuilderState,
  { add, leaderBeforeAdd, leaderBeforeRemove }: StepPlan,
): number {
  // `addedAt` maps the store of each added peer to the number of the step that added it. An original peer counts as 0.
  const addedAtStep = (id: number) => addedAt.get(id) ?? 0;
  const isAddedByPlan = add !== undefined && add.storeId === leaderBeforeRemove;
  return -addedAtStep(leaderBeforeAdd) - (isAddedByPlan ? steps.length + 1 : addedAtStep(leaderBeforeRemove));
}

/** Prefers a plan without a leader transfer before the addition, and then one without a transfer before the removal. */
function fewTransfers(
  { currentLeader }: BuilderState,
  { leaderBeforeAdd, leaderBeforeRemove }: StepPlan,
): number {
  const keepsLeaderForAdd = leaderBeforeAdd === 0 || leaderBeforeAdd === currentLeader;
  const leaderDuringAdd = keepsLeaderForAdd ? currentLeader : leaderBeforeAdd;
  return (
    (keepsLeaderForAdd ? 2 : 0) + Number(leaderBeforeRemove === 0 || leaderBeforeRemove === leaderDuringAdd)
  );
}
