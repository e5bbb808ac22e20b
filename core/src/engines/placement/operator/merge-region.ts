/**
 * Creates the pair of operators of a merge. Source: tikv/pd pkg/schedule/operator/create_operator.go,
 * CreateMergeRegionOperator.
 */
import { type Operator, operatorOf } from '../model/operator';
import { isInJointState, isLearner, peerOnStore, type Region } from '../model/region';
import type { Step } from '../model/step';
import type { Order } from './build';
import type { BuildError } from './build-result';
import { buildOperator } from './builder';
import { refused } from './draft';

export type MergeResult =
  | { readonly ok: true; readonly source: Operator; readonly target: Operator }
  | { readonly ok: false; readonly error: BuildError };

/** Creates a merge. The source's operator first moves its peers to the target's stores; the target's operator waits. */
export function createMergeRegion(order: Order, target: Region): MergeResult {
  const { view, region, description, kinds = [] } = order;
  if (isInJointState(region) || isInJointState(target)) return refused('in-joint-state');
  const merge = { type: 'MergeRegion', fromRegion: region.id, toRegion: target.id } as const;
  let steps: readonly Step[] = [];
  let all = kinds;
  if (!hasSamePlacement(region, target)) {
    const peers = target.peers.map((peer) => ({ ...peer, id: 0 }));
    const moved = buildOperator(view, region, {
      description,
      kinds,
      changes: [{ do: 'setPeers', peers }],
    });
    if (!moved.ok) return moved;
    steps = moved.operator.steps;
    all = moved.operator.kinds;
  }
  return {
    ok: true,
    source: operatorOf(region, description, [...all, 'merge'], [...steps, { ...merge, isPassive: false }]),
    target: operatorOf(target, description, [...all, 'merge'], [{ ...merge, isPassive: true }]),
  };
}

/** Returns true if two Regions have peers of the same kind on the same stores. */
function hasSamePlacement(a: Region, b: Region): boolean {
  return (
    a.peers.length === b.peers.length &&
    a.peers.every((peer) => {
      const other = peerOnStore(b, peer.storeId);
      return (
        other !== undefined && isLearner(other) === isLearner(peer) && other.isWitness === peer.isWitness
      );
    })
  );
}
