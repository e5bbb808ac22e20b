import { tr } from '../../base/messages/message';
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
  title: tr('A block cache as large as the Pod'),
  why: tr(
    'The block cache fills up, and TiKV also needs memory for memtables, Raft entries and requests. If the cache alone reaches the limit of the Pod, the kernel kills the process again and again. Above 60 % of the limit it is a warning. By default TiKV uses 45 % of the Pod’s limit, or 30 % with `partitioned-raft-kv`.',
  ),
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
  all: tr(
    'The block cache of {cache} does not fit into the {limit} that the Pod may use: TiKV is killed once it has filled up. {wanted} ({usual} %) is the usual size.',
  ),
  much: tr(
    'The block cache takes {share} % of the {limit} that the Pod may use, and TiKV needs the rest and more under load. {wanted} ({usual} %) is the usual size.',
  ),
};
