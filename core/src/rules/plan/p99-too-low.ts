/** Reports a p99 latency objective that is shorter than the network round trip that every write needs. */

import { majority } from '../../base/facts/majority';
import { tr } from '../../base/messages/message';
import { printQuantity } from '../../base/units/print';
import { distanceLabelsOf } from '../../input/cluster/distance-labels';
import type { Plan, Planned } from '../../input/formats/plan/plan';
import type { Description } from '../../model/description/describe';
import { describeCluster } from '../../model/description/describe';
import type { DistanceLevel } from '../../model/network/links';
import { related } from '../messages';
import type { Rule } from '../rule';
import { votersBy } from './voters';

export const p99TooLow: Rule = {
  code: 'plan/p99-too-low',
  severity: 'warning',
  title: tr('A latency objective that no write can meet'),
  check: function* (cluster, { plan }) {
    const p99 = plan?.objectives.p99;
    if (plan === undefined || p99?.at === undefined) return;
    const description = describeCluster(cluster, plan);
    // If at most 1 % of the queries are writes, they do not affect the 99th percentile.
    const requiredTrip = description.requests.writeShare <= 0.01 ? undefined : roundTrip(description, plan);
    if (requiredTrip === undefined || p99.value.high >= requiredTrip.time.value.low) return;
    const { time, level } = requiredTrip;
    yield {
      at: p99.at,
      template: tr(
        'No write takes less than {least}: its majority needs a replica in another {level}, a round trip away. The objective is {wanted} for 99 % of the queries.',
      ),
      args: { least: printQuantity(time.value), level, wanted: printQuantity(p99.value) },
      related: [related(time.at, tr('The round trip.'))],
    };
  },
};

/** The plan's round-trip time between two failure domains of a level. */
interface RoundTrip {
  readonly level: DistanceLevel;
  readonly time: Planned<'duration'>;
}

/**
 * Returns the round trip that a write needs to reach a majority. A write must leave its failure domain if no domain
 * holds a majority of the voters of its data class. The coarsest level on which this happens gives the round trip.
 */
function roundTrip(description: Description, { network }: Plan): RoundTrip | undefined {
  for (const level of ['region', 'zone', 'host'] as const) {
    const time = network[level];
    const label = level === 'host' ? undefined : distanceLabelsOf(description.source.cluster)[level];
    if (time === undefined || (label === undefined && level !== 'host')) continue;
    const votersByClass = votersBy(description, label);
    if (votersByClass.some(({ all, maxInOneDomain }) => maxInOneDomain < majority(all)))
      return { level, time };
  }
  return undefined;
}
