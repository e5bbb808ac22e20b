import type { Severity } from '../../base/findings/finding';
import { type Template, tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { printNumber } from '../../base/units/print';
import type { Rule, Violation } from '../rule';
import { sectionKey } from '../settings';
import { planned, storesIn } from './example';
import { dataRelated, sizedOf, usageToday } from './sized';

/** Peers on one store, from the largest. */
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
  why: tr(
    'Each Region of a store has its ticks, messages and heartbeats. About 30,000 are carried without tuning, 50,000 while most hibernate; above 100,000 users saw seconds of latency. Larger Regions (256 MiB is the default since v8.4) or more stores lower the number.\n\nIt is information from 30,000 on. The number comes from PD if there is a dump of the stores, otherwise from the plan.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/massive-regions-best-practices',
    'https://github.com/pingcap/tidb-map/blob/master/maps/diagnose-case-study/case612.md',
  ],
  liveCheck: 'pd-ctl store',
  example: {
    bad: storesIn(2, '  tikv:\n    coprocessor.region-split-size: 32MiB\n'),
    good: storesIn(2),
    beside: planned('4 TB', '4 TB'),
  },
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
    if (violation !== undefined) yield { ...violation, related: dataRelated(sized) };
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
