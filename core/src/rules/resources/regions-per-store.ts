/** Reports a TiKV store with too many Regions. It uses the counts of a dump, or else an estimate from the plan. */

import type { Severity } from '../../base/findings/finding';
import { type Template, tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { printNumber } from '../../base/units/print';
import type { Rule, Violation } from '../rule';
import { sectionKey } from '../settings';
import { clusterSizingOf, relatedPlannedData, usageToday } from './sized';

/** The thresholds for the number of peers on one store, the largest first. */
const thresholds: readonly {
  readonly above: number;
  readonly severity: Severity;
  readonly effect: Template;
}[] = [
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
    const dumpedCounts = context.tikv.flatMap((instance) => {
      const regions = cluster.running?.storeOf.get(instance)?.regions;
      return regions === undefined ? [] : [{ instance, regions }];
    });
    if (dumpedCounts.length > 0) {
      const fullest = dumpedCounts.reduce((one, other) => (other.regions > one.regions ? other : one));
      const violation = violationOf(fullest.instance.head, fullest.regions, messages.fromDump);
      if (violation !== undefined)
        yield { ...violation, args: { ...violation.args, store: fullest.instance.id } };
      return;
    }
    const sizing = clusterSizingOf(cluster, context);
    // Peers on the busiest store = its used fraction of the limit × the limit of peers per store (`peers_most`).
    const peers =
      sizing &&
      (usageToday(sizing, 'tikv', 'regions')?.use ?? 0) * (sizing.sheet.value('peers_most')?.mid ?? 0);
    if (sizing === undefined || peers === undefined) return;
    const violation = violationOf(sectionKey(cluster, 'tikv'), peers, messages.planned);
    if (violation !== undefined) yield { ...violation, related: [relatedPlannedData(sizing)] };
  },
};

function violationOf(at: Place, peers: number, template: Template): Violation | undefined {
  const threshold = thresholds.find(({ above }) => peers > above);
  if (threshold === undefined) return undefined;
  const args = {
    count: printNumber(Math.round(peers)),
    above: printNumber(threshold.above),
    effect: { template: threshold.effect, args: {} },
  };
  return { at, severity: threshold.severity, template, args };
}

const messages = {
  planned: tr(
    'A store will hold up to about {count} Regions: above {above}, {effect}. Make Regions larger or add stores.',
  ),
  fromDump: tr('{store} holds {count} Regions: above {above}, {effect}. Make Regions larger or add stores.'),
};
