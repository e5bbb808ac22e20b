import { tr } from '../../base/messages/message';
import { printQuantity } from '../../base/units/print';
import { related } from '../messages';
import type { Rule } from '../rule';
import { drAutoSyncOf } from './mode';

/** The limits for the link between the two sites. Source: TiDB's documentation. */
const roundTripMaxMs = 1.5;
const bandwidthMinBytes = 10e9 / 8;

export const slowLink: Rule = {
  code: 'dr-auto-sync/slow-link',
  severity: 'information',
  title: tr('A slow line between the sites of DR auto-sync'),
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    if (mode === undefined || context.plan === undefined) return;
    const { zone, bandwidth } = context.plan.network;
    const here = [related(mode.at, tr('DR auto-sync is on here.'))];
    if (zone?.at !== undefined && zone.value.mid > roundTripMaxMs) {
      const args = { value: printQuantity(zone.value) };
      yield { at: zone.at, template: messages.roundTrip, args, related: here };
    }
    if (bandwidth?.at !== undefined && bandwidth.value.mid < bandwidthMinBytes) {
      const args = { value: printQuantity(bandwidth.value) };
      yield { at: bandwidth.at, template: messages.bandwidth, args, related: here };
    }
  },
};

const messages = {
  roundTrip: tr(
    'A round trip of {value} between the zones: DR auto-sync is made for 1.5 ms or less, and every write waits for it.',
  ),
  bandwidth: tr(
    'A bandwidth of {value}: DR auto-sync needs 10 Gbit/s or more between the sites, to catch up after a break.',
  ),
} as const;
