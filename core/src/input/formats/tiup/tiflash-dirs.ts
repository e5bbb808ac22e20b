/**
 * Reads the directory lists `storage.main.dir` and `storage.latest.dir` in the `config` of a TiFlash instance. They
 * replace its `data_dir`. TiUP recognizes them only as dotted keys, and not as nested maps.
 */

import { remembered } from '../../../base/collections/remembered';
import { stringList } from '../../../base/text/json/value';
import type { MapNode, Place } from '../../../base/text/tree/node';
import { asSequence, find, mapAt } from '../../../base/text/tree/walk';
import { decodeUntyped } from './decode';

const storageListKeys = ['storage.main.dir', 'storage.latest.dir'] as const;

/** A directory that is relative, or that occurs twice in one list. `list` is the key of that list. */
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
 * Reads the lists of one instance. As in TiUP, the result starts with the first directory of `latest`, or else of
 * `main`. The other directories follow in sorted order.
 */
export const tiflashDataDir = remembered((instance: MapNode): TiFlashDirs => {
  const config = mapAt(instance, 'config');
  const lists = storageListKeys.map((list) => ({ list, dirs: readDirList(config, list) }));
  const faults = lists.flatMap(({ list, dirs }) => faultsOf(list, dirs));
  const [main = [], latest = []] = lists.map(({ dirs }) => dirs.map(({ dir }) => dir));
  const [first] = [...latest, ...main];
  const otherDirs = new Set([...latest, ...main].filter((dir) => dir !== first));
  if (first === undefined || main.length === 0) return { faults };
  return { dirs: [first, ...[...otherDirs].sort()].join(','), faults };
});

/**
 * Returns the directories under the key `list`, without trailing slashes. Returns none unless the value is a list of
 * strings.
 */
function readDirList(config: MapNode | undefined, list: string): StorageDir[] {
  const node = find(config, list)?.value;
  if (stringList(decodeUntyped(node)) === undefined) return [];
  return (asSequence(node)?.items ?? []).flatMap((item) => {
    const text = decodeUntyped(item);
    if (typeof text !== 'string') return [];
    const trimmed = text.trim();
    return [{ dir: trimmed.endsWith('/') ? trimmed.slice(0, -1) : trimmed, at: item }];
  });
}

function faultsOf(list: string, dirs: readonly StorageDir[]): StorageFault[] {
  const firstPlaces = new Map<string, Place>();
  const faults: StorageFault[] = [];
  for (const { dir, at } of dirs) {
    const first = firstPlaces.get(dir);
    if (!dir.startsWith('/')) faults.push({ kind: 'relative', list, dir, at });
    else if (first !== undefined) faults.push({ kind: 'twice', list, dir, at, first });
    else firstPlaces.set(dir, at);
  }
  return faults;
}
