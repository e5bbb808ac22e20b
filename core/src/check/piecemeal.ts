/** Checks the files of many clusters a few at a time, so that the models behind the rules need not all stay in memory. */

import { append, cached } from '../base/collections/maps';
import type { Finding } from '../base/findings/finding';
import { writtenPath } from '../base/text/rendered-path';
import type { Cluster } from '../input/cluster/cluster';
import { baseOf } from '../input/cluster/described-in';
import type { CheckedFile } from '../model/results/check-result';
import { catalogue } from '../rules/catalogue';
import { filesAbout, overlaySources, supportingFiles } from '../workspace/files-about';
import type { VersionOptions } from '../workspace/workspace';
import type { Analysis } from './analyse';
import { checkedFilesOf } from './check';
import { joinedFindings } from './proposals';
import { reportedByFile } from './reported';
import { scenarioFindings } from './scenarios';
import { serverConfigFindings } from './server-configs';
import { slipFindings } from './slips/slips';
import { isSymptom } from './slips/symptoms';

/** Returns what `check` reports in the files at `paths`. `findingsOf` runs the rules on one cluster. */
export type PiecemealCheck = (
  paths: readonly string[],
  findingsOf: (cluster: Cluster) => readonly Finding[],
) => CheckedFile[];

/**
 * Prepares the checks. The analysis must have been made with `withoutRules`, and its `allFindings` must include those on
 * unread files. The companion files at `shownPaths` count as requested.
 */
export function piecemealCheck(
  read: Analysis,
  shownPaths: ReadonlySet<string>,
  options: VersionOptions,
): PiecemealCheck {
  const { clusters, layering, lines, today } = read;
  const besideClusters = [
    ...read.allFindings,
    ...read.files.flatMap((file) => (file.companion || file.unreadable ? [] : scenarioFindings(file, read))),
    ...serverConfigFindings(read, options, catalogue),
  ];
  const shown = read.files.map((file) => (shownPaths.has(file.path) ? { ...file, companion: false } : file));
  const clustersByPath = new Map<string, Cluster[]>();
  for (const cluster of clusters)
    for (const path of pathsOf(cluster, read)) append(clustersByPath, path, cluster);
  // Overlays share the files of their base, so their findings are needed again and again.
  const kept = new Map<Cluster, readonly Finding[]>();
  return (paths, findingsOf) => {
    const concerned = withOtherStates(
      paths.flatMap((path) => clustersByPath.get(path) ?? []),
      clusters,
    );
    const byCluster = new Map(
      concerned.map((one) => [
        one,
        concerned.length > 1 ? cached(kept, one, () => findingsOf(one)) : findingsOf(one),
      ]),
    );
    const own = shown.filter(({ path }) => paths.includes(path));
    // With overlays, findings move between files, so all files take part.
    const files = layering ? shown : own;
    const found = [...besideClusters, ...joinedFindings(byCluster, read)];
    if (found.some(isSymptom)) found.push(...slipFindings(read, today, files));
    const reported = reportedByFile({ ...read, files }, found, lines, today);
    const byFile = new Map([...reported.byFile].filter(([path]) => paths.includes(path)));
    return checkedFilesOf({ ...read, files: shown, byFile }).filter(({ path }) => paths.includes(path));
  };
}

/** Returns the paths of the files in which the rules can find something about a cluster. */
function pathsOf(cluster: Cluster, read: Analysis): Set<string> {
  return new Set([
    writtenPath(cluster.path),
    ...filesAbout(cluster, read),
    ...overlaySources(cluster, read),
    ...supportingFiles(cluster, read).map(({ path }) => path),
  ]);
}

/** Adds the bases and the proposals of some clusters, because their findings are joined. */
function withOtherStates(some: readonly Cluster[], clusters: readonly Cluster[]): Cluster[] {
  const rootOf = (cluster: Cluster) => baseOf(cluster, clusters) ?? cluster;
  const roots = new Set([...some, ...some.map(rootOf)]);
  return clusters.filter((cluster) => roots.has(cluster) || roots.has(rootOf(cluster)));
}
