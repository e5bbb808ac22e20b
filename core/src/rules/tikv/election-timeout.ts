import { tr } from '../../base/messages/message';
import { asScalar } from '../../base/text/tree/walk';
import { parseGoDuration } from '../../base/units/duration';
import { related } from '../messages';
import type { Rule } from '../rule';
import { findSetting, scalarSetting, settingOf } from '../settings';

/**
 * The timeout in seconds above which the rule reports. The documentation uses 50–60 one-second ticks for a distant
 * store.
 */
const minReportedSeconds = 60;

export const electionTimeout: Rule = {
  code: 'tikv/election-timeout',
  severity: 'warning',
  onFragments: true,
  title: tr('A store that waits minutes before it campaigns'),
  perPlace: ['store'],
  check: function* (cluster, context) {
    if (findSetting(cluster, context, 'tikv', fewestTicks).length === 0) return;
    const seen = new Set<unknown>();
    for (const store of context.tikv) {
      const ticks = settingOf(cluster, store, fewestTicks);
      const scalar = asScalar(ticks?.value);
      if (scalar === undefined || seen.has(ticks?.pair)) continue;
      seen.add(ticks?.pair);
      if (!/^[0-9_]+$/.test(scalar.text)) continue;
      const base = scalarSetting(cluster, store, 'raftstore.raft-base-tick-interval');
      const tickMs = base === undefined ? 1000 : parseGoDuration(base.text);
      if (tickMs === undefined) continue;
      const seconds = Math.round((Number(scalar.text.replaceAll('_', '')) * tickMs) / 1000);
      if (seconds <= minReportedSeconds) continue;
      yield {
        at: scalar,
        template: tr(
          '{store} waits at least {seconds} s before it campaigns: where it has the only copy that can lead, the Region is unavailable that long. Use 50 and 60 ticks for a distant store.',
        ),
        args: { store: store.id, seconds },
        related: [related(base, tr('The length of a tick.'))],
      };
    }
  },
};

const fewestTicks = 'raftstore.raft-min-election-timeout-ticks';
