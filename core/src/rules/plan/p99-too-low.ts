/** Reports a p99 latency objective that is shorter than the time that every write waits on the network. */

import { tr } from '../../base/messages/message';
import { printQuantity, printWait } from '../../base/units/print';
import { describeCluster } from '../../model/description/describe';
import { leastWaitOf } from '../../model/network/extreme-waits';
import { related } from '../messages';
import type { Rule } from '../rule';

export const p99TooLow: Rule = {
  code: 'plan/p99-too-low',
  severity: 'warning',
  title: tr('A latency objective that no write can meet'),
  check: function* (cluster, { plan }) {
    const p99 = plan?.objectives.p99;
    if (p99?.at === undefined) return;
    const { requests, network } = describeCluster(cluster, plan);
    // If at most 1 % of the queries are writes, they do not affect the 99th percentile.
    if (requests.writeShare <= 0.01) return;
    const { ms, longest } = leastWaitOf(network, 'write');
    if (p99.value.high >= ms) return;
    yield {
      at: p99.at,
      template: tr(
        'No write takes less than {least}: it waits that long on the network for its timestamp, the Region’s leader and a majority. The objective is {wanted} for 99 % of the queries.',
      ),
      args: { least: printWait(ms), wanted: printQuantity(p99.value) },
      related: [related(longest?.stated?.at, tr('The round trip.'))],
    };
  },
};
