import { asMap, textAt } from '../../base/text/tree/walk';
import type { Instance } from './cluster';

/** The `data_dir` as an instance writes it, without TiUP's defaults. Undefined where it has none of its own. */
export function dataDirOf({ node }: Pick<Instance, 'node'>): string | undefined {
  return textAt(asMap(node), 'data_dir');
}

/** Returns the folders above the data of a machine's stores. None if it is the same for all: they share a disk. */
export function likelyMounts(stores: readonly Instance[]): string[] {
  const directories = stores.map((store) => dataDirOf(store) ?? '');
  if (!directories.every((directory) => /^\/[^,]+$/.test(directory))) return [];
  const mounts = new Set(directories.map((directory) => directory.replace(/(?<=.)\/[^/]+\/?$/, '')));
  return mounts.size > 1 ? [...mounts] : [];
}
