/**
 * Keeps today's measurements true in the edited files of a proposal. A plan states shares and means, which would give
 * other totals on other nodes or hardware.
 */

import { keptTotals } from '../../edits/observed';
import { whyTooLarge } from '../../input/formats/count-limits';
import { measuredRoles, measuresRole } from '../../input/formats/plan/plan';
import { type Description, describeCluster } from '../../model/description/describe';
import type { PlannedCluster } from '../../workspace/plans';
import { writtenAt } from '../plan/field';
import type { ControlEdits } from './control-definition';

/** Returns what the files of `after` need, so that their measurements remain those of the nodes of `before`. */
export function totalsEdits(before: PlannedCluster, after: PlannedCluster): ControlEdits {
  const { plan } = after;
  const isMeasured = plan?.observed.cacheHitRate || measuredRoles.some((role) => measuresRole(plan, role));
  if (!isMeasured || [before, after].some(({ cluster }) => cluster.fragment || whyTooLarge(cluster)))
    return {};
  return keptTotals(withMeasurementsOf(after, before), describeCluster(after.cluster, plan));
}

/** Describes today's cluster. A new value in `observed` describes today, so it has those of the edited plan. */
function withMeasurementsOf(
  { plan: edited }: PlannedCluster,
  { cluster, plan }: PlannedCluster,
): Description {
  if (edited === undefined || writtenAt(plan, 'observed') === writtenAt(edited, 'observed'))
    return describeCluster(cluster, plan);
  // The copy of the cluster keeps this description from replacing the cached one.
  return describeCluster(
    { ...cluster },
    { ...(plan ?? edited), observed: { ...plan?.observed, ...edited.observed } },
  );
}
