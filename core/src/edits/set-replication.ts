/** Writes a key of PD's section `replication` into a topology or a manifest. */

import { setValue } from '../base/text/edit/edit';
import { type EditValue, flowText } from '../base/text/edit/render';
import type { Edit } from '../base/text/tree/node';
import { asMap, find } from '../base/text/tree/walk';
import type { Cluster } from '../input/cluster/cluster';
import { componentMaps, sharedConfig } from '../input/config/component-maps';
import { findAll, holderOf } from '../input/formats/keys';
import { setInManifest } from './set-in-manifest';
import { setShared } from './set-shared';

/** Returns the edits that set one key, such as `max-replicas`. */
export function setReplication(cluster: Cluster, name: string, value: EditValue): readonly Edit[] {
  const path = ['replication', name];
  const key = path.join('.');
  if (cluster.kubernetes !== undefined)
    return cluster.kubernetes.podSets.flatMap((set) =>
      set.role === 'pd' ? setInManifest(set, path, value) : [],
    );
  const replacements = componentMaps(cluster, 'pd').flatMap((map) =>
    findAll(map, key).flatMap(({ pair, value: at }) => {
      const holder = holderOf(map, pair);
      // A block list may start in its key's column, where no other value can stand.
      if (holder && (at === undefined || at.kind === 'sequence' || at.kind === 'map'))
        return setValue(holder, pair, value);
      return at ? { at, newText: flowText(value) } : [];
    }),
  );
  if (replacements.length > 0) return replacements;
  const root = asMap(cluster.root);
  // Follow the file's style: a nested `replication:` map, or one dotted key.
  const isNested = asMap(find(sharedConfig(cluster, 'pd'), 'replication')?.value) !== undefined;
  return root === undefined ? [] : setShared(root, 'pd', isNested ? path : [key], value);
}
