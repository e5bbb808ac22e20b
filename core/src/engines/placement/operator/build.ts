/**
 * Creates the operators that checkers and schedulers need, each from a short list of changes for the builder. Source:
 * tikv/pd pkg/schedule/operator/create_operator.go.
 */
import type { ClusterView } from '../model/cluster-view';
import type { OperatorKind } from '../model/operator';
import type { Peer, Region } from '../model/region';
import type { BuildResult } from './build-result';
import { buildLeaveJointState, buildOperator } from './builder';
import { refused } from './draft';

/** The arguments that every request for an operator has. */
export interface Order {
  readonly view: ClusterView;
  readonly region: Region;
  readonly description: string;
  /** The kinds that the operator counts as. The builder adds the kinds of its steps. */
  readonly kinds?: readonly OperatorKind[];
}

export function build(
  order: Order,
  intent: Omit<Parameters<typeof buildOperator>[2], 'description' | 'kinds'>,
) {
  const { view, region, description, kinds = [] } = order;
  return buildOperator(view, region, { description, kinds, ...intent });
}

export function createAddPeer(order: Order, peer: Peer): BuildResult {
  return build(order, { changes: [{ do: 'addPeer', peer }] });
}

export function createRemovePeer(order: Order, storeId: number): BuildResult {
  return build(order, { changes: [{ do: 'removePeer', storeId }] });
}

export function createPromoteLearner(order: Order, peer: Peer): BuildResult {
  return build(order, { changes: [{ do: 'promoteLearner', storeId: peer.storeId }] });
}

export function createDemoteVoter(order: Order, peer: Peer): BuildResult {
  return build(order, { changes: [{ do: 'demoteVoter', storeId: peer.storeId }] });
}

/** Creates an operator that replaces the peer on a store with a new peer. */
export function createMovePeer(order: Order, oldStore: number, peer: Peer): BuildResult {
  return build(order, {
    changes: [
      { do: 'removePeer', storeId: oldStore },
      { do: 'addPeer', peer },
    ],
  });
}

/** Creates an operator that replaces the leader's peer and transfers the leader to an existing peer. */
export function createReplaceLeaderPeer(
  order: Order,
  oldStore: number,
  peer: Peer,
  leader: Peer,
): BuildResult {
  return build(order, {
    changes: [
      { do: 'removePeer', storeId: oldStore },
      { do: 'addPeer', peer },
      { do: 'setLeader', storeId: leader.storeId },
    ],
  });
}

/** Creates a leader transfer. `candidates` lists all acceptable stores if TiKV may choose. */
export function createTransferLeader(
  order: Order,
  toStore: number,
  candidates: readonly number[] = [],
): BuildResult {
  return build(order, {
    changes: [
      { do: 'setLeader', storeId: toStore },
      { do: 'setLeaders', storeIds: candidates },
    ],
    allowsJointState: true,
  });
}

/** Creates an operator that replaces a down voter with an orphan learner, by promoting one and removing the other. */
export function createPromoteLearnerAndRemovePeer(
  order: Order,
  promote: Peer,
  removeFrom: number,
): BuildResult {
  return build(order, {
    changes: [
      { do: 'promoteLearner', storeId: promote.storeId },
      { do: 'removePeer', storeId: removeFrom },
    ],
  });
}

/** Creates an operator that replaces a down learner with an orphan voter. Demotion in place needs joint consensus. */
export function createDemoteLearnerAndRemovePeer(
  order: Order,
  demote: Peer,
  removeFrom: number,
): BuildResult {
  if (!order.view.config.schedule.enableJointConsensus) return refused('no-joint-consensus');
  return build(order, {
    changes: [
      { do: 'demoteVoter', storeId: demote.storeId },
      { do: 'removePeer', storeId: removeFrom },
    ],
  });
}

/** Creates an operator that replaces the peer on a store with a new peer, which becomes the leader. */
export function createMoveLeader(order: Order, oldStore: number, peer: Peer): BuildResult {
  return build(order, {
    changes: [
      { do: 'removePeer', storeId: oldStore },
      { do: 'addPeer', peer },
      { do: 'setLeader', storeId: peer.storeId },
    ],
  });
}

/**
 * Creates an operator that scatters a Region's peers and leader. New peers are lightweight, because the Region is
 * new. An `admin` operator ignores the state of the new leader's store.
 */
export function createScatterRegion(
  order: Order,
  peers: readonly Peer[],
  leader: number,
  removesLight = false,
): BuildResult {
  return build(order, {
    changes: [
      { do: 'setPeers', peers },
      { do: 'setLeader', storeId: leader },
    ],
    addsLight: true,
    removesLight,
    forcesLeader: order.kinds?.includes('admin') === true,
  });
}

export function createWitnessPeer(order: Order, peer: Peer): BuildResult {
  return build(order, { changes: [{ do: 'becomeWitness', storeId: peer.storeId }] });
}

export function createNonWitnessPeer(order: Order, peer: Peer): BuildResult {
  return build(order, { changes: [{ do: 'becomeNonWitness', storeId: peer.storeId }] });
}

export function createLeaveJointState(order: Order): BuildResult {
  return buildLeaveJointState(order.view, order.region, order.description);
}
