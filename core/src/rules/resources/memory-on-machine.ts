import { printBytes } from '../../base/units/print';
import { relatedAll } from '../messages';
import type { Rule } from '../rule';
import { cachesWithin } from './example';
import { shareOut } from './memory/share-out';
import { memoryShortages } from './memory/shortages';
import { whereOf } from './memory/where';

const topology = (limit: string, cache: string) =>
  `# regionwise: version=v8.5.0\n${cachesWithin(limit, cache)}`;

const messages = {
  needed: {
    en: 'About {bytes} of memory are needed on {where}, but only {memory} are available. Add memory, lower the caches, or move a process.',
    'zh-cn': '{where}：约需 {bytes} 内存，但只有 {memory} 可用。请增加内存、调低缓存或迁走部分进程。',
  },
  allowed: {
    en: 'The memory limits allow {bytes} on {where}, but only {memory} are available. Lower the block cache, `tidb_server_memory_limit` or TiFlash’s limit.',
    'zh-cn':
      '{where}：内存限制合计 {bytes}，但只有 {memory} 可用。请调低 block cache、`tidb_server_memory_limit` 或 TiFlash 的限制。',
  },
};

export const memoryOnMachine: Rule = {
  code: 'resources/memory-on-machine',
  severity: 'warning',
  title: {
    en: 'The processes of a machine may take more than its memory',
    'zh-cn': '同机进程可能占用超过整机的内存',
  },
  why: {
    en: 'TiDB cancels queries only at 80 % of the memory that it sees (`tidb_server_memory_limit`), \
TiFlash at 80 % too, and TiKV expects to take its block cache ÷ 0.6, by default 75 %. Each assumes that it has the machine for itself. With \
large queries the sum exceeds the memory, and the kernel kills one of them. Lower the block cache, \
`tidb_server_memory_limit` and TiFlash’s limit so that they fit together. TiDB before v6.5 and TiFlash before v6.6 have no limit by default.\n\nIt is a warning where the memory budget of a machine or Pod needs more than there is. \
It is information where only the limits add up to more, since limits set by SQL are not seen. The fix gives the processes equal parts, and leaves those alone that ask for less. \
It limits TiDB by `resource_control.memory_limit`, and is offered only if the budget then holds.',
    'zh-cn':
      'TiDB 只在占用达到所见内存的 80% 时才取消查询（`tidb_server_memory_limit`），TiFlash 同为 80%，TiKV 为 block cache ÷ 0.6（默认 75%）：每个\
进程都以为独占整机。大查询时合计会超过整机内存，内核会 OOM kill 其中之一。请调低 block cache、\
`tidb_server_memory_limit` 与 TiFlash 的限制，使其合计不超过整机内存。v6.5 之前的 TiDB 与 v6.6 之前的 TiFlash 默认没有限制。\n\n机器或 Pod 的内存预算超过可用内存时为警告；仅各项限制之和超出时为信息级别，因为通过 SQL 设置的限制无法得知。\
快速修复在各进程间平分内存，原本要求更少的进程保持不变；TiDB 通过 `resource_control.memory_limit` 限制。仅当修复后内存预算满足时才提供。',
  },
  sources: [
    'https://docs.pingcap.com/tidb/stable/configure-memory-usage',
    'https://docs.pingcap.com/tidb/stable/hybrid-deployment-topology',
    'https://github.com/pingcap/tidb/issues/11840',
  ],
  example: {
    bad: topology('16G', '9GiB'),
    good: topology('8G', '3GiB'),
    beside: { 'topology.plan.yaml': 'hardware: { default: { memory: 16 GiB } }\n' },
  },
  check: function* (cluster, context) {
    for (const shortages of memoryShortages(cluster, context.plan, 'processes')) {
      const [{ budget, taker, typed, bytes, ofBytes, isNeeded }] = shortages;
      yield {
        at: typed ?? taker.instance.head,
        ...(isNeeded ? {} : { severity: 'information' as const }),
        template: isNeeded ? messages.needed : messages.allowed,
        args: {
          where: whereOf(shortages),
          bytes: printBytes(bytes, 'binary'),
          memory: printBytes(ofBytes, 'binary'),
        },
        related: relatedAll(
          budget.instances.filter((instance) => instance !== taker.instance),
          ({ head }) => head,
          { en: '{id}.', 'zh-cn': '{id}。' },
          ({ id }) => ({ id }),
        ),
        fixes: shareOut(cluster, context, shortages),
      };
    }
  },
};
