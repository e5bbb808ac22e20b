/** Decides which peers may lead, and which is best. Source: tikv/pd pkg/schedule/operator/builder.go, allowLeader. */
import { storeStateFilter } from '../filter/store-state';
import { matchesConstraints } from '../label-constraint';
import type { Peer } from '../model/region';
import { leaderScore } from '../score/leader';
import { isUp } from '../store/state';
import { ordered, type Work } from './work';

const leaderState = storeStateFilter({ transferLeader: true });

/** Returns true if a peer may lead. With `forced`, ignores the state of its store and the rules. */
export function allowsLeader(work: Work, peer: Peer, forced: boolean): boolean {
  const { role, storeId, isWitness } = peer;
  if (role === 'learner' || role === 'demotingVoter' || isWitness) return false;
  if (storeId === work.currentLeader) return true;
  const store = work.view.store(storeId);
  if (store === undefined) return false;
  if (forced) return true;
  if (leaderState.target(work.view, store) !== undefined) return false;
  const { rules } = work.draft;
  return (
    rules.length === 0 ||
    rules.some(
      (rule) =>
        (rule.role === 'leader' || rule.role === 'voter') && matchesConstraints(store, rule.labelConstraints),
    )
  );
}

/** The criteria for choosing a leader, in order. A higher value is better, and the first difference decides. */
const preferences: readonly ((work: Work, storeId: number) => number)[] = [
  (work, id) => Number(work.draft.expectedRoles.get(id) === 'leader'),
  (work, id) => Number(isOnUpStore(work, id)),
  (work, id) => Number(id === work.currentLeader),
  (work, id) => Number(!work.todo.promote.has(id)),
  (work, id) => -(work.addedAt.get(id) ?? 0),
];

/** The additional criteria of newer versions. Older versions break a tie by the lowest store id. */
const loadPreferences: typeof preferences = [
  (work, id) => -loadOf(work, id, 'count'),
  (work, id) => -loadOf(work, id, 'size'),
];

export function isOnUpStore({ view }: Work, storeId: number): boolean {
  const store = view.store(storeId);
  return store !== undefined && isUp(store);
}

function loadOf({ view }: Work, storeId: number, policy: 'count' | 'size'): number {
  const store = view.store(storeId);
  return store === undefined ? Number.POSITIVE_INFINITY : leaderScore(store, policy, 0);
}

/** Returns the best store to lead if none was named, or 0 if no target peer may lead. */
export function chosenLeader(work: Work, forced: boolean): number {
  const asked = work.view.profile.leaderScoreBreaksTies ? [...preferences, ...loadPreferences] : preferences;
  let best = 0;
  for (const peer of ordered(work.target)) {
    const { storeId } = peer;
    if (!allowsLeader(work, peer, forced) || work.draft.expectedRoles.get(storeId) === 'follower') continue;
    if (best === 0 || isBetter(work, asked, storeId, best)) best = storeId;
  }
  return best;
}

function isBetter(work: Work, asked: typeof preferences, next: number, best: number): boolean {
  for (const preference of asked) {
    const difference = preference(work, next) - preference(work, best);
    if (difference !== 0) return difference > 0;
  }
  return false;
}
