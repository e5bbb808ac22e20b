/** Chooses one simulated Region for each fate, and adds up that fate's share. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import type { Unrendered } from '../../../base/messages/rendered';
import { peerOnStore, type Region } from '../../../engines/placement/model/region';
import { levelName } from '../../../model/results/names';
import type { SimulateResult } from '../../../model/results/results';
import { type ExampleRegion, fates, type RegionPlacement } from '../../../model/results/simulation/course';
import { rareRegion } from '../../../simulator/pd/layout/rare-region';
import {
  losesQuorum,
  type RegionHistory,
  type RegionRecord,
  voterStores,
} from '../../../simulator/simulation/region-history';
import type { SimulationRun } from '../../../simulator/simulation/simulation';
import type { Stage } from '../../../simulator/simulation/stage';
import { expectedOutage } from '../../judge/outage';
import { crowdedRecordsOf } from './crowded';
import { storyOf } from './story';

/** Shares below this are errors of floating-point sums. */
const roundingError = 1e-12;

/** Returns the examples, the worst fate first. Their shares add up to 1. The crowded Regions are among them. */
export function examplesOf(
  run: SimulationRun,
  history: RegionHistory,
): Pick<Unrendered<SimulateResult>, 'examples' | 'crowdedExample'> {
  const crowded = crowdedRecordsOf(history.records, run.stage.world);
  const isCrowded = (record: RegionRecord) => crowded?.counts.has(record) === true;
  const byFate = groupBy(history.records, ({ fate }) => fate);
  const usedStores = new Set<number>();
  const sampled = fates.flatMap((fate) => {
    const records = byFate.get(fate) ?? [];
    const record = typicalOf(records, run.stage, usedStores, isCrowded);
    for (const id of record ? voterStores(record.start) : []) usedStores.add(id);
    return record ? { ...record, share: totalShare(records) } : [];
  });
  const offline = withExactLoss(
    sampled.filter(({ fate }) => losesQuorum(fate)),
    run.stage,
    history,
  );
  const online = sampled.filter(({ fate, share }) => !losesQuorum(fate) && share > 0);
  const offlineShare = online.length === 0 ? 1 : Math.min(1, totalShare(offline));
  const exampleOf = (record: RegionRecord): Unrendered<ExampleRegion> => {
    const { states, log } = storyOf(record, run, history);
    const [before, after] = [placementOf(states[0]), placementOf(states.at(-1))];
    return { fate: record.fate, share: record.share, before, after, states, log };
  };
  const examples = [...scaledTo(offline, offlineShare), ...scaledTo(online, 1 - offlineShare)]
    .filter(({ share }) => share > roundingError)
    .map(exampleOf);
  const record = crowded && typicalOf([...crowded.counts.keys()], run.stage, usedStores, () => false);
  const share = sum(
    examples.map(({ fate, share: ofFate }) => {
      const records = byFate.get(fate) ?? [];
      return (ofFate * totalShare(records.filter(isCrowded))) / (totalShare(records) || 1);
    }),
  );
  if (!crowded || !record || share <= roundingError) return { examples };
  const [level, replicas] = [levelName(crowded.level), crowded.counts.get(record) ?? 0];
  return { examples, crowdedExample: { ...exampleOf({ ...record, share }), level, replicas } };
}

function placementOf(state: RegionPlacement | undefined): RegionPlacement {
  return { leader: state?.leader ?? null, stores: state?.stores ?? [] };
}

function totalShare(records: readonly RegionRecord[]): number {
  return sum(records.map(({ share }) => share));
}

function scaledTo(records: readonly RegionRecord[], total: number): RegionRecord[] {
  return records.map((record) => ({ ...record, share: (record.share * total) / totalShare(records) }));
}

/** Returns the Region with the shortest story among those that end as most do, for example repaired. */
function typicalOf(
  records: readonly RegionRecord[],
  { world }: Stage,
  usedStores: ReadonlySet<number>,
  hasOwnExample: (record: RegionRecord) => boolean,
): RegionRecord | undefined {
  const fromStart = records.filter(({ isLate }) => !isLate);
  const byEnd = groupBy(fromStart.length > 0 ? fromStart : records, ({ start, changes }) => {
    const voters = voterStores(changes.at(-1)?.region ?? start);
    return `${voters.filter((id) => world.isUp(id)).length} of ${voters.length}`;
  });
  const [alike = []] = [...byEnd.values()].sort((a, b) => totalShare(b) - totalShare(a));
  const usual = alike.every(hasOwnExample) ? alike : alike.filter((record) => !hasOwnExample(record));
  // Rows on the same stores would look like one Region.
  const overlap = ({ start }: RegionRecord) =>
    start.peers.filter(({ storeId }) => usedStores.has(storeId)).length;
  const fewest = usual.reduce(
    (least, { changes }) => Math.min(least, changes.length),
    Number.POSITIVE_INFINITY,
  );
  const byOverlap = groupBy(
    usual.filter(({ changes }) => changes.length === fewest),
    overlap,
  );
  return byOverlap.get(Math.min(...byOverlap.keys()))?.[0];
}

/**
 * The sample is weighted to the judge's share of Regions without any voter only if the disks are gone. For one failure
 * that spares the disks, this function divides the Regions without a quorum by that share.
 */
function withExactLoss(
  offline: readonly RegionRecord[],
  { script, periods }: Stage,
  { failures }: RegionHistory,
): readonly RegionRecord[] {
  const outages = failures.filter((_, index) => periods[index]?.noQuorum);
  const [first] = outages;
  const partial = offline.find(({ fate }) => fate === 'lost-majority');
  if (first === undefined || partial === undefined || periods[failures.indexOf(first)]?.haveCopiesMoved)
    return offline;
  if (outages.some(({ down }) => `${[...down]}` !== `${[...first.down]}`)) return offline;
  const failed = script.start.stores.filter(
    ({ store, node }) => node.role === 'tikv' && first.down.has(store.id),
  );
  const total = totalShare(offline);
  const share = Math.min(
    total,
    expectedOutage(
      script.start,
      failed.map(({ node }) => node),
    ).lost,
  );
  if (share === 0) return offline;
  const isAllDown = (region: Region) => voterStores(region).every((id) => first.down.has(id));
  const rare = rareRegion(
    script.start.view,
    [partial.start],
    failed.map(({ store }) => store),
    isAllDown,
  );
  const whole = offline.find(({ fate }) => fate === 'lost-all') ?? (rare && movedTo(partial, rare));
  return whole
    ? [
        { ...whole, share },
        { ...partial, share: total - share },
      ]
    : offline;
}

/** Returns the record of a Region without a quorum on the stores of `start`. It keeps only the loss and the return of the leader. */
function movedTo(record: RegionRecord, start: Region): RegionRecord {
  const changes = record.changes
    .filter(
      ({ region }, index) => region.leader === null || record.changes[index - 1]?.region.leader === null,
    )
    .map(({ region: { leader }, ...change }) => ({
      ...change,
      region: { ...start, leader: leader && (peerOnStore(start, leader.storeId) ?? start.leader) },
    }));
  return { ...record, start, changes, fate: 'lost-all' };
}
