import type { Cluster, Plan } from '#core/input';
import { bucketPath, describeCluster, isBucket, partName, resolveFailure } from '#core/model';
import type { Run } from '../../protocol/requests';
import { failedParts } from '../../protocol/run-name';
import type { DownPart } from '../../report/links';

/** Returns the parts that fail in a run, with their names and nodes. A part that the cluster does not have has no nodes. */
export function downParts(cluster: Cluster, plan: Plan | undefined, run: Run): DownPart[] {
  const description = describeCluster(cluster, plan);
  return failedParts(run).map((path) => {
    const found = resolveFailure(description, path);
    if (found.ok && found.result.some(isBucket)) return { path, name: partName(path), ids: [bucketPath] };
    const nodes = found.ok ? found.result.flatMap((domain) => domain.nodes) : [];
    // A part on a single machine is named without its level.
    const withLevel = new Set(nodes.map(({ machine }) => machine)).size > 1;
    const name = partName(path, { withLevel, among: description.nodes });
    return { path, name, ids: nodes.map(({ id }) => id) };
  });
}
