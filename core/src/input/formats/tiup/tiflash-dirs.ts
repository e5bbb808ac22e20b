/** Reads TiFlash's `storage` lists, which replace `data_dir`. TiUP recognizes only their dotted spelling. */

import { remembered } from '../../../base/collections/remembered';
import { stringList } from '../../../base/text/json/value';
import type { MapNode, Place } from '../../../base/text/tree/node';
import { asSequence, find, mapAt } from '../../../base/text/tree/walk';
import { plain } from './decode';

const storageLists = ['storage.main.dir', 'storage.latest.dir'] as const;

export interface StorageFault {
  readonly kind: 'relative' | 'twice';
  readonly list: string;
  readonly dir: string;
  readonly at: Place;
  /** The first occurrence of a repeated directory. */
  readonly first?: Place;
}

export interface TiFlashDirs {
  /** The comma-separated directories that replace `data_dir`. Undefined without `storage.main.dir`. */
  readonly dirs?: string;
  readonly faults: readonly StorageFault[];
}

interface StorageDir {
  readonly dir: string;
  readonly at: Place;
}

/**
 * Reads the lists of one instance. The first directory of `latest`, or else of `main`, comes first, and the rest are
 * sorted.
 */
export const tiflashDataDir = remembered((instance: MapNode): TiFlashDirs => {
  const config = mapAt(instance, 'config');
  const lists = storageLists.map((list) => ({ list, dirs: listOf(config, list) }));
  const faults = lists.flatMap(({ list, dirs }) => faultsOf(list, dirs));
  const [main = [], latest = []] = lists.map(({ dirs }) => dirs.map(({ dir }) => dir));
  const [first] = [...latest, ...main];
  const rest = new Set([...latest, ...main].filter((dir) => dir !== first));
  if (first === undefined || main.length === 0) return { faults };
  return { dirs: [first, ...[...rest].sort()].join(','), faults };
});

function listOf(config: MapNode | undefined, list: string): StorageDir[] {
  const node = find(config, list)?.value;
  if (stringList(plain(node)) === undefined) return [];
  return (asSequence(node)?.items ?? []).flatMap((item) => {
    const text = plain(item);
    if (typeof text !== 'string') return [];
    const trimmed = text.trim();
    return [{ dir: trimmed.endsWith('/') ? trimmed.slice(0, -1) : trimmed, at: item }];
  });
}

function faultsOf(list: string, dirs: readonly StorageDir[]): StorageFault[] {
  const seen = new Map<string, Place>();
  const faults: StorageFault[] = [];
  for (const { dir, at } of dirs) {
    const first = seen.get(dir);
    if (!dir.startsWith('/')) faults.push({ kind: 'relative', list, dir, at });
    else if (first !== undefined) faults.push({ kind: 'twice', list, dir, at, first });
    else seen.set(dir, at);
  }
  return faults;
}
