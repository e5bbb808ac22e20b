/**
 * Reads the failures that a TidbCluster's `status` records. TiDB Operator runs one more Pod for each of them. Source:
 * pingcap/tidb-operator, `TiKVStsDesiredReplicas` and its kin in pkg/apis/pingcap/v1alpha1/tidbcluster.go.
 */

import type { MapNode } from '../../../../base/text/tree/node';
import { booleanOf } from '../../../../base/text/tree/scalar';
import { asMap, entries, find, mapAt, textAt } from '../../../../base/text/tree/walk';
import type { PodFailover } from '../../../cluster/pod-set';

/** Returns the failover of the component `key`, if it has one. `addedPods` names so many Pods beyond `replicas`. */
export function readFailover(
  root: MapNode,
  key: string,
  addedPods: (count: number) => readonly string[],
): PodFailover | undefined {
  const [status, spec] = [mapAt(root, 'status', key), mapAt(root, 'spec', key)];
  const hasStores = key === 'tikv' || key === 'tiflash';
  const pair = find(status, hasStores ? 'failureStores' : 'failureMembers');
  const isTrue = (map: MapNode | undefined, field: string) =>
    booleanOf(textAt(map, field), 'kubernetes') === true;
  // A failed PD gets its replacement only after its member has been deleted.
  const failed = entries(asMap(pair?.value)).flatMap(({ key: name, value }) =>
    key !== 'pd' || isTrue(asMap(value), 'memberDeleted')
      ? (textAt(asMap(value), 'podName') ?? name.text)
      : [],
  );
  if (pair === undefined || failed.length === 0) return undefined;
  const uid = textAt(status, 'failoverUID');
  const recovers =
    isTrue(spec, 'recoverFailover') || (!!uid && uid === textAt(mapAt(spec, 'failover'), 'recoverByUID'));
  return { at: pair.key, failed, added: addedPods(failed.length), stays: hasStores && !recovers };
}
