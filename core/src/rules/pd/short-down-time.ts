import { tr } from '../../base/messages/message';
import { printDuration } from '../../base/units/print';
import type { Rule } from '../rule';

/**
 * The shortest `max-store-down-time` that this rule accepts. A restart, a kernel update or a broken network switch
 * can keep a store away for this long.
 */
const minDownTimeMs = 10 * 60_000;

export const shortDownTime: Rule = {
  code: 'pd/short-down-time',
  severity: 'warning',
  onFragments: true,
  title: tr('A store counts as lost after a few minutes'),
  check: function* ({ replication }) {
    const { maxStoreDownTimeMs: time } = replication;
    if (time.at === undefined || time.value >= minDownTimeMs) return;
    yield {
      at: time.at,
      template: tr(
        'After {time} without heartbeats, PD rebuilds all replicas of a store elsewhere: a reboot is enough to trigger that. Use 10 minutes or more.',
      ),
      args: { time: printDuration(time.value, 'exact') },
    };
  },
};
