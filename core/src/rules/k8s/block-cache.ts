import { cachesInLimits } from '../resources/memory/caches-in-limits';
import type { Rule } from '../rule';
import { tidbCluster } from './example';

const cache = (capacity: string) =>
  tidbCluster({ tikv: 'limits:\n  memory: 32Gi' }).replace(
    '    config: {}\n  tidb',
    `    config: |\n      [storage.block-cache]\n      capacity = "${capacity}"\n  tidb`,
  );

export const blockCache: Rule = {
  code: 'k8s/block-cache',
  severity: 'error',
  title: { en: 'A block cache as large as the Pod', 'zh-cn': 'block cache 与 Pod 内存一样大' },
  why: {
    en: 'The block cache fills up, and TiKV also needs memory for memtables, Raft entries and requests. If \
the cache alone reaches the limit of the Pod, the kernel kills the process again and again. Above 60 % of \
the limit it is a warning. By default TiKV uses 45 % of the Pod’s limit, or 30 % with `partitioned-raft-kv`.',
    'zh-cn':
      'block cache 会被填满，而 TiKV 还需要其他内存：memtable、Raft 日志、处理中的请求。当 cache 本身达到 Pod 的上限时，进程会反复被内核终止。\
超过上限的 60% 时为警告。未设置时 TiKV 使用 Pod 可用内存的 45%（`partitioned-raft-kv` 为 30%）。',
  },
  sources: [
    'https://docs.pingcap.com/tidb/stable/tune-tikv-memory-performance',
    'https://docs.pingcap.com/tidb/stable/tidb-troubleshooting-map',
  ],
  liveCheck: 'kubectl get pod -l app.kubernetes.io/component=tikv -o jsonpath="{..lastState}"',
  example: { bad: cache('32GiB'), good: cache('14GiB') },
  onFragments: true,
  check: function* (cluster, context) {
    if (cluster.kubernetes === undefined) return;
    for (const { share, violation } of cachesInLimits(cluster, context)) {
      const template = share < 1 ? messages.much : messages.all;
      yield { ...violation, template };
    }
  },
};

const messages = {
  all: {
    en: 'The block cache of {cache} does not fit into the {limit} that the Pod may use: TiKV is killed once it has filled up. {wanted} \
({usual} %) is the usual size.',
    'zh-cn':
      'block cache {cache} 超出 Pod 可用的 {limit}：填满后 TiKV 会被终止。通常为 {wanted}（{usual}%）。',
  },
  much: {
    en: 'The block cache takes {share} % of the {limit} that the Pod may use, and TiKV needs the rest and more under load. {wanted} ({usual} %) \
is the usual size.',
    'zh-cn':
      'block cache 占 Pod 可用 {limit} 的 {share}%，高负载时剩余内存可能不够。通常为 {wanted}（{usual}%）。',
  },
};
