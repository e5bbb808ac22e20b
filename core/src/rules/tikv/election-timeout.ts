import { tr } from '../../base/messages/message';
import type { MapNode } from '../../base/text/tree/node';
import { asMap, asScalar } from '../../base/text/tree/walk';
import { parseGoDuration } from '../../base/units/duration';
import type { Instance } from '../../input/cluster/cluster';
import { sharedConfig } from '../../input/config/component-maps';
import { type Found, findPath } from '../../input/formats/keys';
import { related } from '../messages';
import type { Rule } from '../rule';
import { findSetting } from '../settings';

/**
 * The documentation raises it to 50–60 ticks of a second for a distant store; more than a minute is no
 * election.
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
    const seen = new Set<Found['pair']>();
    const shared = sharedConfig(cluster, 'tikv');
    for (const store of context.tikv) {
      const ticks = setting(store, shared, fewestTicks);
      const scalar = asScalar(ticks?.value);
      if (ticks === undefined || scalar === undefined || seen.has(ticks.pair)) continue;
      seen.add(ticks.pair);
      if (!/^[0-9_]+$/.test(scalar.text)) continue;
      const base = asScalar(setting(store, shared, 'raftstore.raft-base-tick-interval')?.value);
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
        related: base === undefined ? [] : [related(base, tr('The length of a tick.'))],
      };
    }
  },
};

const fewestTicks = 'raftstore.raft-min-election-timeout-ticks';

function setting(store: Instance, shared: MapNode | undefined, path: string): Found | undefined {
  return findPath(asMap(store.config), path) ?? findPath(shared, path);
}
