import { tr } from '../../base/messages/message';
import { printQuantity } from '../../base/units/print';
import { describeCluster } from '../../model/description/describe';
import { linksBetweenCentres } from '../../model/network/centres';
import { related } from '../messages';
import type { Rule } from '../rule';
import { drAutoSyncOf } from './mode';

/** The longest round trip between the two sites that DR auto-sync is made for. Source: TiDB's documentation. */
const maxRoundTripMs = 1.5;
/** The least bandwidth, 10 Gbit/s, from the same source. */
const minBytesPerSecond = 10e9 / 8;

export const slowLink: Rule = {
  code: 'dr-auto-sync/slow-link',
  severity: 'information',
  title: tr('A slow network link between the sites of DR auto-sync'),
  check: function* (cluster, context) {
    const { plan } = context;
    const mode = drAutoSyncOf(cluster, context);
    if (mode === undefined || plan === undefined) return;
    const { roundTrips, bandwidths } = linksBetweenCentres(describeCluster(cluster, plan).network);
    const relatedToMode = [related(mode.at, tr('DR auto-sync is on here.'))];
    for (const { at, value } of roundTrips)
      if (at !== undefined && value.mid > maxRoundTripMs)
        yield {
          at,
          template: messages.roundTrip,
          args: { value: printQuantity(value) },
          related: relatedToMode,
        };
    // No machine sends faster than its own interface, whatever the link carries.
    for (const { at, value } of [...bandwidths, plan.network.bandwidth ?? []].flat())
      if (at !== undefined && value.mid < minBytesPerSecond)
        yield {
          at,
          template: messages.bandwidth,
          args: { value: printQuantity(value) },
          related: relatedToMode,
        };
  },
};

const messages = {
  roundTrip: tr(
    'A round trip of {value} between the two sites: DR auto-sync is made for 1.5 ms or less, and every write waits for it.',
  ),
  bandwidth: tr(
    'A bandwidth of {value}: DR auto-sync needs 10 Gbit/s or more between the sites, to catch up after an outage.',
  ),
} as const;
