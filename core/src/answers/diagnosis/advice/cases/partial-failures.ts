import { message, type Template, tr } from '../../../../base/messages/message';
import type { Command } from '../../../actions/action';
import { pdCommand } from '../../../actions/pd-ctl';
import { evictLeaders } from '../../../actions/pd-scheduling';
import type { Case } from '../advice';

const messages = {
  cut: tr('Repair the network. Until then, use only TiDB servers that reach all stores and the PD leader.'),
  noStop: tr('Do not stop stores on both sides, or Regions lose their quorum.'),
  hang: tr(
    'Kill the hanging process of {stores}, or power off its machine. That wakes the Regions that still hibernate.',
  ),
  noEvict: tr('Evicting leaders does not work on a hanging store.'),
  slow: tr('Evict the leaders from {stores}, then replace the slow disks one at a time.'),
  oneByOne: tr('Do not stop two of them at once.'),
};

/** Failures that leave the processes running, so that PD does nothing about them. */
export const partialFailures: Case = ({ trouble, names }) =>
  trouble.obstacles.flatMap(({ reason, stores }) => {
    const step = (title: Template, commands: readonly Command[], unless: Template) => [
      {
        title: message(title, { stores: names(stores) }),
        commands,
        unless: message(unless),
      },
    ];
    if (reason === 'line-cut') return step(messages.cut, [pdCommand('member leader show')], messages.noStop);
    if (reason === 'hanging') return step(messages.hang, [], messages.noEvict);
    return reason === 'slow-leaders'
      ? step(
          messages.slow,
          stores.map((address) => evictLeaders({ address })),
          messages.oneByOne,
        )
      : [];
  });
