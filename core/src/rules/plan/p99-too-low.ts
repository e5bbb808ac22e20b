import { majority } from '../../base/facts/majority';
import { tr } from '../../base/messages/message';
import { printQuantity } from '../../base/units/print';
import type { Network, Plan, Planned } from '../../input/formats/plan/plan';
import type { Description } from '../../model/description/describe';
import { describeCluster } from '../../model/description/describe';
import { related } from '../messages';
import type { Rule } from '../rule';
import { levelNamed, votersBy } from './voters';

export const p99TooLow: Rule = {
  code: 'plan/p99-too-low',
  severity: 'warning',
  title: tr('A latency that no write can have'),
  check: function* (cluster, { plan }) {
    const p99 = plan?.objectives.p99;
    if (plan === undefined || p99?.at === undefined) return;
    const described = describeCluster(cluster, plan);
    const least = described.requests.writeShare <= 0.01 ? undefined : roundTrip(described, plan);
    if (least === undefined || p99.value.high >= least.time.value.low) return;
    const { time, level } = least;
    yield {
      at: p99.at,
      template: tr(
        'No write takes less than {least}: its majority needs a copy in another {level}, a round trip away. The plan wants {wanted} for 99 % of the queries.',
      ),
      args: { least: printQuantity(time.value), level, wanted: printQuantity(p99.value) },
      related: [related(time.at, tr('The round trip.'))],
    };
  },
};

interface RoundTrip {
  readonly level: keyof Network;
  readonly time: Planned<'duration'>;
}

/** Returns the longest round trip that a majority of voters requires, for any class of data. */
function roundTrip(described: Description, { network }: Plan): RoundTrip | undefined {
  for (const level of ['region', 'zone', 'host'] as const) {
    const time = network[level];
    const label = levelNamed(described.levels, level);
    if (time === undefined || (label === undefined && level !== 'host')) continue;
    const voters = votersBy(described, level === 'host' ? undefined : label);
    if (voters.some(({ all, inOne }) => inOne < majority(all))) return { level, time };
  }
  return undefined;
}
