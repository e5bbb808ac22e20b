/**
 * Relates the clusters of a workspace to one file that the user edits. The cluster of an overlay has its places in a
 * rendered file, which no editor shows.
 */

import type { Place } from '../../base/text/tree/node';
import type { Cluster } from '../../input/cluster/cluster';
import { filesOf, isDescribedIn, isIn } from '../../input/cluster/described-in';
import type { BuiltObject } from '../../workspace/kustomize/build/types';
import { fileOf } from '../../workspace/kustomize/overlays';
import { renderingAt, writtenPlaces } from '../../workspace/kustomize/rendered-files';
import type { Workspace } from '../../workspace/workspace';

/** Returns where a file has the key or the value at a place, even if a later patch overrides it. */
export function placeIn(path: string, place: Place, { files }: Pick<Workspace, 'files'>): Place | undefined {
  return isIn(place, path) ? place : writtenPlaces(place, files).find((one) => isIn(one, path));
}

/** Returns the clusters that a file describes, alone or with other files. For a patch, those are its overlay's. */
export function clustersDescribedIn(path: string, workspace: Workspace): Cluster[] {
  return judgedClusters(workspace).filter(
    (cluster) => isDescribedIn(cluster, path) && !isOnlyAboutOthers(path, cluster, workspace),
  );
}

/** Returns the clusters without those that a patch describes when it is read alone. */
export function judgedClusters({ clusters, layering }: Workspace): readonly Cluster[] {
  return layering ? clusters.filter(({ path }) => !layering.parts.has(path)) : clusters;
}

/** An overlay may also list a Service, or the manifest of a second cluster. */
function isOnlyAboutOthers(path: string, cluster: Cluster, { files }: Workspace): boolean {
  if (cluster.overlay === undefined || cluster.overlay.path === path) return false;
  const renderings = filesOf(cluster).flatMap((one) => renderingAt(one, files) ?? []);
  const isFromFile = (object: BuiltObject) =>
    fileOf(object) === path || object.patches.some(({ root }) => isIn(root, path));
  return (
    !filesOf(cluster).includes(path) &&
    !renderings.some(({ objects }) => objects.some(isFromFile)) &&
    renderings.some(({ overlay }) => overlay.built.objects.some(isFromFile))
  );
}

/** Returns the deployed clusters that overlays render from a file, such as a component or a patch that they share. */
export function overlaysUsing(path: string, { clusters, files }: Workspace): Cluster[] {
  return clusters.filter(
    (cluster) =>
      !cluster.isBase &&
      !cluster.fragment &&
      renderingAt(cluster.path, files)?.overlay.sources.includes(path),
  );
}

/** Returns the key above which an overlay's kustomization shows what it has no line for. */
export function layerKeyIn(path: string, cluster: Cluster, { files }: Workspace): Place | undefined {
  const layer = renderingAt(cluster.path, files)?.overlay.layer;
  if (layer?.path !== path) return undefined;
  const keys = layer.root?.pairs.map(({ key }) => key) ?? [];
  return keys.find(({ text }) => ['resources', 'bases', 'spec'].includes(text)) ?? keys[0];
}
