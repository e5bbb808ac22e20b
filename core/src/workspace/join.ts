/**
 * Joins the documents that together describe one cluster. The base of a file is the file that it builds on. A file
 * can name its base in a directive, which is a comment such as `# regionwise: base=FILE`.
 */

import type { Finding } from '../base/findings/finding';
import { tr } from '../base/messages/message';
import type { Directive, ParsedFile } from '../base/text/tree/node';
import type { Cluster } from '../input/cluster/cluster';
import type { ReadResult } from '../input/formats/read';
import { isScaleOutName } from '../input/formats/tiup/detect';
import { joinScaleOut } from '../input/formats/tiup/scale-out';
import { baseDirective, baseNotFound } from './files';
import { joinKubernetes } from './join-kubernetes';
import { markPatchesAsFragments } from './overlays';
import { resolvePath, sameFolder } from './paths';

/** A file with its syntax tree (`parsed`), and with the clusters, plan or rules that were read from it (`read`). */
export interface ReadFile {
  readonly parsed: ParsedFile;
  readonly read: ReadResult;
}

export interface Joined {
  readonly clusters: readonly Cluster[];
  readonly findings: readonly Finding[];
}

const noBase = tr(
  'The base “{base}” of this scale-out file was not found, or is not a complete topology. Rules that need the whole cluster are skipped. Correct the path, which is relative to this file.',
);

/** Joins scale-out files with their bases, and the parts of a TidbCluster. A part without a base stays a fragment. */
export function joinClusters(files: readonly ReadFile[]): Joined {
  const findings: Finding[] = [];
  const clusters: Cluster[] = [];
  for (const file of files) {
    for (const cluster of file.read.clusters) {
      const isOnlyNamed = cluster.kind === 'tiup' && !cluster.fragment && isScaleOutName(cluster.path);
      if (cluster.kind !== 'tiup-scale-out' && !isOnlyNamed) {
        clusters.push(cluster);
        continue;
      }
      const directive = baseDirective(file.parsed);
      const base = findBase(file, files, directive);
      if (base === undefined && directive !== undefined) findings.push(baseNotFound(directive, noBase));
      const part: Cluster = isOnlyNamed ? { ...cluster, kind: 'tiup-scale-out', fragment: true } : cluster;
      if (base === undefined) clusters.push(part);
      else clusters.push(isOnlyNamed && repeats(cluster, base) ? cluster : joinScaleOut(part, base));
    }
  }
  // `markPatchesAsFragments` turns each manifest that only patches another into a fragment.
  return { clusters: markPatchesAsFragments(joinKubernetes(clusters, basesOf(files)), files), findings };
}

/** Returns true if a file lists most nodes of `base` again. It is then the whole cluster, whatever its name says. */
function repeats({ instances }: Cluster, base: Cluster): boolean {
  const ids = new Set(instances.map(({ id }) => id));
  return 2 * base.instances.filter(({ id }) => ids.has(id)).length > base.instances.length;
}

/** Returns the paths that other files name as their base. A base describes an earlier state of its cluster. */
function basesOf(files: readonly ReadFile[]): ReadonlySet<string> {
  const paths = files.flatMap(({ parsed: { path, directives } }) =>
    directives.filter(({ name }) => name === 'base').map(({ value }) => resolvePath(path, value)),
  );
  return new Set(paths);
}

/**
 * Returns the base of a scale-out file. The candidates are the topologies in the file that the directive names, or
 * without a directive, all topologies in the same folder. Those with no missing section are preferred. Returns
 * undefined unless exactly one candidate remains.
 */
function findBase(
  file: ReadFile,
  files: readonly ReadFile[],
  directive: Directive | undefined,
): Cluster | undefined {
  const basePath = directive === undefined ? undefined : resolvePath(file.parsed.path, directive.value);
  const candidates = files.filter(({ parsed }) =>
    basePath === undefined
      ? sameFolder(parsed.path, file.parsed.path) && !isScaleOutName(parsed.path)
      : parsed.path === basePath,
  );
  const topologies = candidates
    .flatMap(({ read }) => read.clusters)
    .filter(({ kind, fragment }) => (kind === 'tiup' || kind === 'tiup-meta') && !fragment);
  const complete = topologies.filter(({ missing }) => missing.length === 0);
  const best = complete.length > 0 ? complete : topologies;
  return best.length === 1 ? best[0] : undefined;
}
