import { message, type Template } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { isTiKV } from '../../input/cluster/cluster';
import { machineMemories } from '../../model/sizing/memory/process-memory';
import { relatedAll } from '../messages';
import type { Rule } from '../rule';
import { cachesWithin } from './example';

const topology = (cache: string) => `# regionwise: version=v8.5.0\n${cachesWithin('32G', cache)}`;

const withOthers: Template = {
  en: '{host}, with those of other clusters,',
  'zh-cn': '{host}（连同其他集群的进程）',
};

export const memoryOnMachine: Rule = {
  code: 'resources/memory-on-machine',
  severity: 'information',
  title: {
    en: 'The processes of a machine may take more than its memory',
    'zh-cn': '同机进程可能占用超过整机的内存',
  },
  why: {
    en: 'TiDB cancels queries only at 80 % of the memory that it sees (`tidb_server_memory_limit`), \
TiFlash at 80 % too, and TiKV’s block cache is 45 %. Each assumes that it has the machine for itself. With \
large queries the sum exceeds the memory, and the kernel kills one of them. Lower the block cache, \
`tidb_server_memory_limit` and TiFlash’s limit so that they fit together. TiDB before v6.5 and TiFlash before v6.6 have no limit by default.\n\nTold only where the plan gives \
the memory; limits set by SQL are not seen.',
    'zh-cn':
      'TiDB 只在占用达到所见内存的 80% 时才取消查询（`tidb_server_memory_limit`），TiFlash 同为 80%，TiKV 的 block cache 为 45%：每个\
进程都以为独占整机。大查询时合计会超过整机内存，内核会 OOM kill 其中之一。请调低 block cache、\
`tidb_server_memory_limit` 与 TiFlash 的限制，使其合计不超过整机内存。v6.5 之前的 TiDB 与 v6.6 之前的 TiFlash 默认没有限制。\n\n仅在 plan 给出内存大小时提示；通过 SQL 设置的限制无法得知。',
  },
  sources: [
    'https://docs.pingcap.com/tidb/stable/configure-memory-usage',
    'https://docs.pingcap.com/tidb/stable/hybrid-deployment-topology',
    'https://github.com/pingcap/tidb/issues/11840',
  ],
  example: {
    bad: topology('18GiB'),
    good: topology('8GiB'),
    beside: { 'topology.plan.yaml': 'hardware: { default: { memory: 36 GiB } }\n' },
  },
  check: function* (cluster, { plan }) {
    if (plan === undefined) return;
    const machines = machineMemories(cluster).flatMap(({ machine: host, memoryBytes, processes }) => {
      const memory =
        plan.hosts.get(host)?.memory?.value.mid ??
        memoryBytes ??
        plan.hardware.get('default')?.memory?.value.mid;
      const takers = processes.map(({ instance }) => instance);
      const tenants = cluster.tenants?.get(host);
      const hasOnlyCaches = takers.every(isTiKV) && (tenants === undefined || tenants.stores > 0);
      const isMixed = new Set(takers.map(({ role }) => role)).size > 1 || (tenants?.memoryBytes ?? 0) > 0;
      if (memory === undefined || hasOnlyCaches || !isMixed) return [];
      const sum = processes.reduce((total, { bytes }) => total + bytes, tenants?.memoryBytes ?? 0);
      return sum > memory ? [{ host, memory, sum, takers }] : [];
    });
    const [worst] = [...machines].sort((a, b) => b.sum / b.memory - a.sum / a.memory);
    const first = worst?.takers[0];
    if (worst === undefined || first === undefined) return;
    yield {
      at: first.head,
      template: {
        en: 'The {count} processes on {host} may take {sum} of its {memory} (machines like it: {machines}): lower the block \
cache, `tidb_server_memory_limit` or TiFlash’s limit.',
        'zh-cn':
          '{host} 上的 {count} 个进程最多可占用 {sum}，而整机内存为 {memory}（同样的机器：{machines} 台）：请调低 block cache、\
`tidb_server_memory_limit` 或 TiFlash 的限制。',
      },
      args: {
        count: worst.takers.length,
        host: cluster.tenants?.has(worst.host) ? message(withOthers, { host: worst.host }) : worst.host,
        sum: printBytes(worst.sum, 'binary'),
        memory: printBytes(worst.memory, 'binary'),
        machines: machines.length,
      },
      related: relatedAll(
        worst.takers.slice(1),
        ({ head }) => head,
        { en: '{id}.', 'zh-cn': '{id}。' },
        ({ id }) => ({ id }),
      ),
    };
  },
};
