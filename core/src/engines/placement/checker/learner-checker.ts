/** Promotes learners, as PD does if placement rules are off. Source: tikv/pd, checker/learner_checker.go. */
import type { ClusterView } from '../model/cluster-view';
import { isLearner, type Region } from '../model/region';
import { createPromoteLearner } from '../operator/build';
import type { CheckerResult } from './check-result';

/** Returns an operator for the first learner that can be promoted. */
export function checkLearners(view: ClusterView, region: Region): CheckerResult {
  for (const learner of region.peers.filter(isLearner)) {
    const result = createPromoteLearner({ view, region, description: 'promote-learner' }, learner);
    if (result.ok) return { operator: result.operator };
    view.trace?.({ what: 'failed', scope: 'learner-checker', code: result.error.code, figures: {} });
  }
  return {};
}
