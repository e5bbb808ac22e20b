import { atLeast } from '../../base/facts/versions';
import { judgedBy } from '../../input/config/maps';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';
import { cachesWithin } from './example';
import { cachesInLimits } from './memory/caches-in-limits';

export const cacheBeyondLimit: Rule = {
  code: 'resources/cache-beyond-limit',
  severity: 'error',
  title: { en: 'A block cache beyond the process’s memory limit', 'zh-cn': 'block cache 超出进程的内存限制' },
  why: {
    en: 'TiUP writes `memory_limit` into the systemd unit. TiKV takes the smaller of that and the machine’s memory for all there is, and since v7.3 does \
not start with a larger block cache. Above 60 % of the limit it is a warning: memtables, Raft entries and requests need the rest, and systemd \
lets the process be killed when it takes more. Where nothing is set, TiKV takes 45 %, or 30 % with `partitioned-raft-kv`.',
    'zh-cn':
      'TiUP 会将 `memory_limit` 写入 systemd 服务。TiKV 以该值与整机内存中较小的一个作为可用内存，自 v7.3 起 block cache 更大时无法启动。超过限制的 60% 时为警告：memtable、\
Raft 日志和请求需要其余内存，超出限制的进程会被终止。未设置时 TiKV 使用 45%（`partitioned-raft-kv` 为 30%）。',
  },
  sources: [
    'tikv/tikv: src/config/mod.rs, memory-usage-limit; components/tikv_util/src/sys/mod.rs, memory_limit',
    'pingcap/tiup: embed/templates/systemd/system.service.tpl',
  ],
  liveCheck: 'systemctl show tikv-20160 -p MemoryMax -p MemoryLimit',
  example: { bad: cachesWithin('16G', '24GB'), good: cachesWithin('16G', '7GB') },
  onFragments: true,
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    const refuses = atLeast(judgedBy(cluster, 'tikv').version, 'v7.3.0');
    for (const { share, violation } of cachesInLimits(cluster, context)) {
      const template = share < 1 ? messages.much : share > 1 && refuses ? messages.all : messages.killed;
      yield { ...violation, template };
    }
  },
};

const messages = {
  all: {
    en: 'The block cache of {cache} does not fit into memory_limit ({limit}): TiKV does not start. {wanted} ({usual} %) is the usual size.',
    'zh-cn': 'block cache {cache} 超出 memory_limit（{limit}）：TiKV 无法启动。通常为 {wanted}（{usual}%）。',
  },
  killed: {
    en: 'The block cache of {cache} does not fit into memory_limit ({limit}): TiKV is killed once it has filled up. {wanted} ({usual} %) is the usual size.',
    'zh-cn':
      'block cache {cache} 无法容纳于 memory_limit（{limit}）：填满后 TiKV 会被终止。通常为 {wanted}（{usual}%）。',
  },
  much: {
    en: 'The block cache takes {share} % of memory_limit ({limit}), and TiKV needs the rest and more under load. {wanted} ({usual} %) is the usual size.',
    'zh-cn':
      'block cache 占 memory_limit（{limit}）的 {share}%，高负载时剩余内存可能不够。通常为 {wanted}（{usual}%）。',
  },
};
