import type { ClusterView } from '../model/cluster-view';
import { isInJointState, type Region } from '../model/region';
import { createLeaveJointState } from '../operator/build';
import { withPriority } from '../operator/build-result';
import type { CheckerResult } from './check-result';

/** Returns an operator for a Region that is stuck in a joint configuration. Source: checker/joint_state_checker.go. */
export function checkJointState(view: ClusterView, region: Region): CheckerResult {
  if (!isInJointState(region)) return {};
  const built = createLeaveJointState({ view, region, description: 'leave-joint-state' });
  const result = withPriority(built, 'high');
  if (result.ok) return { operator: result.operator };
  view.trace?.({ what: 'failed', scope: 'joint-state-checker', code: result.error.code, figures: {} });
  return {};
}
