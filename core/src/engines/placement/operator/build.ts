/**
 * Creates the operators that PD's checkers and schedulers need. Each function lists the wanted changes of a Region,
 * and `buildOperator` plans the steps. Source: tikv/pd pkg/schedule/operator/create_operator.go.
 */
import type { ClusterView } from '../model/cluster-view';
import type { OperatorKind } from '../model/operator';
import type { Peer, Region } from '../model/region';
import type { BuildResult } from './build-result';
import { buildLeaveJointState, buildOperator } from './builder';
import { buildFailure } from './draft';

/** The arguments that every request for an operator has. */
export interface OperatorRequest {
  readonly view: ClusterView;
  readonly region: Region;
  readonly description: string;
  /**
   * The operator's kinds, which decide the schedule limits that apply to it. `buildOperator` adds further kinds
   * according to the steps.
   */
  readonly kinds?: readonly OperatorKind[];
}

export function buildRequestedOperator(
  request: OperatorRequest,
  intent: Omit<Parameters<typeof buildOperator>[2], 'description' | 'kinds'>,
) {
  const { view, region, description, kinds = [] } = request;
  return buildOperator(view, region, { description, kinds, ...intent });
}

export function createAddPeer(request: OperatorRequest, peer: Peer): BuildResult {
  return buildRequestedOperator(request, { changes: [{ do: 'addPeer', peer }] });
}

export function createRemovePeer(request: OperatorRequest, storeId: number): BuildResult {
  return buildRequestedOperator(request, { changes: [{ do: 'removePeer', storeId }] });
}

export function createPromoteLearner(request: OperatorRequest, peer: Peer): BuildResult {
  return buildRequestedOperator(request, { changes: [{ do: 'promoteLearner', storeId: peer.storeId }] });
}

export function createDemoteVoter(request: OperatorRequest, peer: Peer): BuildResult {
  return buildRequestedOperator(request, { changes: [{ do: 'demoteVoter', storeId: peer.storeId }] });
}

/** Creates an operator that replaces the peer on a store with a new peer. */
export function createMovePeer(request: OperatorRequest, oldStoreId: number, peer: Peer): BuildResult {
  return buildRequestedOperator(request, {
    changes: [
      { do: 'removePeer', storeId: oldStoreId },
      { do: 'addPeer', peer },
    ],
  });
}

/** Creates an operator that replaces the leader's peer and transfers the leader to an existing peer. */
export function createReplaceLeaderPeer(
  request: OperatorRequest,
  oldStoreId: number,
  peer: Peer,
  leader: Peer,
): BuildResult {
  return buildRequestedOperator(request, {
    changes: [
      { do: 'removePeer', storeId: oldStoreId },
      { do: 'addPeer', peer },
      { do: 'setLeader', storeId: leader.storeId },
    ],
  });
}

/**
 * Creates a leader transfer to `toStore`. If TiKV may choose among several stores, `candidates` lists the ids of all
 * of them.
 */
export function createTransferLeader(
  request: OperatorRequest,
  toStore: number,
  candidates: readonly number[] = [],
): BuildResult {
  return buildRequestedOperator(request, {
    changes: [
      { do: 'setLeader', storeId: toStore },
      { do: 'setLeaders', storeIds: candidates },
    ],
    allowsJointState: true,
  });
}

/** Creates an operator that replaces a down voter with a spare learner, by promoting the learner and removing the voter. */
export function createPromoteLearnerAndRemovePeer(
  request: OperatorRequest,
  learner: Peer,
  removedStoreId: number,
): BuildResult {
  return buildRequestedOperator(request, {
    changes: [
      { do: 'promoteLearner', storeId: learner.storeId },
      { do: 'removePeer', storeId: removedStoreId },
    ],
  });
}

/**
 * Creates an operator that replaces a down learner with a spare voter, by demoting the voter and removing the
 * learner. The demotion needs joint consensus.
 */
export function createDemoteVoterAndRemovePeer(
  request: OperatorRequest,
  voter: Peer,
  removedStoreId: number,
): BuildResult {
  if (!request.view.config.schedule.enableJointConsensus) return buildFailure('no-joint-consensus');
  return buildRequestedOperator(request, {
    changes: [
      { do: 'demoteVoter', storeId: voter.storeId },
      { do: 'removePeer', storeId: removedStoreId },
    ],
  });
}

/** Creates an operator that replaces the peer on a store with a new peer, which becomes the leader. */
export function createMoveLeader(request: OperatorRequest, oldStoreId: number, peer: Peer): BuildResult {
  return buildRequestedOperator(request, {
    changes: [
      { do: 'removePeer', storeId: oldStoreId },
      { do: 'addPeer', peer },
      { do: 'setLeader', storeId: peer.storeId },
    ],
  });
}

/**
 * Creates an operator that scatters a Region's peers and leader. A "light" step does not count against the store's
 * rate limit. The additions are always light, because a scattered Region is new. `removesLight` makes the removals
 * light too. An `admin` operator ignores the state of the new leader's store.
 */
export function createScatterRegion(
  request: OperatorRequest,
  peers: readonly Peer[],
  leaderStoreId: number,
  removesLight = false,
): BuildResult {
  return buildRequestedOperator(request, {
    changes: [
      { do: 'setPeers', peers },
      { do: 'setLeader', storeId: leaderStoreId },
    ],
    addsLight: true,
    removesLight,
    forcesLeader: request.kinds?.includes('admin') === true,
  });
}

export function createWitnessPeer(request: OperatorRequest, peer: Peer): BuildResult {
  return buildRequestedOperator(request, { changes: [{ do: 'becomeWitness', storeId: peer.storeId }] });
}

export function createNonWitnessPeer(request: OperatorRequest, peer: Peer): BuildResult {
  return buildRequestedOperator(request, { changes: [{ do: 'becomeNonWitness', storeId: peer.storeId }] });
}

export function createLeaveJointState(request: OperatorRequest): BuildResult {
  return buildLeaveJointState(request.view, request.region, request.description);
}
