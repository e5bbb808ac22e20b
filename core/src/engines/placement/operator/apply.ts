/** Computes the state of a Region after all steps of an operator. */
import { mapped } from '../../../base/collections/mapped';
import type { Operator } from '../model/operator';
import {
  type Peer,
  type PeerRole,
  peerOnStore,
  type Region,
  revisedRegion,
  withLeader,
} from '../model/region';
import type { OperatorStep } from '../model/step';

/**
 * Returns the Region after an operator. `newId` gives the id of each new peer; the default is the Region's highest
 * peer id plus one. Merge and split steps change more than one Region, and are ignored.
 */
export function applyOperator(region: Region, { steps }: Operator, newId?: () => number): Region {
  return steps.reduce((current, step) => afterStep(current, step, newId ?? (() => nextId(current))), region);
}

function afterStep(region: Region, step: OperatorStep, newId: () => number): Region {
  switch (step.type) {
    case 'AddPeer':
      return withPeer(region, createPeer(newId(), step.toStore, 'voter', step.isWitness));
    case 'AddLearner':
      return withPeer(region, createPeer(newId(), step.toStore, 'learner', step.isWitness));
    case 'PromoteLearner':
      return withChangedPeers(region, [step.toStore], { role: 'voter' });
    case 'DemoteVoter':
      return withChangedPeers(region, [step.toStore], { role: 'learner' });
    // The peers get their final roles on entering joint consensus, so leaving it changes nothing here.
    case 'ChangePeerV2Enter':
      return withChangedPeers(withChangedPeers(region, step.promote, { role: 'voter' }), step.demote, {
        role: 'learner',
      });
    case 'RemovePeer':
      return withoutPeerOn(region, step.fromStore);
    case 'TransferLeader':
      return withLeader(region, peerOnStore(region, step.toStore) ?? region.leader);
    case 'BecomeWitness':
      return withChangedPeers(region, [step.store], { isWitness: true });
    case 'BecomeNonWitness':
      return withChangedPeers(region, [step.store], { isWitness: false });
    case 'BatchSwitchWitness':
      return withChangedPeers(
        withChangedPeers(region, step.toWitness, { isWitness: true }),
        step.toNonWitness,
        {
          isWitness: false,
        },
      );
    case 'ChangePeerV2Leave':
    case 'SplitRegion':
    case 'MergeRegion':
      return region;
  }
}

function nextId({ peers }: Region): number {
  return Math.max(0, ...peers.map(({ id }) => id)) + 1;
}

function createPeer(id: number, storeId: number, role: PeerRole, isWitness: boolean): Peer {
  return { id, storeId, role, isWitness };
}

/** Removes a peer. The leader then no longer reports it as down or pending, so the Region can be balanced again. */
function withoutPeerOn(region: Region, storeId: number): Region {
  const removedId = peerOnStore(region, storeId)?.id;
  return revisedRegion(region, {
    peers: region.peers.filter((peer) => peer.storeId !== storeId),
    pendingPeers: region.pendingPeers.filter((id) => id !== removedId),
    downPeers: region.downPeers.filter(({ peerId }) => peerId !== removedId),
  });
}

function withPeer(region: Region, added: Peer): Region {
  return withLeader(region, region.leader, [...region.peers, added]);
}

/**
 * Returns the Region with `change` applied to its peers on `storeIds`. Updates `leader` too, since it is one of the
 * peers.
 */
function withChangedPeers(
  region: Region,
  storeIds: readonly number[],
  change: Partial<Pick<Peer, 'role' | 'isWitness'>>,
): Region {
  const peers = mapped(region.peers, (peer) =>
    storeIds.includes(peer.storeId)
      ? createPeer(peer.id, peer.storeId, change.role ?? peer.role, change.isWitness ?? peer.isWitness)
      : peer,
  );
  const leader = peers.find(({ id }) => id === region.leader?.id) ?? null;
  return withLeader(region, leader, peers);
}
