/**
 * Decides which files of a run may join although neither names the other. A file that is opened alone finds such files
 * only in its folder, so the search of a tree must not join more. What the user names together is one scope.
 */

import { remembered } from '../../base/collections/remembered';
import { overlayKeyOf } from '../../base/text/rendered-path';
import type { Cluster } from '../../input/cluster/cluster';
import { isTemplateName } from '../../input/formats/sniff';
import type { ReadFile } from '../files';
import { folderOf } from '../paths';

/** Returns true for a template that was only found in a folder. Its rendered copy may lie beside it. */
export function isFoundTemplate({ parsed, inFolder }: ReadFile): boolean {
  return inFolder === true && isTemplateName(parsed.path);
}

/** Returns a function that gives the scope of a path. Only files with equal scopes join by their content. */
export const scopesOf = remembered((files: readonly ReadFile[]): ((path: string) => string) => {
  const templates = new Set(files.filter(isFoundTemplate).map(({ parsed }) => parsed.path));
  const subfolders = new Set(files.flatMap((file) => (file.inSubfolder ? folderOf(file.parsed.path) : [])));
  return (path) => {
    if (templates.has(path)) return path;
    return subfolders.has(folderOf(path)) ? `${folderOf(path)}/` : '';
  };
});

/** Works like `scopesOf` for manifests. Those that one overlay renders join only one another, and its `parts` join none. */
export function joinScopesOf(
  files: readonly ReadFile[],
  parts?: ReadonlySet<string>,
): (path: string) => string {
  const scopeOf = scopesOf(files);
  return (path) => overlayKeyOf(path) ?? (parts?.has(path) ? path : scopeOf(path));
}

/** Returns true if a folder of dumps may describe a cluster: the user named it, or it was found in the cluster's scope. */
export function dumpsReach(folder: string, cluster: Cluster, files: readonly ReadFile[]): boolean {
  const scopeOf = scopesOf(files);
  return (
    scopeOf(folder) === scopeOf(cluster.path) ||
    files.some(
      ({ parsed, companion, inFolder }) => !companion && !inFolder && folderOf(parsed.path) === folder,
    )
  );
}
