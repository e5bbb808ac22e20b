/** Decides whether a TiKV store has too many Regions, for `check`, `size` and `simulate`. */

import type { Severity } from '../../base/findings/finding';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { printBytes, printNumber } from '../../base/units/print';
import type { Values } from '../../engines/formula/sheet';
import { type Cluster, type Instance, isTiKV } from '../../input/cluster/cluster';
import { mergingOf } from '../../input/config/merge-size';
import type { Description } from '../description/describe';
import { regionSizes } from '../sizing/subject';
import { regionCuresOf, sheetUnder } from '../sizing/tables/other-limits';
import { typicalStoreSettings } from '../sizing/typical-settings';
import { placedFleetOf } from './assumed-domains';
import { coarsenedFleet } from './coarsen';
import { isRebuilt } from './failures';
import { afterFailures, exceedsAnyLimit, usagesAllUp } from './judge';
import { repairWayOf } from './losses/repair-way';
import { loadsOf, usagesBeyond } from './usage';

/** The number of peers that one store carries without tuning. */
export const comfortablePeers = 30_000;

/** The thresholds for the number of peers on one store, the largest first. */
const thresholds: readonly {
  readonly above: number;
  readonly severity: Severity;
  readonly effect: Template;
}[] = [
  {
    above: 100_000,
    severity: 'warning',
    effect: tr('requests take seconds when many Regions wake at once'),
  },
  {
    above: 50_000,
    severity: 'warning',
    effect: tr('Raft keeps its threads busy unless nearly all Regions hibernate'),
  },
  {
    above: comfortablePeers,
    severity: 'information',
    effect: tr('TiKV needs tuning, such as Hibernate Region'),
  },
];

const messages = {
  planned: tr(
    'The fullest store is expected to have about {count} Regions. Above {above}, {effect}. {advice}',
  ),
  fromDump: tr('{store} holds {count} Regions: above {above}, {effect}. {advice}'),
  largerOrMore: tr('Make Regions larger or add stores.'),
  unmerged: tr('PD cannot merge the small ones because of {settings}. Restore the default.'),
  byKeys: tr(
    'Regions split at about {bytes}, long before their size of {size}, because they reach the {keys} keys of `coprocessor.region-split-keys`.',
  ),
  small: tr('Most of them are small, so a larger Region size does not help.'),
  afterRepair: tr(
    'After a loss, PD fills the nearest stores first. One of them may then have about {count} Regions, until you replace what was lost.',
  ),
};

export interface ManyRegions {
  readonly severity: Severity;
  readonly text: Message;
  /** The fullest store, if a dump has counted its Regions. */
  readonly store: Instance | undefined;
}

/**
 * Returns what to say of the store with the most Regions today, or undefined if they are few. Without the counts of a
 * dump, they are estimated on the result of `describe`.
 */
export function manyRegionsOf(
  cluster: Cluster,
  describe: () => Description | undefined,
): ManyRegions | undefined {
  const [fullest] = cluster.instances
    .filter(isTiKV)
    .flatMap((store) => {
      const regions = cluster.running?.storeOf.get(store)?.regions;
      return regions === undefined ? [] : { store, regions };
    })
    .sort((a, b) => b.regions - a.regions);
  const peers = fullest?.regions ?? estimatedPeers(describe());
  const threshold = thresholds.find(({ above }) => peers > above);
  if (threshold === undefined) return undefined;
  const text = message(fullest ? messages.fromDump : messages.planned, {
    count: printNumber(Math.round(peers)),
    above: printNumber(threshold.above),
    effect: message(threshold.effect),
    advice: manyRegionsAdvice(describe(), messages.largerOrMore),
    ...(fullest && { store: fullest.store.id }),
  });
  return { severity: threshold.severity, text, store: fullest?.store };
}

/**
 * Returns what to do about too many Regions. It names the settings that keep PD from merging them, and says `larger`
 * only if larger Regions would be fewer.
 */
export function manyRegionsAdvice(described: Description | undefined, larger: Template): Message {
  if (!described?.demand.subject.workload.knowsData) return message(larger);
  const { merging, largerRegions } = regionCuresOf(described.demand);
  if (!merging) return message(largerRegions ? larger : messages.small);
  const settings = mergingOf(described.source.cluster).stoppers.map(({ key, value }) => `${key}: ${value}`);
  return message(messages.unmerged, { settings: listOf(settings) });
}

/** Returns a sentence if a stated limit of keys at least doubles the number of Regions. */
export function splitByKeysNote({ demand }: Description): Message | undefined {
  const { cluster, regionBytes, copies } = demand.subject;
  if (typicalStoreSettings(cluster).stated('coprocessor.region-split-keys') === undefined) return undefined;
  const { regionKeys } = regionSizes(cluster, regionBytes, copies);
  const countIn = (sheet: Values) => sheet.value('regions_count')?.mid ?? 0;
  const count = countIn(demand.sheet);
  if (count === 0 || 2 * countIn(sheetUnder(demand, () => ({ regionKeys: Infinity }))) > count)
    return undefined;
  return message(messages.byKeys, {
    bytes: printBytes((demand.sheet.value('data')?.mid ?? 0) / count, 'decimal', 'rough'),
    size: printBytes(regionBytes, 'binary'),
    keys: printNumber(regionKeys),
  });
}

/** Returns true if today's stores are too few for the Regions in `month`, whatever else they lack. */
export function lacksStoresForRegions(described: Description, month: number): boolean {
  const works = described.demand.works.filter(({ resource }) => resource === 'regions');
  const outlook = { month, end: 'mid' } as const;
  return exceedsAnyLimit(placedFleetOf(described), { ...described.demand, works }, outlook, () => true);
}

/** Returns a sentence if a repair takes one store beyond its limit today, although the mean of the stores stays within it. */
export function regionsAfterRepairNote(described: Description): Message | undefined {
  if (lacksStoresForRegions(described, 0)) return undefined;
  const { demand } = described;
  const [fleet, way] = [placedFleetOf(described), repairWayOf(demand.subject)];
  const loads = loadsOf(demand.works, coarsenedFleet(fleet).groups, { month: 0, end: 'mid' });
  const uses = afterFailures(fleet)
    .filter((failure) => isRebuilt(fleet, failure, way))
    .flatMap(({ situation }) => usagesBeyond(situation(way, demand), loads))
    .flatMap(({ resource, use }) => (resource === 'regions' ? use : []));
  const count = Math.round(Math.max(0, ...uses) * (demand.sheet.value('peers_most')?.mid ?? 0));
  return count > 0 ? message(messages.afterRepair, { count: printNumber(count) }) : undefined;
}

/** Returns the peers on the busiest store: its used fraction of the limit `peers_most`, times that limit. */
function estimatedPeers(described: Description | undefined): number {
  if (described === undefined) return 0;
  const { demand } = described;
  const usage = usagesAllUp(placedFleetOf(described), demand, { month: 0, end: 'mid' }).find(
    ({ component, resource }) => component === 'tikv' && resource === 'regions',
  );
  return (usage?.use ?? 0) * (demand.sheet.value('peers_most')?.mid ?? 0);
}
