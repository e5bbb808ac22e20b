import type { ScalarNode } from '../../base/text/tree/node';
import { asMap, asScalar, find } from '../../base/text/tree/walk';
import { parseKubernetesQuantity } from '../../base/units/bytes';
import type { PodSet } from '../../input/cluster/pod-set';
import { related, valueFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { tidbCluster } from './example';
import { podSetsOf } from './pod-sets';

export const storageLimit: Rule = {
  code: 'k8s/storage-limit',
  severity: 'warning',
  title: { en: 'A store that reports another size than its volume', 'zh-cn': 'TiKV 上报的容量与卷大小不同' },
  why: {
    en: 'The volume is made from `requests.storage`. `limits.storage` limits nothing in Kubernetes: TiDB \
Operator passes it to TiKV as its capacity, and TiKV reports the smaller of that and its file system to PD. \
If it is less than the volume, the rest is never used. Up to half of the volume it is information, since \
the rest may be a reserve. Volumes that are folders on a Node’s disk ignore the size of their claim and \
need the limit; otherwise every TiKV on the disk reports all of it. Only the name of the storage class says \
which kind a volume is.',
    'zh-cn':
      '卷按 `requests.storage` 创建。`limits.storage` 在 Kubernetes 中不起限制作用：TiDB Operator 将其作为容量传给 TiKV，TiKV 向 PD 上报该值与文件系统\
大小中较小的一个。小于卷的大小时，其余空间不会被使用；不超过一半时为信息级别，可能是有意预留。如果卷是 Node 磁盘上的目录，则 PVC 的大小不起作用，必须设置该值，否则同一磁盘上的\
每个 TiKV 都会上报整块磁盘；卷的种类只能从存储类的名称推断。',
  },
  sources: ['pingcap/tidb-operator release-1.6: pkg/manager/member/tikv_member_manager.go, CAPACITY'],
  liveCheck: 'pd-ctl store',
  example: {
    bad: tidbCluster({ tikv: 'limits:\n  memory: 32Gi\n  storage: 500Gi' }),
    good: tidbCluster({ tikv: 'limits:\n  memory: 32Gi\n  storage: 1Ti' }),
  },
  onFragments: true,
  check: function* (cluster) {
    if (cluster.kind !== 'tidbcluster') return;
    for (const set of podSetsOf(cluster, 'tikv')) {
      const [limit, request] = [storageIn(set, 'limits'), storageIn(set, 'requests')];
      if (request === undefined) continue;
      if (limit === undefined) {
        const sharing = sharedClass(set);
        if (sharing !== undefined) yield sharesDisk(request, sharing);
        continue;
      }
      const [stated, claimed] = [limit, request].map(({ text }) => parseKubernetesQuantity(text));
      if (stated === undefined || claimed === undefined || stated === claimed) continue;
      // TiKV reports no more than its file system has, and a local volume may be larger than its claim.
      if (stated > claimed) continue;
      yield {
        at: limit,
        ...(stated * 2 < claimed ? {} : { severity: 'information' as const }),
        template: messages.less,
        args: { limit: limit.text, request: request.text },
        fixes: [valueFix(limit, request.text)],
        related: [related(request, { en: 'The volume.', 'zh-cn': '卷的大小。' })],
      };
    }
  },
};

/** The class of the volumes, where its name tells that they are folders on a disk of the Node. */
function sharedClass({ pods, spec }: PodSet): ScalarNode | undefined {
  const named = asScalar((find(pods, 'storageClassName') ?? find(spec, 'storageClassName'))?.value);
  return named !== undefined && /(?:^|-)(?:local-path|hostpath)(?:-|$)/i.test(named.text) ? named : undefined;
}

function sharesDisk(request: ScalarNode, storageClass: ScalarNode): Violation {
  return {
    at: request,
    severity: 'information',
    template: messages.shared,
    args: { request: request.text, class: storageClass.text },
    related: [related(storageClass, { en: 'The class.', 'zh-cn': '存储类。' })],
  };
}

const messages = {
  shared: {
    en: 'Volumes of {class} are folders on a disk of the Node, and their size counts for nothing: TiKV tells PD that it has all of that disk. Set \
limits.storage to the part of the disk that this store may fill.',
    'zh-cn':
      '{class} 的卷是 Node 磁盘上的目录，其大小不起作用：TiKV 会把整块磁盘作为容量上报给 PD。请将 limits.storage 设为该 TiKV 可以使用的磁盘空间。',
  },
  less: {
    en: 'TiKV tells PD that it has {limit}, and its volume has {request}: the rest is never used. Make \
both the same, unless this is intended.',
    'zh-cn': 'TiKV 向 PD 上报容量 {limit}，而卷有 {request}：其余空间不会被使用。如非有意，请使两者一致。',
  },
};

function storageIn({ pods }: PodSet, key: string): ScalarNode | undefined {
  const scalar = asScalar(find(asMap(find(pods, key)?.value), 'storage')?.value);
  return scalar?.template ? undefined : scalar;
}
