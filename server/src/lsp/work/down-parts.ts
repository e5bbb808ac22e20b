import type { Cluster, Plan } from '#core/input';
import { bucketPath, describeCluster, isBucket, partName, resolveFailure } from '#core/model';
import type { Run } from '../../protocol/requests';
import { failedParts } from '../../protocol/run-name';
import type { DownPart } from '../../report/links';

/**
 * Returns the parts that fail in a simulation, with their names and node ids. A part is a failure domain or TiFlash's
 * S3 bucket. A part that the cluster does not have gets no ids.
 */
export function downParts(cluster: Cluster, plan: Plan | undefined, run: Run): DownPart[] {
  const description = describeCluster(cluster, plan);
  return failedParts(run).map((path) => {
    const domains = resolveFailure(description, path);
    if (domains.ok && domains.result.some(isBucket)) return { path, name: partName(path), ids: [bucketPath] };
    const nodes = domains.ok ? domains.result.flatMap((domain) => domain.nodes) : [];
    // Name the level, as in `zone z1`, only for a part that spans several machines.
    const withLevel = new Set(nodes.map(({ machine }) => machine)).size > 1;
    const name = partName(path, { withLevel, among: description.nodes });
    return { path, name, ids: nodes.map(({ id }) => id) };
  });
}
