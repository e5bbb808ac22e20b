/**
 * Finds a component's settings in a Kubernetes ConfigMap. The Helm chart `tidb-cluster` puts the settings there, and
 * leaves out the component's `config` field.
 */

import type { MapNode, ParsedFile, YamlNode } from '../../../../base/text/tree/node';
import { find, mapAt, textAt } from '../../../../base/text/tree/walk';
import { objectsOf } from '../kind';

const componentsWithConfigMap = ['pd', 'tikv', 'tidb'];

/** Returns the digest at the end of the ConfigMap's name. The chart writes it into an annotation of the TidbCluster. */
export function digestOf(metadata: MapNode | undefined, component: string): string | undefined {
  const key = `pingcap.com/${component}.${textAt(metadata, 'name')}-${component}.sha`;
  return textAt(mapAt(metadata, 'annotations'), key) || undefined;
}

/**
 * Returns the TOML of the ConfigMap that TiDB Operator mounts for a component without `config`, if the file has that
 * ConfigMap. The ConfigMap's name is CLUSTER-COMPONENT, followed by the digest if there is one
 * (pkg/controller/controller_utils.go, MemberConfigMapName). `metadata` is that of the TidbCluster.
 */
export function mountedConfig(
  { documents }: ParsedFile,
  metadata: MapNode | undefined,
  component: string,
): YamlNode | undefined {
  if (!componentsWithConfigMap.includes(component)) return undefined;
  const digest = digestOf(metadata, component);
  const name = [textAt(metadata, 'name'), component, digest].filter(Boolean).join('-');
  const namespace = textAt(metadata, 'namespace');
  const configMap = documents
    .flatMap(({ root }) => objectsOf(root))
    .find((object) => {
      const objectMetadata = mapAt(object, 'metadata');
      const mayBeInSameNamespace =
        !namespace || (textAt(objectMetadata, 'namespace') || namespace) === namespace;
      return (
        textAt(object, 'kind') === 'ConfigMap' &&
        textAt(objectMetadata, 'name') === name &&
        mayBeInSameNamespace
      );
    });
  return find(mapAt(configMap, 'data'), 'config-file')?.value;
}
