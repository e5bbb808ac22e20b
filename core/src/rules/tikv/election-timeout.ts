import { tr } from '../../base/messages/message';
import { asScalar } from '../../base/text/tree/walk';
import { parseGoDuration } from '../../base/units/duration';
import { related } from '../messages';
import type { Rule } from '../rule';
import { findSetting, scalarSetting, settingOf } from '../settings';

/** A longer election timeout is reported. TiDB's documentation recommends 50 to 60 seconds for a distant store. */
const maxAcceptedSeconds = 60;

export const electionTimeout: Rule = {
  code: 'tikv/election-timeout',
  severity: 'warning',
  onFragments: true,
  title: tr('A store that waits minutes before it campaigns'),
  varyingArgs: ['store'],
  check: function* (cluster, context) {
    if (findSetting(cluster, context, 'tikv', minElectionTicksKey).length === 0) return;
    // Several stores may inherit the setting from the same key-value pair in the file. Check each pair only once.
    const checkedPairs = new Set<unknown>();
    for (const store of context.tikv) {
      const ticks = settingOf(cluster, store, minElectionTicksKey);
      const scalar = asScalar(ticks?.value);
      if (scalar === undefined || checkedPairs.has(ticks?.pair)) continue;
      checkedPairs.add(ticks?.pair);
      if (!/^[0-9_]+$/.test(scalar.text)) continue;
      const tickInterval = scalarSetting(cluster, store, 'raftstore.raft-base-tick-interval');
      const tickMs = tickInterval === undefined ? 1000 : parseGoDuration(tickInterval.text);
      if (tickMs === undefined) continue;
      const seconds = Math.round((Number(scalar.text.replaceAll('_', '')) * tickMs) / 1000);
      if (seconds <= maxAcceptedSeconds) continue;
      yield {
        at: scalar,
        template: tr(
          '{store} waits at least {seconds} s before it campaigns: where it has the only replica that can lead, the Region is unavailable that long. Use 50 and 60 ticks for a distant store.',
        ),
        args: { store: store.id, seconds },
        related: [related(tickInterval, tr('The length of a tick.'))],
      };
    }
  },
};

/** The key for the shortest election timeout, in Raft ticks. A tick is one second by default. */
const minElectionTicksKey = 'raftstore.raft-min-election-timeout-ticks';
