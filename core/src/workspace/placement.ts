/** Attaches placement rules and policies to the cluster that they apply to. */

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
  const found = new Map<Cluster, Placement>();
  const tiflash = new Map<Cluster, readonly TiflashStatement[]>();
  const findings: Finding[] = [];
  for (const { parsed, read } of files) {
    const { rules, sql } = read;
    if (rules === undefined && sql === undefined) continue;
    const base = baseDirective(parsed);
    const cluster = clusterFor(clusters, parsed.path, base?.value);
    const isRaw = cluster !== undefined && pdSetting(cluster, 'pd-server.key-type') === 'raw';
    // Skip the key check for a dump, whose rules PD has already accepted.
    if (rules !== undefined && rules.isDump !== true && !isRaw) findings.push(...bareKeyFindings(rules));
    if (cluster === undefined) {
      if (base !== undefined) findings.push(baseNotFound(base, noBase));
      continue;
    }
    if (sql?.tiflash.length) tiflash.set(cluster, [...(tiflash.get(cluster) ?? []), ...sql.tiflash]);
    if (sql?.hasPolicies === false) continue;
    const { ruleFiles, policies, attachments, words } = found.get(cluster) ?? noPlacement;
    found.set(cluster, {
      ruleFiles: rules === undefined ? ruleFiles : [...ruleFiles, rules],
      policies: sql === undefined ? policies : [...policies, ...sql.policies],
      attachments: [...attachments, ...(sql?.attachments ?? [])],
      words: rules?.isDump === true ? words : [...words, ...(rules?.words ?? []), ...(sql?.words ?? [])],
    });
  }
  const placed = clusters.map((cluster) => {
    const [placement, tiflashStatements] = [found.get(cluster), tiflash.get(cluster)];
    if (placement === undefined && tiflashStatements === undefined) return cluster;
    return { ...cluster, ...(placement && { placement }), ...(tiflashStatements && { tiflashStatements }) };
  });
  return { clusters: placed, findings };
}

/** Returns the cluster that `base` names. Otherwise returns the folder's only cluster or, if it has none, the run's. */
export function clusterFor(
  clusters: readonly Cluster[],
  path: string,
  base: string | undefined,
): Cluster | undefined {
  const whole = clusters.filter(({ fragment, kind }) => !fragment && kind !== 'tiup-scale-out');
  const wanted = base === undefined ? undefined : resolvePath(path, base);
  if (wanted !== undefined) return only(whole.filter((cluster) => cluster.path === wanted));
  const beside = whole.filter((cluster) => sameFolder(cluster.path, path));
  return only(beside.length === 0 ? whole : beside);
}

function only(clusters: readonly Cluster[]): Cluster | undefined {
  return clusters.length === 1 ? clusters[0] : undefined;
}
