import type { Severity } from '../../base/findings/finding';
import { type Template, tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { printNumber } from '../../base/units/print';
import type { Rule, Violation } from '../rule';
import { sectionKey } from '../settings';
import { dataRelated, sizedOf, usageToday } from './sized';

/** The thresholds for the number of peers on one store, the largest first. */
const bands: readonly { readonly above: number; readonly severity: Severity; readonly effect: Template }[] = [
  {
    above: 100_000,
    severity: 'warning',
    effect: tr('requests take seconds when many of them wake at once'),
  },
  {
    above: 50_000,
    severity: 'warning',
    effect: tr('Raft keeps its threads busy unless nearly all Regions hibernate'),
  },
  {
    above: 30_000,
    severity: 'information',
    effect: tr('it is time for hibernating or larger Regions, or more stores'),
  },
];

export const regionsPerStore: Rule = {
  code: 'resources/regions-per-store',
  severity: 'warning',
  title: tr('Many Regions on one TiKV'),
  check: function* (cluster, context) {
    const counted = context.tikv.flatMap((instance) => {
      const regions = cluster.running?.storeOf.get(instance)?.regions;
      return regions === undefined ? [] : [{ instance, regions }];
    });
    if (counted.length > 0) {
      const most = counted.reduce((one, other) => (other.regions > one.regions ? other : one));
      const violation = violationOf(most.instance.head, most.regions, messages.counted);
      if (violation !== undefined)
        yield { ...violation, args: { ...violation.args, store: most.instance.id } };
      return;
    }
    const sized = sizedOf(cluster, context);
    const peers =
      sized && (usageToday(sized, 'tikv', 'regions')?.use ?? 0) * (sized.sheet.value('peers_most')?.mid ?? 0);
    if (sized === undefined || peers === undefined) return;
    const violation = violationOf(sectionKey(cluster, 'tikv'), peers, messages.planned);
    if (violation !== undefined) yield { ...violation, related: [dataRelated(sized)] };
  },
};

function violationOf(at: Place, peers: number, template: Template): Violation | undefined {
  const band = bands.find(({ above }) => peers > above);
  if (band === undefined) return undefined;
  const args = {
    count: printNumber(Math.round(peers)),
    above: printNumber(band.above),
    effect: { template: band.effect, args: {} },
  };
  return { at, severity: band.severity, template, args };
}

const messages = {
  planned: tr(
    'A store will hold up to about {count} Regions: above {above}, {effect}. Make Regions larger or add stores.',
  ),
  counted: tr('{store} holds {count} Regions: above {above}, {effect}. Make Regions larger or add stores.'),
};
