/**
 * Joins the findings of a cluster with those of its proposals, such as scale-out files. Both are one cluster, before and
 * after, so each mistake is reported once.
 */

import { groupBy } from '../base/collections/maps';
import { remembered } from '../base/collections/remembered';
import type { Finding } from '../base/findings/finding';
import { message, tr } from '../base/messages/message';
import type { Place } from '../base/text/tree/node';
import { absolute } from '../base/text/tree/place';
import type { Cluster } from '../input/cluster/cluster';
import { baseOf, filesOf, filesWithNodesOf } from '../input/cluster/described-in';
import { planPath } from '../input/formats/plan/edit';
import { filesAbout } from '../workspace/files-about';
import type { Workspace } from '../workspace/workspace';

const inBase = tr('With the new nodes, this is affected too.');

/** Returns the findings to report. `byCluster` has the findings of the rules for each cluster of the workspace. */
export function joinedFindings(
  byCluster: ReadonlyMap<Cluster, readonly Finding[]>,
  workspace: Workspace,
): Finding[] {
  const { clusters, files } = workspace;
  const findingsOf = (cluster: Cluster) => byCluster.get(cluster) ?? [];
  const isRequested = ({ path }: Cluster) =>
    files.some((file) => file.path === path && !file.companion && !file.inFolder);
  const placementPaths = files.flatMap(({ path, read }) => ((read.rules ?? read.sql) ? path : []));
  const filesAboutCluster = remembered((cluster: Cluster) => filesAbout(cluster, workspace));
  // Returns the other states of a cluster that have a say on its findings in the file at `path`. Rules and policies
  // serve all states, so they are wrong only if they fit none. Other files are judged by the named proposals.
  const judgesOf = (cluster: Cluster, path: string) =>
    clusters.filter((other) => {
      if (other === cluster) return false;
      if (placementPaths.includes(path)) return filesAboutCluster(other).includes(path);
      const sharesFile = path !== cluster.path || filesWithNodesOf(other).includes(path);
      return baseOf(other, clusters) === cluster && isRequested(other) && sharesFile;
    });
  return clusters.flatMap((cluster) => {
    const base = baseOf(cluster, clusters);
    if (base !== undefined) return causedBy(cluster, findingsOf(cluster), findingsOf(base));
    if (clusters.length === 1) return findingsOf(cluster);
    return [...groupBy(findingsOf(cluster), ({ at }) => at.block.path)].flatMap(([path, findings]) => {
      const judges = judgesOf(cluster, path).map(
        (judge) => new Map(findingsOf(judge).map((finding) => [identityOf(finding), finding])),
      );
      return findings.flatMap((finding) => {
        // A finding about the dumps is about today, whatever is proposed.
        if (finding.code.startsWith('state/')) return finding;
        const versions = judges.map((judged) => judged.get(identityOf(finding)));
        if (versions.includes(undefined)) return [];
        return placementPaths.includes(path) ? finding : (versions[0] ?? finding);
      });
    });
  });
}

/**
 * Returns the findings in a proposal's own files, and those that it causes in the files of its base. The latter move to
 * one of its nodes.
 */
function causedBy(proposed: Cluster, findings: readonly Finding[], ofBase: readonly Finding[]): Finding[] {
  const ownPaths = filesOf(proposed).flatMap((path) => [path, planPath(path)]);
  const isOwn = ({ block }: Place) => ownPaths.includes(block.path);
  const known = new Set(ofBase.map(identityOf));
  return findings.flatMap((finding) => {
    if (isOwn(finding.at)) return finding;
    if (known.has(identityOf(finding))) return [];
    const at =
      [...finding.related.map((one) => one.at), ...proposed.instances.map(({ head }) => head)].find(isOwn) ??
      proposed.place;
    return {
      ...finding,
      at,
      related: [
        { at: finding.at, message: message(inBase) },
        ...finding.related.filter((one) => one.at !== at),
      ],
      // `check --fix` of a proposal must not edit the files of the running cluster.
      fixes: finding.fixes.map((fix) => (fix.safe ? { ...fix, safe: false } : fix)),
    };
  });
}

function identityOf({ code, severity, at }: Finding): string {
  return `${code} ${severity} ${at.block.path} ${absolute(at).from}`;
}
