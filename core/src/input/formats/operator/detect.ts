/** Detects the TidbClusters of TiDB Operator v1 in a file. */

import type { MapNode, YamlNode } from '../../../base/text/tree/node';
import { textAt } from '../../../base/text/tree/walk';
import { kindOf, objectsOf } from './kind';

/** Returns the TidbClusters of a YAML document: the document itself, or the items of a Kubernetes `List`. */
export function detectTidbClusters(root: YamlNode | undefined): MapNode[] {
  return objectsOf(root).filter(isTidbCluster);
}

/**
 * Returns whether an object is a TidbCluster. Its `apiVersion` may be missing or half typed, but must not name
 * another API group.
 */
function isTidbCluster(map: MapNode): boolean {
  if (kindOf(map) !== 'TidbCluster') return false;
  const apiVersion = textAt(map, 'apiVersion');
  return (
    apiVersion === undefined || 'pingcap.com/'.startsWith(apiVersion) || apiVersion.startsWith('pingcap.com/')
  );
}
