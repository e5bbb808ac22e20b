/**
 * Attaches placement rules and policies to their cluster. A file of rules or policies can name the cluster's topology
 * with the comment `# regionwise: base=FILE`.
 */

import type { Finding } from '../base/findings/finding';
import { tr } from '../base/messages/message';
import type { Cluster } from '../input/cluster/cluster';
import type { Placement } from '../input/cluster/placement';
import type { TiflashStatement } from '../input/cluster/tiflash-statements';
import { bareKeyFindings } from '../input/formats/pd/rules/read';
import { pdSetting } from '../model/description/settings/pd-config';
import { baseDirective, baseNotFound } from './files';
import type { ReadFile } from './join';
import { resolvePath, sameFolder } from './paths';

const noBase = tr(
  'The topology “{base}” of these policies was not found, or is not a complete cluster, so that labels are not compared. Correct the path, which is relative to this file.',
);

const noPlacement: Placement = { ruleFiles: [], policies: [], attachments: [], words: [] };

export interface PlacedClusters {
  readonly clusters: readonly Cluster[];
  readonly findings: readonly Finding[];
}

/** Adds to every cluster its rules, policies and TiFlash replicas. */
export function applyPlacement(clusters: readonly Cluster[], files: readonly ReadFile[]): PlacedClusters {
  const placementByCluster = new Map<Cluster, Placement>();
  const tiflashByCluster = new Map<Cluster, readonly TiflashStatement[]>();
  const findings: Finding[] = [];
  for (const { parsed, read } of files) {
    const { rules, sql } = read;
    if (rules === undefined && sql === undefined) continue;
    const base = baseDirective(parsed);
    const cluster = clusterFor(clusters, parsed.path, base?.value);
    const acceptsRawKeys = cluster !== undefined && pdSetting(cluster, 'pd-server.key-type') === 'raw';
    // PD rejects start and end keys that are not encoded, unless it accepts raw keys. The rules of a dump need no
    // check, because PD has accepted them already.
    if (rules !== undefined && rules.isDump !== true && !acceptsRawKeys)
      findings.push(...bareKeyFindings(rules));
    if (cluster === undefined) {
      if (base !== undefined) findings.push(baseNotFound(base, noBase));
      continue;
    }
    if (sql?.tiflash.length)
      tiflashByCluster.set(cluster, [...(tiflashByCluster.get(cluster) ?? []), ...sql.tiflash]);
    if (sql?.hasPolicies === false) continue;
    const { ruleFiles, policies, attachments, words } = placementByCluster.get(cluster) ?? noPlacement;
    placementByCluster.set(cluster, {
      ruleFiles: rules === undefined ? ruleFiles : [...ruleFiles, rules],
      policies: sql === undefined ? policies : [...policies, ...sql.policies],
      attachments: [...attachments, ...(sql?.attachments ?? [])],
      // `words` are the label keys and values that the user's files mention, so a dump adds none.
      words: rules?.isDump === true ? words : [...words, ...(rules?.words ?? []), ...(sql?.words ?? [])],
    });
  }
  const placed = clusters.map((cluster) => {
    const [placement, tiflashStatements] = [placementByCluster.get(cluster), tiflashByCluster.get(cluster)];
    if (placement === undefined && tiflashStatements === undefined) return cluster;
    return { ...cluster, ...(placement && { placement }), ...(tiflashStatements && { tiflashStatements }) };
  });
  return { clusters: placed, findings };
}

/**
 * Returns the cluster that the file at `path` applies to. If `base` is given, looks only in that file. Otherwise looks
 * in the folder of `path`, or among all clusters if that folder has none. Returns undefined unless it finds exactly
 * one.
 */
export function clusterFor(
  clusters: readonly Cluster[],
  path: string,
  base: string | undefined,
): Cluster | undefined {
  const wholeClusters = clusters.filter(({ fragment, kind }) => !fragment && kind !== 'tiup-scale-out');
  const basePath = base === undefined ? undefined : resolvePath(path, base);
  if (basePath !== undefined)
    return soleCluster(wholeClusters.filter((cluster) => cluster.path === basePath));
  const inSameFolder = wholeClusters.filter((cluster) => sameFolder(cluster.path, path));
  return soleCluster(inSameFolder.length === 0 ? wholeClusters : inSameFolder);
}

function soleCluster(clusters: readonly Cluster[]): Cluster | undefined {
  return clusters.length === 1 ? clusters[0] : undefined;
}
