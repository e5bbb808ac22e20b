/** Chooses the files below a cluster's folder that are read with it. The search is bounded, because the folder may be a whole repository. */

import { remembered } from '../../base/collections/remembered';
import { kindByName } from '../../input/formats/pd/kind';
import { isPlacementName, isPlanName, maxRelatedFiles, mayBelong } from '../neighbours';

/** The alternatives of `shop.yaml` are kept in the folder `shop.alternatives`. */
export const alternativesSuffix = '.alternatives';

/** The most subfolders that are listed. */
const maxFolders = 500;

/** Matches the names of the folders and files that are searched first. */
const likelyName = /polic|placement|rule|sql|schema|migrat|ddl|db\b|database/i;

/** Returns false for a folder that never has a cluster's own files. */
export function isSearchedFolder(name: string): boolean {
  return name !== 'node_modules' && name !== '.git' && !name.endsWith(alternativesSuffix);
}

/** Sorts the names of a folder by what they may hold. The name of a subfolder ends with `/`. */
const sortedNames = remembered((listing: readonly string[]) => {
  const names = listing.toSorted();
  const some = (isWanted: (name: string) => boolean) => names.filter(isWanted);
  // Rules beside a list of stores in a subfolder are saved output. That counts only in `state`, or if it is named.
  const hasDumps = names.some((name) => /\.json$/i.test(name) && kindByName(name) === 'stores');
  const isPlacement = (name: string) => isPlacementName(name) && !(hasDumps && /\.json$/i.test(name));
  const isFolder = (name: string) => /^[^.].*\/$/.test(name) && isSearchedFolder(name.slice(0, -1));
  return {
    likelyFolders: some((name) => isFolder(name) && likelyName.test(name)),
    otherFolders: some((name) => isFolder(name) && !likelyName.test(name) && name !== 'state/'),
    placement: [
      some((name) => isPlacement(name) && likelyName.test(name)),
      some((name) => isPlacement(name) && !likelyName.test(name) && /\.sql$/i.test(name)),
      some((name) => isPlacement(name) && !likelyName.test(name) && /\.json$/i.test(name)),
    ],
    topologies: some((name) => mayBelong(name) && !isPlacementName(name) && !isPlanName(name)),
  };
});

/**
 * Returns the paths in the subfolders that may have rules or policies, and those that may describe another cluster.
 * `unsearched` is the first file or folder beyond the limits. `namesIn` lists a folder, which is '' or a relative path that ends with `/`.
 */
export function filesBelow(namesIn: (folder: string) => readonly string[]) {
  const likely: string[] = [];
  const others = [''];
  const listed: { folder: string; names: ReturnType<typeof sortedNames> }[] = [];
  while (listed.length < maxFolders) {
    const folder = likely.shift() ?? others.shift();
    if (folder === undefined) break;
    const names = sortedNames(namesIn(folder));
    if (folder !== '') listed.push({ folder, names });
    likely.push(...names.likelyFolders.map((name) => folder + name));
    others.push(...names.otherFolders.map((name) => folder + name));
  }
  const placement: string[] = [];
  const topologies: string[] = [];
  const add = (paths: string[], folder: string, names: readonly string[] = []) => {
    for (const name of names) if (paths.length <= maxRelatedFiles) paths.push(folder + name);
  };
  for (const rank of [0, 1, 2])
    for (const { folder, names } of listed) add(placement, folder, names.placement[rank]);
  for (const { folder, names } of listed) add(topologies, folder, names.topologies);
  const unsearched = placement.splice(maxRelatedFiles)[0] ?? likely[0] ?? others[0];
  return { placement, topologies, unsearched };
}

/** Returns the names directly in a folder, given the paths of all files. `folder` is '' or ends with `/`. */
export function namesAmong(paths: readonly string[], folder: string): string[] {
  const below = paths.filter((path) => path.startsWith(folder));
  return [...new Set(below.map((path) => path.slice(folder.length).replace(/\/.*/s, '/')))];
}
