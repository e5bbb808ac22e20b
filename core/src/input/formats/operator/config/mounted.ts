/** Finds the settings of a component without `config`, which the Helm chart tidb-cluster puts into a ConfigMap. */

import type { MapNode, ParsedFile, YamlNode } from '../../../../base/text/tree/node';
import { find, mapAt, textAt } from '../../../../base/text/tree/walk';
import { objectsOf } from '../kind';

const mounting = ['pd', 'tikv', 'tidb'];

/** Returns the suffix of the ConfigMap's name, which the chart writes into an annotation. */
export function digestOf(metadata: MapNode | undefined, component: string): string | undefined {
  const key = `pingcap.com/${component}.${textAt(metadata, 'name')}-${component}.sha`;
  return textAt(mapAt(metadata, 'annotations'), key) || undefined;
}

/**
 * Returns the TOML of the ConfigMap that TiDB Operator mounts for a component without `config`, if the file has it.
 * The ConfigMap's name is CLUSTER-COMPONENT, plus a suffix from an annotation (pkg/controller/controller_utils.go,
 * MemberConfigMapName).
 */
export function mountedConfig(
  { documents }: ParsedFile,
  metadata: MapNode | undefined,
  component: string,
): YamlNode | undefined {
  if (!mounting.includes(component)) return undefined;
  const digest = digestOf(metadata, component);
  const name = [textAt(metadata, 'name'), component, digest].filter(Boolean).join('-');
  const namespace = textAt(metadata, 'namespace');
  const found = documents
    .flatMap(({ root }) => objectsOf(root))
    .find((object) => {
      const own = mapAt(object, 'metadata');
      const isBeside = !namespace || (textAt(own, 'namespace') || namespace) === namespace;
      return textAt(object, 'kind') === 'ConfigMap' && textAt(own, 'name') === name && isBeside;
    });
  return find(mapAt(found, 'data'), 'config-file')?.value;
}
