import { ordersOf } from '../answers/size/verdict/accepted-orders';
import type { FileChange } from '../base/text/edit/checked-edits';
import type { Analysis } from '../check/analyse';
import { toFixResult } from '../check/check';
import type { Cluster } from '../input/cluster/cluster';
import { describeCluster } from '../model/description/describe';
import type { FixResult } from '../model/results/check-result';
import type { Need } from '../model/results/size-result';
import { moreNodesFix } from '../rules/plan/more-nodes';
import { checkedChanges } from '../workspace/kustomize/written-changes';

/** The edits of the *Add to topology* button in two forms: as a fix in the user's language, and as changes to files. */
export interface OrderFix {
  readonly fix: FixResult;
  readonly changes: readonly FileChange[];
}

/**
 * Returns the edits that add the nodes recommended by `size`. Pass its orders as `needs` to avoid computing them again.
 * Returns undefined if there is nothing to add, or if the edits cannot be applied to the files.
 */
export function orderFix(
  cluster: Cluster,
  analysis: Analysis,
  needs?: readonly Need[],
): OrderFix | undefined {
  const described = describeCluster(cluster, analysis.plans.get(cluster));
  const fix = moreNodesFix(described, needs ?? ordersOf(described), analysis.clusters);
  const checked = fix && checkedChanges(fix.edits, analysis.files);
  if (fix === undefined || !checked?.ok) return undefined;
  const edits = checked.result.flatMap((change) => change.edits);
  return { fix: toFixResult({ ...fix, edits }, analysis), changes: checked.result };
}
