import { tr } from '../../base/messages/message';
import { printQuantity } from '../../base/units/print';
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
    const mode = drAutoSyncOf(cluster, context);
    if (mode === undefined || context.plan === undefined) return;
    const { zone: zoneRoundTrip, bandwidth } = context.plan.network;
    const relatedToMode = [related(mode.at, tr('DR auto-sync is on here.'))];
    if (zoneRoundTrip?.at !== undefined && zoneRoundTrip.value.mid > maxRoundTripMs) {
      const args = { value: printQuantity(zoneRoundTrip.value) };
      yield { at: zoneRoundTrip.at, template: messages.roundTrip, args, related: relatedToMode };
    }
    if (bandwidth?.at !== undefined && bandwidth.value.mid < minBytesPerSecond) {
      const args = { value: printQuantity(bandwidth.value) };
      yield { at: bandwidth.at, template: messages.bandwidth, args, related: relatedToMode };
    }
  },
};

const messages = {
  roundTrip: tr(
    'A round trip of {value} between the zones: DR auto-sync is made for 1.5 ms or less, and every write waits for it.',
  ),
  bandwidth: tr(
    'A bandwidth of {value}: DR auto-sync needs 10 Gbit/s or more between the sites, to catch up after an outage.',
  ),
} as const;
