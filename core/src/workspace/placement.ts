/**
 * Attaches placement rules and policies to their cluster. A file of rules or policies can name the cluster's topology
 * with the comment `# regionwise: base=FILE`.
 */

import type { Finding } from '../base/findings/finding';
import { tr } from '../base/messages/message';
import type { Cluster } from '../input/cluster/cluster';
import type { Placement } from '../input/cluster/placement';
import type { TiflashStatement } from '../input/cluster/tiflash-statements';
import { type Assignment, variablesAfter } from '../input/cluster/variables';
import { bareKeyFindings } from '../input/formats/pd/rules/read';
import { isTemplateName } from '../input/formats/sniff';
import { pdSetting } from '../model/description/settings/pd-config';
import type { ReadFile } from './files';
import { baseDirective, baseNotFound } from './files';
import { basesUnder, isRenderedFrom } from './kustomize/lineage';
import { commonFolder, folderOf, resolvePath, sameFolder } from './paths';
import { areVersions } from './proposal/whole-or-part';
import { disputeFinding, variableDisputes } from './record/variable-disputes';
import { changesDump, isNamed, namedRivalOf } from './rival-rules';
import { scopesOf } from './tree/scopes';

const noBase = tr(
  'The topology “{base}” of these policies was not found, or is not a complete cluster, so that labels are not compared. Correct the path, which is relative to this file.',
);

const noPlacement: Placement = { ruleFiles: [], policies: [], attachments: [], words: [] };

export interface PlacedClusters {
  readonly clusters: readonly Cluster[];
  readonly findings: readonly Finding[];
}

/** Adds to every cluster its rules, policies, TiFlash replicas and system variables. */
export function applyPlacement(clusters: readonly Cluster[], files: readonly ReadFile[]): PlacedClusters {
  const placementByCluster = new Map<Cluster, Placement>();
  const tiflashByCluster = new Map<Cluster, readonly TiflashStatement[]>();
  const assignmentsByCluster = new Map<Cluster, readonly Assignment[]>();
  const findings: Finding[] = [];
  const ownersByFile = new Map(
    files.flatMap((file) =>
      (file.read.rules ?? file.read.sql) ? [[file, clustersFor(file, { clusters, files })]] : [],
    ),
  );
  const ruleFilesOf = (cluster: Cluster) =>
    [...ownersByFile].flatMap(([file, owners]) => (file.read.rules && owners.includes(cluster) ? file : []));
  for (const [file, owners] of ownersByFile) {
    const { parsed, read } = file;
    const { rules, sql } = read;
    const base = baseDirective(parsed);
    const acceptsRawKeys = owners.some((cluster) => pdSetting(cluster, 'pd-server.key-type') === 'raw');
    // PD rejects start and end keys that are not encoded, unless it accepts raw keys. The rules of a dump need no
    // check, because PD has accepted them already.
    if (rules !== undefined && rules.isDump !== true && !acceptsRawKeys)
      findings.push(...bareKeyFindings(rules));
    if (owners.length === 0 && base !== undefined) findings.push(baseNotFound(base, noBase));
    for (const cluster of owners) {
      if (sql?.tiflash.length)
        tiflashByCluster.set(cluster, [...(tiflashByCluster.get(cluster) ?? []), ...sql.tiflash]);
      if (sql?.assignments.length)
        assignmentsByCluster.set(cluster, [...(assignmentsByCluster.get(cluster) ?? []), ...sql.assignments]);
      const others = rules === undefined ? [] : ruleFilesOf(cluster);
      if (sql?.hasPolicies === false || namedRivalOf(file, others)) continue;
      const outranksDump = others.some((other) => changesDump(file, other)) || undefined;
      const {
        ruleFiles,
        policies,
        statesPolicies,
        attachments,
        databases = [],
        words,
      } = placementByCluster.get(cluster) ?? noPlacement;
      placementByCluster.set(cluster, {
        ruleFiles:
          rules === undefined ? ruleFiles : [...ruleFiles, outranksDump ? { ...rules, outranksDump } : rules],
        policies: sql === undefined ? policies : [...policies, ...sql.policies],
        statesPolicies: statesPolicies === true || sql !== undefined,
        attachments: [...attachments, ...(sql?.attachments ?? [])],
        databases: [...databases, ...(sql?.databases ?? [])],
        // `words` are the label keys and values that the user's files mention, so a dump adds none.
        words: rules?.isDump === true ? words : [...words, ...(rules?.words ?? []), ...(sql?.words ?? [])],
      });
    }
  }
  const placed = clusters.map((cluster) => {
    const [placement, tiflashStatements] = [placementByCluster.get(cluster), tiflashByCluster.get(cluster)];
    const assignments = assignmentsByCluster.get(cluster)?.toSorted(byFileName);
    findings.push(...variableDisputes(assignments ?? []).map(disputeFinding));
    if ((placement ?? tiflashStatements ?? assignments) === undefined) return cluster;
    return {
      ...cluster,
      ...(placement && { placement }),
      ...(tiflashStatements && { tiflashStatements }),
      ...(assignments && variablesAfter(assignments)),
    };
  });
  return { clusters: placed, findings };
}

/** Orders files as a tool for migrations runs them, with `V2` before `V10`. The order in which they were named is chance. */
export function byFileName(one: { readonly path: string }, other: { readonly path: string }): number {
  const [a = '', b = ''] = [one, other].map(({ path }) =>
    path.replace(/\d+/g, (digits) => digits.padStart(20, '0')),
  );
  return a < b ? -1 : Number(a > b);
}

/**
 * Returns the cluster that a file applies to, with its other versions. If the file names a base, looks only there.
 * Otherwise looks in its folder, then among the clusters that the user named with it, and last in the tree around it.
 * Returns none if it finds different clusters.
 * A proposal is left out unless it is the named base, because it takes over the rules of today.
 */
export function clustersFor(
  file: ReadFile,
  workspace: { readonly clusters: readonly Cluster[]; readonly files: readonly ReadFile[] },
): Cluster[] {
  const { clusters } = workspace;
  const owners = nearestOwners(file, workspace);
  // An overlay has the rules and policies of its base, but not the base's saved state.
  if (file.state) return owners;
  return [
    ...owners,
    ...clusters.filter(
      (one) => one.overlay && !one.fragment && owners.some((owner) => isRenderedFrom(one, owner, clusters)),
    ),
  ];
}

function nearestOwners(
  file: ReadFile,
  { clusters, files }: { readonly clusters: readonly Cluster[]; readonly files: readonly ReadFile[] },
): Cluster[] {
  const { parsed, read, companion, inFolder, reachesTree, isAmbiguous } = file;
  if (isAmbiguous) return [];
  const { path } = parsed;
  const base = baseDirective(parsed)?.value;
  const wholeClusters = clusters.filter(({ fragment }) => !fragment);
  const basePath = base === undefined ? undefined : resolvePath(path, base);
  if (basePath !== undefined)
    return ofOneCluster(
      wholeClusters.filter((one) => one.path === basePath || one.overlay?.ownFiles.includes(basePath)),
    );
  const deployed = wholeClusters.filter((cluster) => cluster.base === undefined);
  const scopeOf = scopesOf(files);
  const inScope = deployed.filter((cluster) => scopeOf(cluster.path) === scopeOf(path));
  const nearestFirst = [
    inScope.filter((cluster) => sameFolder(cluster.path, path)),
    read.rules
      ? deployed.filter(
          (cluster) => resolvePath(cluster.path, 'state') === folderOf(path) && !isTemplateName(cluster.path),
        )
      : [],
    inFolder ? inScope : companion && !file.state ? [] : deployed,
  ];
  const nearest = nearestFirst.find((found) => found.length > 0);
  if (nearest === undefined) {
    const inTree = ofOneCluster(possibleOwners(file, { clusters, files }));
    // A file that is opened alone cannot tell that the manifests of another subfolder are no whole cluster.
    const ownsTree = (cluster: Cluster) => {
      const folder = commonFolder([cluster.path]);
      const isBelow = (other: Cluster) =>
        other.path.startsWith(folder) && !sameFolder(other.path, cluster.path);
      return (
        path.startsWith(folder) &&
        !clusters.some((one) => one.kubernetes && one.fragment && !one.isPatch && isBelow(one))
      );
    };
    return inTree.filter((cluster) => reachesTree || ownsTree(cluster));
  }
  const owners = ofOneCluster(nearest);
  if (owners.length > 0 || !isNamed(file)) return owners;
  // Among several clusters, a named file belongs to the one that the user named with it.
  const namedPaths = files.filter(isNamed).map((one) => one.parsed.path);
  return ofOneCluster(nearest.filter((cluster) => namedPaths.includes(cluster.path)));
}

/**
 * Returns the clusters to which a file may belong: those in the nearest folder above it whose tree has any. A file whose
 * base exists belongs to no other cluster.
 */
export function possibleOwners(
  { parsed }: ReadFile,
  { clusters, files }: { readonly clusters: readonly Cluster[]; readonly files: readonly ReadFile[] },
): readonly Cluster[] {
  const base = baseDirective(parsed)?.value;
  if (base !== undefined && files.some((file) => file.parsed.path === resolvePath(parsed.path, base)))
    return [];
  const deployed = clusters.filter(
    ({ fragment, base, path }) => !fragment && base === undefined && !isTemplateName(path),
  );
  const beside = deployed.filter(({ path }) => sameFolder(path, parsed.path));
  if (beside.length > 0) return beside;
  const depths = deployed.map(({ path }) => commonFolder([path, parsed.path]).length);
  const deepest = depths.reduce((one, other) => Math.max(one, other), 0);
  return deployed.filter((_, at) => depths[at] === deepest);
}

function ofOneCluster(all: readonly Cluster[]): Cluster[] {
  const [first, ...others] = all.filter((one) => !one.overlay || basesUnder(one, all).length === 0);
  return first !== undefined && others.every((other) => areVersions(first, other)) ? [first, ...others] : [];
}
