/**
 * Reads the real sizes of volumes from a TidbCluster's `status`. Source: pingcap/tidb-operator v1.6.3,
 * `observeVolumeStatus` in pkg/manager/volumes/sync_volume_status.go. Before v1.4, the fields that begin with
 * `modified` began with `resized`.
 */

import { limits } from '../../../../base/text/tree/limits';
import type { MapNode } from '../../../../base/text/tree/node';
import { asMap, entries, mapAt, textAt } from '../../../../base/text/tree/walk';
import type { Claims, SavedClaim } from '../../../cluster/pod-set';
import { quantityAt, volumeRequests } from '../resources';

/**
 * Returns the volumes of each Pod of the component `key`, in the order of the Pods. The status only counts the volumes
 * that have the requested size. They are taken to be those of the newest Pods, which were made from that request.
 */
export function readClaims(root: MapNode, key: string): Claims[] {
  const requests = volumeRequests(mapAt(root, 'spec', key), key);
  const pods: Map<string, SavedClaim>[] = [];
  for (const { key: name, value } of entries(mapAt(root, 'status', key, 'volumes'))) {
    const status = asMap(value);
    const current = quantityAt(status, 'currentCapacity');
    if (!current || current.value <= 0) continue;
    const wanted = quantityAt(status, 'modifiedCapacity') ?? quantityAt(status, 'resizedCapacity');
    const countAt = (field: string) => Math.min(Number(textAt(status, field)) || 0, limits.pods);
    const count = countAt('boundCount');
    const currentCount = count - (countAt('modifiedCount') || countAt('resizedCount'));
    const requestedBytes = wanted?.value ?? requests.get(name.text)?.value;
    for (let index = 0; index < count; index++) {
      const capacity = index < currentCount ? current : (wanted ?? current);
      pods[index] = (pods[index] ?? new Map()).set(name.text, { capacity, requestedBytes });
    }
  }
  return pods;
}
