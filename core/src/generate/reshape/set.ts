/** The edit `set KEY=VALUE`: a key of the plan gets a value, as with `--set`. */

import type { Result } from '../../base/result';
import type { Proposal } from '../../workspace/proposal/proposal';
import { withFlags } from '../what-if/flags';
import { keepingMeasurements } from './new-hardware';

export function set(proposal: Proposal, assignment: string): Result<Proposal> {
  const changes = (resource: string) => new RegExp(`^(?:hardware|hosts)\\b.*\\b${resource}`).test(assignment);
  const recorded = keepingMeasurements({ cpu: changes('cpu'), disk: changes('disk') })(proposal);
  return recorded.ok ? withFlags(recorded.result, { set: [assignment] }, { namesFlag: false }) : recorded;
}
