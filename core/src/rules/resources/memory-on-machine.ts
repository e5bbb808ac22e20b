/** Reports a machine whose processes need more memory than it has, or whose memory limits add up to more. */

import { memoryTitleOf } from '../../answers/size/memory/by-process';
import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { memoryBudgetsOf } from '../../model/budgets/memory/loaded';
import { describeCluster } from '../../model/description/describe';
import { related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';
import { defaultLimitViolations } from './memory/defaults';
import { memoryCure } from './memory/divide-memory';
import { memoryShortages } from './memory/shortages';
import { unseenLimitViolations } from './memory/unseen-limit';
import { shortageScopeText } from './memory/where';

const messages = {
  needed: tr('About {bytes} of memory are needed on {where}, but only {memory} are available. {advice}'),
  allowed: tr(
    'The processes may take {bytes} of memory on {where}, but only {memory} are available. {advice}',
  ),
};

export const memoryOnMachine: Rule = {
  code: 'resources/memory-on-machine',
  severity: 'warning',
  title: tr('The processes of a machine may take more than its memory'),
  check: function* (cluster, context) {
    yield* defaultLimitViolations(cluster, context);
    yield* unseenLimitViolations(cluster, context);
    for (const shortages of memoryShortages(cluster, context.plan, 'processes')) {
      // These shortages have the same cause, and the first is the worst.
      const [{ budget, mainConsumer, settingAt, bytes, availableBytes, status }] = shortages;
      const doesNeedExceedMemory = status === 'failed';
      const { advice, fixes } = memoryCure(cluster, context, shortages);
      const described = describeCluster(cluster, context.plan);
      const loaded = memoryBudgetsOf(described, 0).find(({ scope }) => scope === budget.scope);
      // The hover lists the processes, and this is the sum of its rows.
      const allowedBytes = (loaded && memoryTitleOf(described, loaded)?.bytes) ?? bytes;
      yield {
        // Point at the main consumer's memory setting, or at its instance if no file has that setting.
        at: settingAt ?? mainConsumer.instance.head,
        severity: doesNeedExceedMemory ? 'warning' : 'information',
        judgesLoad: doesNeedExceedMemory,
        template: doesNeedExceedMemory ? messages.needed : messages.allowed,
        args: {
          where: shortageScopeText(shortages),
          advice,
          bytes: printBytes(doesNeedExceedMemory ? bytes : allowedBytes, 'binary'),
          memory: printBytes(availableBytes, 'binary'),
        },
        related: relatedForFirstFew(
          budget.instances.filter((instance) => instance !== mainConsumer.instance),
          ({ head, id }) => related(head, tr('{id}.'), { id }),
        ),
        fixes,
      };
    }
  },
};
