import { ordersOf } from '../answers/size/needs';
import type { Analysis } from '../check/analyse';
import { toFixResult } from '../check/check';
import type { Cluster } from '../input/cluster/cluster';
import { describeCluster } from '../model/description/describe';
import type { FixResult } from '../model/results/results';
import type { Need } from '../model/results/size-result';
import { moreNodesFix } from '../rules/plan/more-nodes';

/** The edits that add the nodes which `size` orders. `needs` spares their count. Undefined if there is nothing to add. */
export function orderFix(
  cluster: Cluster,
  analysis: Analysis,
  needs?: readonly Need[],
): FixResult | undefined {
  const described = describeCluster(cluster, analysis.plans.get(cluster));
  const fix = moreNodesFix(described, needs ?? ordersOf(described), analysis.clusters);
  return fix && toFixResult(fix, analysis);
}
