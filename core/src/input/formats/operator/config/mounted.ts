/** The settings of a component without `config`, as the Helm chart tidb-cluster renders them. */

import type { MapNode, ParsedFile, YamlNode } from '../../../../base/text/tree/node';
import { asMap, find } from '../../../../base/text/tree/walk';
import { textAt } from '../detect';
import { objectsOf } from '../kind';

const mounting = ['pd', 'tikv', 'tidb'];

/**
 * The TOML in the ConfigMap that TiDB Operator mounts where it writes none itself, if the file has that ConfigMap. Its name is
 * CLUSTER-COMPONENT, and a suffix from an annotation (pkg/controller/controller_utils.go, MemberConfigMapName).
 */
export function mountedConfig(
  { documents }: ParsedFile,
  metadata: MapNode | undefined,
  component: string,
): YamlNode | undefined {
  if (!mounting.includes(component)) return undefined;
  const stem = `${textAt(metadata, 'name')}-${component}`;
  const digest = textAt(asMap(find(metadata, 'annotations')?.value), `pingcap.com/${component}.${stem}.sha`);
  const name = digest ? `${stem}-${digest}` : stem;
  const namespace = textAt(metadata, 'namespace');
  const found = documents
    .flatMap(({ root }) => objectsOf(root))
    .find((object) => {
      const own = asMap(find(object, 'metadata')?.value);
      const isBeside = !namespace || (textAt(own, 'namespace') || namespace) === namespace;
      return textAt(object, 'kind') === 'ConfigMap' && textAt(own, 'name') === name && isBeside;
    });
  return find(asMap(find(found, 'data')?.value), 'config-file')?.value;
}
