import type { Key } from '../model/key';
import { operatorOf } from '../model/operator';
import { isInJointState } from '../model/region';
import type { SplitPolicy } from '../model/step';
import type { OperatorRequest } from './build';
import type { BuildResult } from './build-result';
import { buildFailure } from './draft';

/**
 * Creates an operator that splits a Region. `policy` says whether TiKV uses `splitKeys` or finds the middle itself.
 * Source: create_operator.go, CreateSplitRegionOperator.
 */
export function createSplitRegion(
  request: OperatorRequest,
  policy: SplitPolicy,
  splitKeys: readonly Key[],
): BuildResult {
  const { region, description, kinds = [] } = request;
  if (isInJointState(region)) return buildFailure('in-joint-state');
  const steps = [{ type: 'SplitRegion', policy, splitKeys }] as const;
  return { ok: true, operator: operatorOf(region, description, [...kinds, 'split'], steps) };
}
