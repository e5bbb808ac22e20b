/**
 * Reports requests for less than a volume has. TiDB Operator compares a request with the capacity of each claim, and
 * not with the earlier request. Source: pingcap/tidb-operator v1.6.3, `validate` in pkg/manager/volumes/phase.go.
 */

import type { Finding } from '../../../../base/findings/finding';
import { tr } from '../../../../base/messages/message';
import type { MapNode } from '../../../../base/text/tree/node';
import { mapAt } from '../../../../base/text/tree/walk';
import { components } from '../../../schemas/operator/tidb-cluster';
import { readClaims } from '../pod/volume-status';
import { manifestRisk } from '../problem';
import { dataClaimName, volumeRequests, volumeSize } from '../resources';

const messages = {
  request: tr(
    'The volume shrinks from {before} to {text}. Kubernetes cannot shrink it: the Pods that are there keep their size, new ones get the small one. Keep the size.',
  ),
  capacity: tr(
    'The saved status shows volumes of {before}, so {text} is a shrink. TiDB Operator refuses it: today’s Pods keep their size, and new ones get {text}. Request at least {before}.',
  ),
};

/**
 * Returns a finding for each volume of the component `key` whose request changes to less than it has in `old`. An
 * unchanged request is never reported, because a provider may round sizes up. `includesList` is false to leave out
 * `storageVolumes` and `storageClaims`.
 */
export function shrunkVolumes(root: MapNode, old: MapNode, key: string, includesList = true): Finding[] {
  const requestsIn = (manifest: MapNode) => volumeRequests(mapAt(manifest, 'spec', key), key);
  const oldRequests = requestsIn(old);
  const pods = readClaims(old, key);
  return [...requestsIn(root)].flatMap(([name, request]) => {
    if (!includesList && name !== dataClaimName(key)) return [];
    const oldRequest = oldRequests.get(name);
    if (request === undefined || oldRequest === undefined) return [];
    const claims = pods.flatMap((pod) => pod.get(name) ?? []);
    // A saved object that was edited has its earlier request only in its status.
    const earlierBytes = root === old ? claims[0]?.requestedBytes : oldRequest.value;
    const largest = claims
      .map((claim) => volumeSize(oldRequest, claim))
      .reduce((a, b) => (b.value > a.value ? b : a), oldRequest);
    if (request.value === earlierBytes || request.value >= largest.value) return [];
    const template = largest === oldRequest ? messages.request : messages.capacity;
    const args = { text: request.at.text, before: largest.at.text };
    return manifestRisk('k8s/storage-shrunk', request.at, template, args);
  });
}

/** Returns the findings of a saved TidbCluster whose requests were edited to less than its own status shows. */
export function shrunkSinceSaved(root: MapNode): Finding[] {
  if (mapAt(root, 'status') === undefined) return [];
  return components.flatMap(({ key }) => shrunkVolumes(root, root, key));
}
