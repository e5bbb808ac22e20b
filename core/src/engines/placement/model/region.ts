/** Defines a Region as its leader last reported it to PD. */
import { mapped } from '../../../base/collections/mapped';
import type { Key } from './key';

/** The Raft role of a peer. Incoming and demoting voters exist only in joint consensus. */
export type PeerRole = 'voter' | 'learner' | 'incomingVoter' | 'demotingVoter';

export interface Peer {
  /** 0 for a peer that is only planned. */
  readonly id: number;
  readonly storeId: number;
  readonly role: PeerRole;
  readonly isWitness: boolean;
}

export interface DownPeer {
  readonly peerId: number;
  readonly downSeconds: number;
}

export interface Region {
  readonly id: number;
  readonly startKey: Key;
  readonly endKey: Key;
  /** The peers in the reported order, which breaks some ties. */
  readonly peers: readonly Peer[];
  readonly leader: Peer | null;
  /** The ids of the peers that lag too far behind to count as healthy. */
  readonly pendingPeers: readonly number[];
  /** The peers that the leader reports as down, ordered by peer id as in PD. */
  readonly downPeers: readonly DownPeer[];
  readonly approximateSizeMib: number;
  readonly approximateKeys: number;
}

/**
 * Returns true for the role `voter` only. The roles `incomingVoter` and `demotingVoter` count as neither voters nor
 * learners.
 */
export function isVoter(peer: Peer): boolean {
  return peer.role === 'voter';
}

export function isLearner(peer: Peer): boolean {
  return peer.role === 'learner';
}

export function isInJointState(region: Region): boolean {
  return region.peers.some(({ role }) => role === 'incomingVoter' || role === 'demotingVoter');
}

export function isPending(region: Region, peer: Peer): boolean {
  return region.pendingPeers.includes(peer.id);
}

export function isDown(region: Region, peer: Peer): boolean {
  return region.downPeers.some(({ peerId }) => peerId === peer.id);
}

/**
 * Returns a copy with another leader, and optionally other peers. It lists the fields instead of using `...region`,
 * because repeated spreads create new hidden classes in V8. That would slow down all reads of Regions.
 */
export function withLeader(region: Region, leader: Peer | null, peers = region.peers): Region {
  const { id, startKey, endKey, pendingPeers, downPeers, approximateSizeMib, approximateKeys } = region;
  return {
    id,
    startKey,
    endKey,
    peers,
    leader,
    pendingPeers,
    downPeers,
    approximateSizeMib,
    approximateKeys,
  };
}

/**
 * Returns a copy with changed fields. It copies through `withLeader`, because a copy made by a spread is slower to
 * read.
 */
export function revisedRegion(region: Region, change: Partial<Region>): Region {
  return Object.assign(withLeader(region, region.leader), change);
}

export function peerOnStore(region: Region, storeId: number): Peer | undefined {
  return region.peers.find((peer) => peer.storeId === storeId);
}

export function peerById(region: Region, peerId: number): Peer | undefined {
  return region.peers.find((peer) => peer.id === peerId);
}

export function isLeader(region: Region, peer: Peer): boolean {
  return region.leader?.id === peer.id;
}

const noStores: ReadonlySet<number> = new Set();

/** Returns the ids of the stores whose peer is pending or down. */
export function unhealthyStores({ peers, pendingPeers, downPeers }: Region): ReadonlySet<number> {
  if (pendingPeers.length === 0 && downPeers.length === 0) return noStores;
  const downPeerIds = mapped(downPeers, ({ peerId }) => peerId);
  const unhealthyPeerIds = new Set([...pendingPeers, ...downPeerIds]);
  return new Set(peers.filter(({ id }) => unhealthyPeerIds.has(id)).map(({ storeId }) => storeId));
}
