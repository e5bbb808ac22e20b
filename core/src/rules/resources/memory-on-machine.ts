/** Reports a machine whose processes need more memory than it has, or whose memory limits add up to more. */

import { tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { printBytes } from '../../base/units/print';
import { related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';
import { defaultLimitViolations } from './memory/defaults';
import { dividedSettings, divideMemoryFix } from './memory/divide-memory';
import { memoryShortages } from './memory/shortages';
import { shortageScopeText } from './memory/where';

const messages = {
  needed: tr(
    'About {bytes} of memory are needed on {where}, but only {memory} are available. Add memory, lower the caches, or move a process.',
  ),
  allowed: tr(
    'The memory limits allow {bytes} on {where}, but only {memory} are available. Lower the block cache, `tidb_server_memory_limit` or TiFlash’s limit.',
  ),
  divided: tr('The memory limits allow {bytes} on {where}, but only {memory} are available. Try {settings}.'),
};

export const memoryOnMachine: Rule = {
  code: 'resources/memory-on-machine',
  severity: 'warning',
  title: tr('The processes of a machine may take more than its memory'),
  check: function* (cluster, context) {
    yield* defaultLimitViolations(cluster, context);
    for (const shortages of memoryShortages(cluster, context.plan, 'processes')) {
      // These shortages have the same cause, and the first is the worst.
      const [{ budget, mainConsumer, settingAt, bytes, availableBytes, status }] = shortages;
      const doesNeedExceedMemory = status === 'failed';
      const settings = doesNeedExceedMemory ? [] : dividedSettings(cluster, budget);
      const ifAllowed = settings.length > 0 ? messages.divided : messages.allowed;
      yield {
        // Point at the main consumer's memory setting, or at its instance if no file has that setting.
        at: settingAt ?? mainConsumer.instance.head,
        severity: doesNeedExceedMemory ? 'warning' : 'information',
        judgesLoad: doesNeedExceedMemory,
        template: doesNeedExceedMemory ? messages.needed : ifAllowed,
        args: {
          where: shortageScopeText(shortages),
          settings: listOf(settings),
          bytes: printBytes(bytes, 'binary'),
          memory: printBytes(availableBytes, 'binary'),
        },
        related: relatedForFirstFew(
          budget.instances.filter((instance) => instance !== mainConsumer.instance),
          ({ head, id }) => related(head, tr('{id}.'), { id }),
        ),
        fixes: divideMemoryFix(cluster, context, shortages),
      };
    }
  },
};
