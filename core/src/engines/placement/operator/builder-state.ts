/**
 * Holds the state of an operator under construction: the remaining changes, the current peers and the steps so far.
 * Source: tikv/pd pkg/schedule/operator/builder.go, prepareBuild and the exec functions.
 */
import { mapped } from '../../../base/collections/mapped';
import type { ClusterView } from '../model/cluster-view';
import type { OperatorKind } from '../model/operator';
import { isLearner, type Peer } from '../model/region';
import type { OperatorStep } from '../model/step';
import { downTimeMs } from '../store/state';
import type { OperatorDraft, PeersByStore } from './draft';

/** The remaining changes, each keyed by store id. */
export interface RemainingChanges {
  readonly add: Map<number, Peer>;
  readonly remove: Map<number, Peer>;
  readonly promote: Map<number, Peer>;
  readonly demote: Map<number, Peer>;
  readonly toWitness: Map<number, Peer>;
  readonly toNonWitness: Map<number, Peer>;
  /** The witnesses that are to become full voters. Each is a learner during the switch, and must be promoted afterwards. */
  readonly promoteNonWitness: Map<number, Peer>;
}

const noPeers: readonly Peer[] = [];

/** Returns the peers in ascending order of store id, the order in which PD iterates these maps. */
export function sortedByStoreId(peers: PeersByStore): readonly Peer[] {
  // Most of these maps are empty.
  if (peers.size === 0) return noPeers;
  const peerList = [...peers.values()];
  return peerList.length === 1 ? peerList : peerList.sort((a, b) => a.storeId - b.storeId);
}

/** Returns the number of remaining changes. */
export function changesLeft({
  add,
  remove,
  promote,
  demote,
  toWitness,
  toNonWitness,
  promoteNonWitness,
}: RemainingChanges) {
  const membershipChanges = add.size + remove.size + promote.size + demote.size;
  return membershipChanges + toWitness.size + toNonWitness.size + promoteNonWitness.size;
}

export function sortedStoreIds(peers: PeersByStore): readonly number[] {
  return mapped(sortedByStoreId(peers), ({ storeId }) => storeId);
}

/**
 * The state of one operator under construction. Each method appends the steps of one change, and removes that change
 * from `todo`. Peers are keyed by store id, and a leader is given as its store id, or 0 for none.
 */
export class BuilderState {
  /** The peers that the Region should end up with. */
  readonly target: Map<number, Peer>;
  /** The peers after the steps so far. */
  readonly current: Map<number, Peer>;
  readonly todo: RemainingChanges;
  readonly steps: OperatorStep[] = [];
  readonly kinds = new Set<OperatorKind>();
  /** For each added peer's store, the number of steps after which the peer exists. Original peers have no entry. */
  readonly addedAt = new Map<number, number>();
  currentLeader: number;
  targetLeader: number;

  constructor(
    readonly view: ClusterView,
    // The Region's peers and leader before the operator (`origin`) and after it (`target`).
    readonly draft: OperatorDraft,
    // Whether the additions and the removals are "light", which exempts them from the stores' rate limits.
    readonly storeLimitExemptions: { readonly addsLight: boolean; readonly removesLight: boolean },
    usesJointConsensus: boolean,
  ) {
    this.target = new Map(draft.target);
    this.current = new Map(draft.origin);
    this.currentLeader = draft.originLeader;
    this.targetLeader = draft.targetLeader;
    this.todo = remainingChangesOf(draft.origin, this.target, usesJointConsensus);
  }

  addPeer(peer: Peer): void {
    const { storeId, isWitness } = peer;
    const isLight = this.storeLimitExemptions.addsLight;
    this.steps.push({ type: 'AddLearner', toStore: storeId, isLight, isWitness });
    if (!isLearner(peer)) this.steps.push({ type: 'PromoteLearner', toStore: storeId, isWitness });
    this.current.set(storeId, peer);
    this.addedAt.set(storeId, this.steps.length);
    this.todo.add.delete(storeId);
    this.kinds.add('region');
  }

  removePeer({ storeId }: Peer): void {
    const store = this.view.store(storeId);
    const { maxStoreDownMs } = this.view.config.schedule;
    const isDownStore = store !== undefined && downTimeMs(store, this.view.nowMs) > maxStoreDownMs;
    const isLight = this.storeLimitExemptions.removesLight;
    this.steps.push({ type: 'RemovePeer', fromStore: storeId, isDownStore, isLight });
    this.current.delete(storeId);
    this.todo.remove.delete(storeId);
    this.kinds.add('region');
  }

  transferLeader(toStore: number): void {
    const toStores = this.draft.targetLeaders;
    this.steps.push({ type: 'TransferLeader', fromStore: this.currentLeader, toStore, toStores });
    this.currentLeader = toStore;
    this.kinds.add('leader');
  }

  promoteLearner(peer: Peer): void {
    this.steps.push({ type: 'PromoteLearner', toStore: peer.storeId, isWitness: peer.isWitness });
    this.current.set(peer.storeId, peer);
    this.todo.promote.delete(peer.storeId);
  }

  /** Promotes a former witness. This is the last of three steps: demote, switch to non-witness, promote. */
  promoteNonWitness(peer: Peer): void {
    this.steps.push({ type: 'PromoteLearner', toStore: peer.storeId, isWitness: false });
    this.current.set(peer.storeId, peer);
    this.todo.promoteNonWitness.delete(peer.storeId);
  }

  switchToWitness({ storeId }: Peer): void {
    this.steps.push({ type: 'BecomeWitness', store: storeId });
    this.todo.toWitness.delete(storeId);
    this.kinds.add('region');
  }

  switchToNonWitness({ storeId }: Peer): void {
    this.steps.push({ type: 'BecomeNonWitness', store: storeId });
    this.todo.toNonWitness.delete(storeId);
    this.kinds.add('region');
  }
}

/**
 * Returns the changes that lead from `origin` to `target`. Without joint consensus, a voter becomes a learner by
 * being removed and added again.
 */
function remainingChangesOf(
  origin: PeersByStore,
  target: Map<number, Peer>,
  usesJointConsensus: boolean,
): RemainingChanges {
  const todo: RemainingChanges = {
    add: new Map(),
    remove: new Map(),
    promote: new Map(),
    demote: new Map(),
    toWitness: new Map(),
    toNonWitness: new Map(),
    promoteNonWitness: new Map(),
  };
  for (const before of origin.values()) {
    const wanted = target.get(before.storeId);
    if (wanted === undefined) todo.remove.set(before.storeId, before);
    else {
      const hasSameId = wanted.id === before.id;
      const interimPeer = recordPeerChanges(
        before,
        hasSameId ? wanted : { ...wanted, id: before.id },
        todo,
        usesJointConsensus,
      );
      // As in PD, `target` is updated only if the ids match. Otherwise PD works on a temporary clone of `wanted` with
      // the old id, because a peer that stays on its store keeps its id.
      if (hasSameId) target.set(before.storeId, interimPeer);
    }
  }
  for (const [storeId, peer] of target) {
    const before = origin.get(storeId);
    const isAddedAgainAsLearner =
      before !== undefined && !usesJointConsensus && !isLearner(before) && isLearner(peer);
    if (before === undefined || isAddedAgainAsLearner) todo.add.set(storeId, peer);
  }
  return todo;
}

/**
 * Records the changes of one peer in `todo`, and normally returns `wanted`. A witness must be a learner before it can
 * become a full voter, so in that case the interim learner is returned.
 */
function recordPeerChanges(
  before: Peer,
  wanted: Peer,
  todo: RemainingChanges,
  usesJointConsensus: boolean,
): Peer {
  const { storeId } = before;
  const stopsBeingWitness = before.isWitness && !wanted.isWitness;
  const needsLearnerPhase = stopsBeingWitness && !isLearner(wanted);
  const after: Peer = needsLearnerPhase ? { ...wanted, role: 'learner', isWitness: true } : wanted;
  if (needsLearnerPhase) todo.promoteNonWitness.set(storeId, after);
  if (stopsBeingWitness) todo.toNonWitness.set(storeId, after);
  else if (!before.isWitness && wanted.isWitness) todo.toWitness.set(storeId, wanted);
  if (isLearner(before) && !isLearner(after)) todo.promote.set(storeId, after);
  else if (!isLearner(before) && isLearner(after)) {
    if (usesJointConsensus) todo.demote.set(storeId, after);
    else todo.remove.set(storeId, before);
  }
  return after;
}
