/** Finds the simulated Regions whose repair has put more replicas into one zone or rack than they had there. */

import { groupBy } from '../../../base/collections/maps';
import { labelValue } from '../../../engines/placement/store/label';
import { isMachineLevel } from '../../../input/cluster/level-names';
import type { World } from '../../../simulator/pd/world';
import { type RegionRecord, voterStores } from '../../../simulator/simulation/region-history';

export interface CrowdedRecords {
  /** The location label of the widest level on which some Region is crowded. */
  readonly level: string;
  /** The most voters in one domain at the end, for each of those Regions. */
  readonly counts: ReadonlyMap<RegionRecord, number>;
}

/** Returns the crowded Regions among those that a failure has hit, or undefined if there are none. */
export function crowdedRecordsOf(records: readonly RegionRecord[], world: World): CrowdedRecords | undefined {
  const view = world.now;
  const { locationLabels } = view.config.replication;
  const moved = records.filter(({ fate, changes }) => fate !== 'unaffected' && changes.length > 0);
  for (const [index, level] of locationLabels.entries()) {
    if (isMachineLevel(level)) break;
    // Racks in different zones may have the same name. A store without the label is in no known domain.
    const domains = new Map(
      view.stores.map((store) => {
        const path = locationLabels.slice(0, index + 1).map((key) => labelValue(store, key));
        return [store.id, path.at(-1) && path.join('/').toLowerCase()];
      }),
    );
    const domainOf = (id: number) => domains.get(id) || id;
    const mostTogether = (ids: readonly number[]) =>
      Math.max(0, ...[...groupBy(ids, domainOf).values()].map(({ length }) => length));
    const counts = new Map<RegionRecord, number>();
    for (const record of moved) {
      const atEnd = voterStores(record.changes.at(-1)?.region ?? record.start);
      const count = mostTogether(atEnd.filter((id) => world.isUp(id)));
      if (count > mostTogether(voterStores(record.start))) counts.set(record, count);
    }
    if (counts.size > 0) return { level, counts };
  }
  return undefined;
}
