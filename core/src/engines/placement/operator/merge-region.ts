/**
 * Creates the pair of operators of a merge. Source: tikv/pd pkg/schedule/operator/create_operator.go,
 * CreateMergeRegionOperator.
 */
import { type Operator, operatorOf } from '../model/operator';
import { isInJointState, isLearner, peerOnStore, type Region } from '../model/region';
import type { OperatorStep } from '../model/step';
import type { OperatorRequest } from './build';
import type { BuildError } from './build-result';
import { buildOperator } from './builder';
import { buildFailure } from './draft';

export type MergeResult =
  | { readonly ok: true; readonly source: Operator; readonly target: Operator }
  | { readonly ok: false; readonly error: BuildError };

/**
 * Creates the operators that merge `request.region` (the source) into `target`. The source's operator first moves its
 * peers to the target's stores. The target's operator is passive: it only waits.
 */
export function createMergeRegion(request: OperatorRequest, target: Region): MergeResult {
  const { view, region, description, kinds = [] } = request;
  if (isInJointState(region) || isInJointState(target)) return buildFailure('in-joint-state');
  const mergeStep = { type: 'MergeRegion', fromRegion: region.id, toRegion: target.id } as const;
  let moveSteps: readonly OperatorStep[] = [];
  let allKinds = kinds;
  if (!hasSamePlacement(region, target)) {
    // The id 0 marks a peer that is only planned.
    const peers = target.peers.map((peer) => ({ ...peer, id: 0 }));
    const moved = buildOperator(view, region, {
      description,
      kinds,
      changes: [{ do: 'setPeers', peers }],
    });
    if (!moved.ok) return moved;
    moveSteps = moved.operator.steps;
    allKinds = moved.operator.kinds;
  }
  return {
    ok: true,
    source: operatorOf(
      region,
      description,
      [...allKinds, 'merge'],
      [...moveSteps, { ...mergeStep, isPassive: false }],
    ),
    target: operatorOf(target, description, [...allKinds, 'merge'], [{ ...mergeStep, isPassive: true }]),
  };
}

/**
 * Returns true if two Regions have their peers on the same stores, and agree on which are learners and which are
 * witnesses.
 */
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
