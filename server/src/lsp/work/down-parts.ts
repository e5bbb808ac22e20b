import type { Cluster, Plan } from '#core/input';
import {
  bucketPath,
  describeCluster,
  isBucket,
  linkName,
  linkPath,
  linksIn,
  linkTitle,
  partName,
  resolveFailure,
} from '#core/model';
import type { Run } from '../../protocol/requests';
import { failedParts } from '../../protocol/run-name';
import type { ChosenFailure, DownPart } from '../../report/links';

/**
 * Returns the parts that fail in a simulation, with their names and node ids. A part is a failure domain, a link or
 * TiFlash's S3 bucket. The last two have their own path as their id. A part that the cluster does not have gets no ids.
 */
export function downParts(cluster: Cluster, plan: Plan | undefined, run: Run): DownPart[] {
  const described = describeCluster(cluster, plan);
  return failedParts(run).map((path) => {
    const parts = linksIn(described, path);
    const [link] = parts.ok ? parts.result.links : [];
    if (link) return { path, name: linkTitle(link.between), ids: [linkPath(link)], link: linkName(link) };
    const domains = resolveFailure(described, path);
    if (domains.ok && domains.result.some(isBucket)) return { path, name: partName(path), ids: [bucketPath] };
    const nodes = domains.ok ? domains.result.flatMap((domain) => domain.nodes) : [];
    // Name the level, as in `zone z1`, only for a part that spans several machines.
    const withLevel = new Set(nodes.map(({ machine }) => machine)).size > 1;
    const name = partName(path, { withLevel, among: described.nodes });
    return { path, name, ids: nodes.map(({ id }) => id) };
  });
}

/** Returns what the line "Simulated: …" needs to know about a failure. */
export function chosenFailure(cluster: Cluster, plan: Plan | undefined, run: Run): ChosenFailure {
  return {
    parts: downParts(cluster, plan, run),
    how: run.how ?? 'crash',
    knowsPdLeader: ['known', 'preferred'].includes(describeCluster(cluster, plan).network.pdLeader.standing),
  };
}
