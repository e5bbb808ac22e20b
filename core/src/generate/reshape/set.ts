/** The edit `set KEY=VALUE`: a key of the plan gets a value, as with `--set`. */

import type { Result } from '../../base/result';
import type { Proposal } from '../../workspace/proposal/proposal';
import { withFlags } from '../what-if/flags';

export function set(proposal: Proposal, assignment: string): Result<Proposal> {
  return withFlags(proposal, { set: [assignment] }, { namesFlag: false });
}
