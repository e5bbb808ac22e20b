import { tr } from '../../base/messages/message';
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
  needed: tr(
    'About {bytes} of memory are needed on {where}, but only {memory} are available. Add memory, lower the caches, or move a process.',
  ),
  allowed: tr(
    'The memory limits allow {bytes} on {where}, but only {memory} are available. Lower the block cache, `tidb_server_memory_limit` or TiFlash’s limit.',
  ),
};

export const memoryOnMachine: Rule = {
  code: 'resources/memory-on-machine',
  severity: 'warning',
  title: tr('The processes of a machine may take more than its memory'),
  why: tr(
    'TiDB cancels queries only at 80 % of the memory that it sees (`tidb_server_memory_limit`), TiFlash at 80 % too, and TiKV expects to take its block cache ÷ 0.6, by default 75 %. Each assumes that it has the machine for itself. With large queries the sum exceeds the memory, and the kernel kills one of them. Lower the block cache, `tidb_server_memory_limit` and TiFlash’s limit so that they fit together. TiDB before v6.5 and TiFlash before v6.6 have no limit by default.\n\nIt is a warning where the memory budget of a machine or Pod needs more than there is. It is information where only the limits add up to more, since limits set by SQL are not seen. The fix gives the processes equal parts, and leaves those alone that ask for less. It limits TiDB by `resource_control.memory_limit`, and is offered only if the budget then holds.',
  ),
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
          tr('{id}.'),
          ({ id }) => ({ id }),
        ),
        fixes: shareOut(cluster, context, shortages),
      };
    }
  },
};
