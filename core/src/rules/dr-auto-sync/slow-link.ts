import { type Template, tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { printQuantity } from '../../base/units/print';
import type { Network } from '../../input/formats/plan/plan';
import { related } from '../messages';
import type { Rule } from '../rule';
import { drAutoSyncOf } from './mode';

/** What TiDB's documentation asks of the line between the two sites. */
const roundTripMaxMs = 1.5;
const bandwidthMinBytes = 10e9 / 8;

export const slowLink: Rule = {
  code: 'dr-auto-sync/slow-link',
  severity: 'information',
  title: tr('A slow line between the sites of DR auto-sync'),
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    if (mode === undefined || context.plan === undefined) return;
    for (const { at, template, value } of shortcomings(context.plan.network)) {
      yield {
        at,
        template,
        args: { value },
        related: [related(mode.at, tr('DR auto-sync is on here.'))],
      };
    }
  },
};

interface Shortcoming {
  readonly at: Place;
  readonly template: Template;
  readonly value: string;
}

function shortcomings({ zone, bandwidth }: Network): Shortcoming[] {
  const found: Shortcoming[] = [];
  if (zone?.at !== undefined && zone.value.mid > roundTripMaxMs)
    found.push({ at: zone.at, template: messages.roundTrip, value: printQuantity(zone.value) });
  if (bandwidth?.at !== undefined && bandwidth.value.mid < bandwidthMinBytes)
    found.push({ at: bandwidth.at, template: messages.bandwidth, value: printQuantity(bandwidth.value) });
  return found;
}

const messages = {
  roundTrip: tr(
    'A round trip of {value} between the zones: DR auto-sync is made for 1.5 ms or less, and every write waits for it.',
  ),
  bandwidth: tr(
    'A bandwidth of {value}: DR auto-sync needs 10 Gbit/s or more between the sites, to catch up after a break.',
  ),
} as const;
