/**
 * Joins the documents that together describe one cluster. The base of a file is the file that it builds on. A file
 * can name its base in a directive, which is a comment such as `# regionwise: base=FILE`.
 */

import type { Finding } from '../base/findings/finding';
import { tr } from '../base/messages/message';
import type { Cluster } from '../input/cluster/cluster';
import { filesOf, isDescribedIn } from '../input/cluster/described-in';
import { withConfigElsewhere } from '../input/formats/operator/tidb-cluster';
import { isCalledScaleOut } from '../input/formats/tiup/detect';
import { joinScaleOut } from '../input/formats/tiup/scale-out';
import { baseDirective, baseNotFound, type ReadFile } from './files';
import { joinKubernetes } from './join-kubernetes';
import { isSameObject, markPatchesAsFragments } from './kustomize/patches';
import { resolvePath, sameFolder } from './paths';
import { droppedValues } from './proposal/dropped-values';
import { isPart } from './proposal/whole-or-part';
import { isFoundTemplate } from './tree/scopes';

export interface Joined {
  readonly clusters: readonly Cluster[];
  readonly findings: readonly Finding[];
}

const noBase = tr(
  'The base “{base}” of this scale-out file was not found, or is not a complete topology. Rules that need the whole cluster are skipped. Correct the path, which is relative to this file.',
);

/**
 * Joins scale-out files with their bases, and the parts of a TidbCluster. A part that finds no base extends the topology
 * at `defaultBase`, or else stays a fragment. Each cluster that changes another one gets the field `base`.
 */
export function joinClusters(
  files: readonly ReadFile[],
  scopeOf: (path: string) => string,
  defaultBase?: string,
): Joined {
  const findings: Finding[] = [];
  const otherFiles = files.flatMap(({ parsed, read }) => (read.kind === 'none' ? parsed : []));
  const withTiupBases = files.flatMap((file) =>
    file.read.clusters.map((cluster): Cluster => {
      if (cluster.kind === 'tidbcluster')
        return withConfigElsewhere(
          cluster,
          otherFiles.filter(({ path }) => sameFolder(path, cluster.path)),
        );
      if (!isPart(cluster, file.parsed)) return cluster;
      const directive = baseDirective(file.parsed);
      const named = directive && resolvePath(cluster.path, directive.value);
      const base =
        findBase(file, files, named) ??
        (named === undefined ? findBase(file, files, defaultBase) : undefined);
      const part: Cluster = { ...cluster, kind: 'tiup-scale-out', fragment: true };
      if (base === undefined) {
        if (directive !== undefined) findings.push(baseNotFound(directive, noBase));
        return part;
      }
      if (isPart(cluster, file.parsed, base)) {
        findings.push(...droppedValues(part, base));
        return joinScaleOut(part, base);
      }
      // A whole topology is a proposal only if it says so. Its name alone does not tell which version runs today.
      return directive === undefined ? cluster : { ...cluster, base: base.path };
    }),
  );
  // `markPatchesAsFragments` turns each manifest that only patches another into a fragment.
  const clusters = markPatchesAsFragments(
    joinKubernetes(withTiupBases, basesOf(files), scopeOf),
    files,
    scopeOf,
  );
  return { clusters: clusters.map((cluster) => withKubernetesBase(cluster, clusters, files)), findings };
}

/** Sets the `base` of a manifest that names an earlier version of itself. */
function withKubernetesBase(
  cluster: Cluster,
  clusters: readonly Cluster[],
  files: readonly ReadFile[],
): Cluster {
  if (cluster.kubernetes === undefined || cluster.fragment) return cluster;
  const named = basesOf(files.filter(({ parsed }) => isDescribedIn(cluster, parsed.path)));
  const base = clusters.find(
    (other) =>
      other !== cluster &&
      !other.fragment &&
      isSameObject(cluster, other) &&
      filesOf(other).some((path) => named.has(path)),
  );
  return base === undefined ? cluster : { ...cluster, base: base.path };
}

/** Returns the paths that other files name as their base. A base describes an earlier state of its cluster. */
function basesOf(files: readonly ReadFile[]): ReadonlySet<string> {
  const paths = files.flatMap(({ parsed: { path, directives } }) =>
    directives.filter(({ name }) => name === 'base').map(({ value }) => resolvePath(path, value)),
  );
  return new Set(paths);
}

/**
 * Returns the base of a scale-out file. The candidates are the topologies in the file at `basePath`, or
 * without that, all topologies in the same folder. Those with no missing section are preferred. Returns
 * undefined unless exactly one candidate remains.
 */
function findBase(
  file: ReadFile,
  files: readonly ReadFile[],
  basePath: string | undefined,
): Cluster | undefined {
  const candidates = files.filter((other) =>
    basePath === undefined
      ? sameFolder(other.parsed.path, file.parsed.path) &&
        !isCalledScaleOut(other.parsed) &&
        !isFoundTemplate(other)
      : other.parsed.path === basePath && other.parsed !== file.parsed,
  );
  const topologies = candidates
    .flatMap(({ read }) => read.clusters)
    .filter(({ kind, fragment }) => (kind === 'tiup' || kind === 'tiup-meta') && !fragment);
  const complete = topologies.filter(({ missing }) => missing.length === 0);
  const best = complete.length > 0 ? complete : topologies;
  return best.length === 1 ? best[0] : undefined;
}
