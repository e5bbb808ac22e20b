/** Writes a key of PD's section `replication` into a topology or a manifest. */

import { setPath } from '../base/text/edit/edit';
import { type EditValue, flowText } from '../base/text/edit/render';
import { setTomlValue } from '../base/text/edit/toml-edit';
import type { Edit } from '../base/text/tree/node';
import { asMap, find, resolve } from '../base/text/tree/walk';
import type { Cluster } from '../input/cluster/cluster';
import type { PodSet } from '../input/cluster/pod-set';
import { componentMaps, sharedConfig } from '../input/config/component-maps';
import { findAll } from '../input/formats/keys';
import { tomlSourceScalarOf } from '../input/formats/operator/config/config';
import { setShared } from './set-shared';

/** Returns the edits that set one key, such as `max-replicas`. */
export function setReplication(cluster: Cluster, name: string, value: EditValue): readonly Edit[] {
  const path = ['replication', name];
  const key = path.join('.');
  if (cluster.kubernetes !== undefined)
    return cluster.kubernetes.podSets.flatMap((set) =>
      set.role === 'pd' ? setInManifest(set, name, value) : [],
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

/** Sets the key in a manifest, with nested keys: in a manifest's maps, a dot does not separate sections. */
function setInManifest({ pods, config }: PodSet, name: string, value: EditValue): readonly Edit[] {
  const path = ['replication', name];
  const configNode = resolve(find(pods, 'config')?.value);
  // The settings are either TOML text or a YAML map. TOML text is under the key `config` or in a ConfigMap.
  const toml =
    configNode?.kind === 'scalar' && configNode.text.trim() !== ''
      ? configNode
      : config && tomlSourceScalarOf(config);
  if (toml !== undefined) return setTomlValue(toml, path, value);
  if (configNode?.kind === 'map') return setPath(configNode, path, value);
  return setPath(pods, ['config'], `[replication]\n${name} = ${JSON.stringify(value)}\n`);
}
