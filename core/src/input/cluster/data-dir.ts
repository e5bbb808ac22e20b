import { asMap, textAt } from '../../base/text/tree/walk';
import type { Instance } from './cluster';

/** Returns an instance's own `data_dir`, or else its directory under an absolute `global.data_dir`. */
export function dataDirOf({
  node,
  inheritedDataDir,
}: Pick<Instance, 'node' | 'inheritedDataDir'>): string | undefined {
  return textAt(asMap(node), 'data_dir') ?? inheritedDataDir;
}

/**
 * Guesses the mount points of stores on one machine: the distinct parent folders of their data directories. Returns
 * none if all have the same parent, which suggests one shared disk, or if a directory is not a single absolute path.
 */
export function likelyMounts(stores: readonly Instance[]): string[] {
  const directories = stores.map((store) => dataDirOf(store) ?? '');
  if (!directories.every((directory) => /^\/[^,]+$/.test(directory))) return [];
  const mounts = new Set(directories.map((directory) => directory.replace(/(?<=.)\/[^/]+\/?$/, '')));
  return mounts.size > 1 ? [...mounts] : [];
}
