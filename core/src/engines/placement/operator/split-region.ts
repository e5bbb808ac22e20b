import type { Key } from '../model/key';
import { operatorOf } from '../model/operator';
import { isInJointState } from '../model/region';
import type { SplitPolicy } from '../model/step';
import type { Order } from './build';
import type { BuildResult } from './build-result';
import { refused } from './draft';

/**
 * Creates a split at the given keys, or at the middle that TiKV finds. Source: create_operator.go,
 * CreateSplitRegionOperator.
 */
export function createSplitRegion(order: Order, policy: SplitPolicy, splitKeys: readonly Key[]): BuildResult {
  const { region, description, kinds = [] } = order;
  if (isInJointState(region)) return refused('in-joint-state');
  const steps = [{ type: 'SplitRegion', policy, splitKeys }] as const;
  return { ok: true, operator: operatorOf(region, description, [...kinds, 'split'], steps) };
}
