/**
 * Decides which peers may lead a Region while an operator is built, and which of them is best. Source: tikv/pd
 * pkg/schedule/operator/builder.go, allowLeader.
 */
import { storeStateFilter } from '../filter/store-state';
import { matchesConstraints } from '../label-constraint';
import type { Peer } from '../model/region';
import { leaderScore } from '../score/leader';
import { isUp } from '../store/state';
import { type BuilderState, sortedByStoreId } from './builder-state';

const leaderStateFilter = storeStateFilter({ transferLeader: true });

/**
 * Returns true if a peer may lead. If `isForced` is true, it ignores the state of the peer's store and the placement
 * rules.
 */
export function allowsLeader(builder: BuilderState, peer: Peer, isForced: boolean): boolean {
  const { role, storeId, isWitness } = peer;
  if (role === 'learner' || role === 'demotingVoter' || isWitness) return false;
  if (storeId === builder.currentLeader) return true;
  const store = builder.view.store(storeId);
  if (store === undefined) return false;
  if (isForced) return true;
  const refusal = leaderStateFilter.target(builder.view, store);
  if (refusal !== undefined) return false;
  const { rules } = builder.draft;
  return (
    rules.length === 0 ||
    rules.some(
      (rule) =>
        (rule.role === 'leader' || rule.role === 'voter') && matchesConstraints(store, rule.labelConstraints),
    )
  );
}

/** The criteria for choosing a leader, in order. A higher value is better, and the first difference decides. */
const preferences: readonly ((builder: BuilderState, storeId: number) => number)[] = [
  (builder, id) => Number(builder.draft.expectedRoles.get(id) === 'leader'),
  (builder, id) => Number(isOnUpStore(builder, id)),
  (builder, id) => Number(id === builder.currentLeader),
  // Prefer a peer that needs no promotion from learner to voter, and then the peer that was added earliest.
  (builder, id) => Number(!builder.todo.promote.has(id)),
  (builder, id) => -(builder.addedAt.get(id) ?? 0),
];

/**
 * The additional criteria of newer PD versions, which prefer the store with the lower leader load. Older versions
 * break a tie by the lowest store id.
 */
const loadPreferences: typeof preferences = [
  (builder, id) => -leaderLoadOf(builder, id, 'count'),
  (builder, id) => -leaderLoadOf(builder, id, 'size'),
];

export function isOnUpStore({ view }: BuilderState, storeId: number): boolean {
  const store = view.store(storeId);
  return store !== undefined && isUp(store);
}

function leaderLoadOf({ view }: BuilderState, storeId: number, policy: 'count' | 'size'): number {
  const store = view.store(storeId);
  return store === undefined ? Number.POSITIVE_INFINITY : leaderScore(store, policy, 0);
}

/** Returns the id of the best store to lead, or 0 if none of the peers that remain after the operator may lead. */
export function chosenLeader(builder: BuilderState, isForced: boolean): number {
  const criteria = builder.view.profile.leaderScoreBreaksTies
    ? [...preferences, ...loadPreferences]
    : preferences;
  let bestId = 0;
  for (const peer of sortedByStoreId(builder.target)) {
    const { storeId } = peer;
    if (!allowsLeader(builder, peer, isForced) || builder.draft.expectedRoles.get(storeId) === 'follower')
      continue;
    if (bestId === 0 || isBetter(builder, criteria, storeId, bestId)) bestId = storeId;
  }
  return bestId;
}

function isBetter(
  builder: BuilderState,
  criteria: typeof preferences,
  candidateId: number,
  bestId: number,
): boolean {
  for (const preference of criteria) {
    const difference = preference(builder, candidateId) - preference(builder, bestId);
    if (difference !== 0) return difference > 0;
  }
  return false;
}
