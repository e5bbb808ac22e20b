import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { related, relatedAll } from '../messages';
import type { Rule } from '../rule';
import { divideMemoryFix } from './memory/divide-memory';
import { memoryShortages } from './memory/shortages';
import { whereOf } from './memory/where';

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
  check: function* (cluster, context) {
    for (const shortages of memoryShortages(cluster, context.plan, 'processes')) {
      const [{ budget, taker, typed, bytes, ofBytes, status }] = shortages;
      const isNeeded = status === 'failed';
      yield {
        at: typed ?? taker.instance.head,
        severity: isNeeded ? 'warning' : 'information',
        template: isNeeded ? messages.needed : messages.allowed,
        args: {
          where: whereOf(shortages),
          bytes: printBytes(bytes, 'binary'),
          memory: printBytes(ofBytes, 'binary'),
        },
        related: relatedAll(
          budget.instances.filter((instance) => instance !== taker.instance),
          ({ head, id }) => related(head, tr('{id}.'), { id }),
        ),
        fixes: divideMemoryFix(cluster, context, shortages),
      };
    }
  },
};
