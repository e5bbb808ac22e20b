/** Objects of TiDB Operator v1 that watch a TidbCluster, and are no part of it. */
import type { ParsedFile } from '../../../base/text/tree/node';
import { asMap, find } from '../../../base/text/tree/walk';
import type { Cluster } from '../../cluster/cluster';
import { textAt } from './detect';
import { kindOf, objectsOf } from './kind';
import { itemsOf } from './validate/component';

const kinds = ['TidbMonitor', 'TidbNGMonitoring', 'TidbDashboard'];

/** The cluster with those objects of the files that name it in `spec.clusters`. */
export function withMonitors(cluster: Cluster, files: readonly ParsedFile[]): Cluster {
  const { kubernetes, name } = cluster;
  if (kubernetes === undefined) return cluster;
  const monitors = files
    .flatMap(({ documents }) => documents.flatMap(({ root }) => objectsOf(root)))
    .filter((root) => kinds.includes(kindOf(root)))
    .filter((root) =>
      itemsOf(asMap(find(root, 'spec')?.value), 'clusters').some(({ map }) => {
        const namespace =
          textAt(map, 'namespace') ?? textAt(asMap(find(root, 'metadata')?.value), 'namespace');
        return textAt(map, 'name') === name && (!namespace || [namespace, ''].includes(kubernetes.namespace));
      }),
    );
  return monitors.length === 0 ? cluster : { ...cluster, kubernetes: { ...kubernetes, monitors } };
}
