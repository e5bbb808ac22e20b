/** Writes a key of PD's section `replication` into a topology or a manifest. */

import { type EditValue, flowText } from '../base/text/edit/render';
import type { Edit } from '../base/text/tree/node';
import { asMap, find } from '../base/text/tree/walk';
import type { Cluster } from '../input/cluster/cluster';
import { componentMaps, sharedConfig } from '../input/config/component-maps';
import { findAll } from '../input/formats/keys';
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
  const existingValues = componentMaps(cluster, 'pd').flatMap((map) =>
    findAll(map, key).flatMap((pair) => pair.value ?? []),
  );
  if (existingValues.length > 0) return existingValues.map((at) => ({ at, newText: flowText(value) }));
  const root = asMap(cluster.root);
  // Follow the file's style: a nested `replication:` map, or one dotted key.
  const isNested = asMap(find(sharedConfig(cluster, 'pd'), 'replication')?.value) !== undefined;
  return root === undefined ? [] : setShared(root, 'pd', isNested ? path : [key], value);
}
