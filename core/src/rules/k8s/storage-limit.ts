import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import { mapAt, scalarAt } from '../../base/text/tree/walk';
import { parseKubernetesQuantity } from '../../base/units/bytes';
import type { PodSet } from '../../input/cluster/pod-set';
import { related, valueFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { podSetsOf, podSetting } from './pod-sets';

/** Compares `limits.storage`, which TiKV reports to PD as its capacity, with `requests.storage`, the size of its volume. */
export const storageLimit: Rule = {
  code: 'k8s/storage-limit',
  severity: 'warning',
  title: tr('A store that reports another size than its volume'),
  onFragments: true,
  check: function* (cluster) {
    if (cluster.kind !== 'tidbcluster') return;
    for (const set of podSetsOf(cluster, 'tikv')) {
      const [limit, request] = [storageIn(set, 'limits'), storageIn(set, 'requests')];
      if (request === undefined) continue;
      if (limit === undefined) {
        const sharedDiskClass = sharedDiskClassOf(set);
        if (sharedDiskClass !== undefined) yield sharedDiskViolation(request, sharedDiskClass);
        continue;
      }
      const [limitBytes, requestBytes] = [limit, request].map(({ text }) => parseKubernetesQuantity(text));
      if (limitBytes === undefined || requestBytes === undefined || limitBytes === requestBytes) continue;
      // A higher limit is harmless: TiKV reports at most the size of its file system, and a local volume may be larger
      // than the requested size.
      if (limitBytes > requestBytes) continue;
      yield {
        at: limit,
        severity: limitBytes * 2 < requestBytes ? 'warning' : 'information',
        template: messages.limitBelowRequest,
        args: { limit: limit.text, request: request.text },
        fixes: valueFix(limit, request.text),
        related: [related(request, tr('The volume.'))],
      };
    }
  },
};

/** Returns the storage class if its name suggests that volumes are folders on a shared disk of the Node. */
function sharedDiskClassOf(set: PodSet): ScalarNode | undefined {
  const storageClass = podSetting(set, 'storageClassName');
  return storageClass !== undefined && /(?:^|-)(?:local-path|hostpath)(?:-|$)/i.test(storageClass.text)
    ? storageClass
    : undefined;
}

function sharedDiskViolation(request: ScalarNode, storageClass: ScalarNode): Violation {
  return {
    at: request,
    severity: 'information',
    template: messages.sharedDisk,
    args: { request: request.text, class: storageClass.text },
    related: [related(storageClass, tr('The class.'))],
  };
}

const messages = {
  sharedDisk: tr(
    'Volumes of {class} are folders on a disk of the Node, and their size is not enforced: TiKV tells PD that it has all of that disk. Set limits.storage to the part of the disk that this store may fill.',
  ),
  limitBelowRequest: tr(
    'TiKV tells PD that it has {limit}, and its volume has {request}: the rest is never used. Make both the same, unless this is intended.',
  ),
};

function storageIn({ pods }: PodSet, key: string): ScalarNode | undefined {
  const scalar = scalarAt(mapAt(pods, key), 'storage');
  return scalar?.template ? undefined : scalar;
}
