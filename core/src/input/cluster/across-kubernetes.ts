/** Recognises a TidbCluster that has further nodes in other Kubernetes clusters. */

import { booleanOf } from '../../base/text/tree/scalar';
import { asMap, mapAt, textAt } from '../../base/text/tree/walk';
import type { Cluster } from './cluster';

/** Returns true if the manifest sets `acrossK8s`, so that other members and stores run in other Kubernetes clusters. */
export function spansKubernetesClusters(cluster: Pick<Cluster, 'root'>): boolean {
  const spec = mapAt(asMap(cluster.root), 'spec');
  return booleanOf(textAt(spec, 'acrossK8s'), 'kubernetes') === true;
}
