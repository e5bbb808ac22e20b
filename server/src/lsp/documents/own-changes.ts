import type { FileChange } from '#core/base';
import type { Cluster } from '#core/input';
import { withOwnPlan } from '#core/workspace';
import type { DocumentAnalysis } from './document';

/** Returns the changes as they may be made for a document's cluster. An overlay gets a copy of its base's plan file. */
export function ownChanges(
  { analysis, clusters }: DocumentAnalysis,
  changes: readonly FileChange[],
  cluster: Cluster | undefined = clusters[0],
): readonly FileChange[] {
  return cluster?.overlay ? withOwnPlan({ cluster, plan: analysis.plans.get(cluster) }, changes) : changes;
}
