/** Detects TidbCluster manifests that are patches of another manifest. */

import type { Finding } from '../../base/findings/finding';
import { overlayKeyOf } from '../../base/text/rendered-path';
import type { ParsedFile } from '../../base/text/tree/node';
import { asMap, asScalar, find, itemsAt } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import { isArgoOverride, mayHaveDeliveries } from '../../input/formats/gitops';
import type { ReadFile } from '../files';
import { resolvePath } from '../paths';
import { isKustomization } from './build/kustomization';

/** Returns true for a kustomization, and for a file with objects of Flux or Argo CD. */
export function isLayerFile(path: string, text: string): boolean {
  return (
    isKustomization(path) ||
    isArgoOverride(path) ||
    (mayHaveDeliveries(text) &&
      /\b(?:Kustomization|Application(?:Set)?|postRenderers|kustomize)\b/.test(text))
  );
}

/** Returns true for such a file, or a JSON patch of some object's `spec`. Either may be another application's. */
export function isKustomizeInput(path: string, text: string): boolean {
  return isLayerFile(path, text) || (/\bpath["']?:\s*["']?\/spec\//.test(text) && /\bop["']?:/.test(text));
}

/**
 * Marks patches as fragments, because a patch does not describe a whole cluster. A `kustomization.yaml` says which files
 * are patches. A manifest that none lists is a patch if it has `$patch`, or if it has no version but
 * another of the same TidbCluster has one.
 */
export function markPatchesAsFragments(
  clusters: readonly Cluster[],
  files: readonly ReadFile[],
  scopeOf: (path: string) => string,
): readonly Cluster[] {
  const kustomizations = files.flatMap(({ parsed }) => (isKustomization(parsed.path) ? parsed : []));
  const resources = kustomizations.flatMap((file) => pathsUnder(file, 'resources'));
  const patches = [
    ...kustomizations.flatMap((file) => pathsUnder(file, 'patches', 'patchesStrategicMerge')),
    ...files.flatMap(({ parsed: { path, text } }) =>
      text.includes('$patch') && /^[^#\n]*\$patch:/m.test(text) && !resources.includes(path) ? path : [],
    ),
  ];
  const isWholeWith = ({ kind, fragment, version, path }: Cluster, origin: string) =>
    kind === 'tidbcluster' && !fragment && version.origin === origin && !patches.includes(path);
  return clusters.map((cluster) => {
    if (cluster.kubernetes && patches.includes(cluster.path))
      return { ...cluster, fragment: true, isPatch: true };
    if (overlayKeyOf(cluster.path) !== undefined) return cluster;
    if (!isWholeWith(cluster, 'default') || resources.includes(cluster.path)) return cluster;
    const hasBase = clusters.some(
      (other) =>
        isWholeWith(other, 'file') &&
        isSameObject(cluster, other) &&
        scopeOf(other.path) === scopeOf(cluster.path),
    );
    return hasBase ? { ...cluster, fragment: true } : cluster;
  });
}

/** Returns true for a finding on a directive of a strategic merge patch, which never reaches Kubernetes. */
export function isAboutPatchDirective({ at }: Finding): boolean {
  return /^["']?\$(?:patch|retainKeys|setElementOrder|deleteFromPrimitiveList)\b/.test(
    at.block.text.slice(at.from, at.to),
  );
}

/** Returns the files in some lists of a kustomization. An item is a path, or a map with a `path`. */
function pathsUnder({ path, documents }: ParsedFile, ...keys: string[]): string[] {
  return documents
    .flatMap(({ root }) => keys.flatMap((key) => itemsAt(asMap(root), key)))
    .flatMap((item) => asScalar(find(asMap(item), 'path')?.value ?? item)?.text ?? [])
    .map((name) => resolvePath(path, name));
}

/** Returns true if two files describe the same TidbCluster. An empty namespace matches, since patches often omit it. */
export function isSameObject(cluster: Cluster, other: Cluster): boolean {
  const [namespace, otherNamespace] = [cluster, other].map(({ kubernetes }) => kubernetes?.namespace ?? '');
  return (
    other.kind === cluster.kind &&
    other.name === cluster.name &&
    (namespace === otherNamespace || namespace === '' || otherNamespace === '')
  );
}
