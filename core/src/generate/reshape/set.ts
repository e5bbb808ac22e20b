/** The edit `set KEY=VALUE`: a key of the plan gets a value, as with `--set`. */

import { recordMeasuredOn, scaleObserved } from '../../answers/size/observed';
import type { Result } from '../../base/result';
import { measuredRoles } from '../../input/formats/plan/plan';
import type { Proposal } from '../../workspace/proposal/proposal';
import { withFlags } from '../what-if/flags';
import { changed, described } from './steps';

export function set(proposal: Proposal, assignment: string): Result<Proposal> {
  // A measured share of the cores or the disks would mean another load on other hardware.
  const changes = (resource: string) => new RegExp(`^(?:hardware|hosts)\\b.*\\b${resource}`).test(assignment);
  const cluster = described(proposal);
  const isShareOfDisk = proposal.plan?.observed.storeUsed?.value.dimension === 'share';
  const edits = [
    ...(changes('cpu') ? recordMeasuredOn(cluster, measuredRoles) : []),
    ...(changes('disk') && isShareOfDisk ? scaleObserved(cluster, 'storeUsed', 1) : []),
  ];
  const recorded = changed(proposal, { edits });
  return recorded.ok ? withFlags(recorded.result, { set: [assignment] }, false) : recorded;
}
