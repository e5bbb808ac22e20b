/** Computes the state of a Region after all steps of an operator. */
import { mapped } from '../../../base/collections/mapped';
import type { Operator } from '../model/operator';
import { type Peer, type PeerRole, peerOnStore, type Region, withLeader } from '../model/region';
import type { Step } from '../model/step';

/**
 * Returns the Region after an operator. `newId` numbers new peers; the default is the Region's highest peer id plus
 * one. Merge and split steps change more than one Region, and are ignored.
 */
export function applyOperator(region: Region, { steps }: Operator, newId?: () => number): Region {
  return steps.reduce((now, step) => afterStep(now, step, newId ?? (() => nextId(now))), region);
}

function afterStep(region: Region, step: Step, newId: () => number): Region {
  switch (step.type) {
    case 'AddPeer':
      return withPeer(region, peer(newId(), step.toStore, 'voter', step.isWitness));
    case 'AddLearner':
      return withPeer(region, peer(newId(), step.toStore, 'learner', step.isWitness));
    case 'PromoteLearner':
      return changed(region, [step.toStore], { role: 'voter' });
    case 'DemoteVoter':
      return changed(region, [step.toStore], { role: 'learner' });
    case 'ChangePeerV2Enter':
      return changed(changed(region, step.promote, { role: 'voter' }), step.demote, { role: 'learner' });
    case 'RemovePeer':
      return withLeader(
        region,
        region.leader,
        region.peers.filter(({ storeId }) => storeId !== step.fromStore),
      );
    case 'TransferLeader':
      return withLeader(region, peerOnStore(region, step.toStore) ?? region.leader);
    case 'BecomeWitness':
      return changed(region, [step.store], { isWitness: true });
    case 'BecomeNonWitness':
      return changed(region, [step.store], { isWitness: false });
    case 'BatchSwitchWitness':
      return changed(changed(region, step.toWitness, { isWitness: true }), step.toNonWitness, {
        isWitness: false,
      });
    case 'ChangePeerV2Leave':
    case 'SplitRegion':
    case 'MergeRegion':
      return region;
  }
}

function nextId({ peers }: Region): number {
  return Math.max(0, ...peers.map(({ id }) => id)) + 1;
}

function peer(id: number, storeId: number, role: PeerRole, isWitness: boolean): Peer {
  return { id, storeId, role, isWitness };
}

function withPeer(region: Region, added: Peer): Region {
  return withLeader(region, region.leader, [...region.peers, added]);
}

/** Returns the Region with `change` applied to its peers on `stores`. Updates `leader` too, since it is one of the peers. */
function changed(
  region: Region,
  stores: readonly number[],
  change: Partial<Pick<Peer, 'role' | 'isWitness'>>,
): Region {
  const peers = mapped(region.peers, (each) =>
    stores.includes(each.storeId)
      ? peer(each.id, each.storeId, change.role ?? each.role, change.isWitness ?? each.isWitness)
      : each,
  );
  const leader = peers.find(({ id }) => id === region.leader?.id) ?? null;
  return withLeader(region, leader, peers);
}
