/**
 * Moves peers from full stores to empty ones. Source: tikv/pd pkg/schedule/schedulers/balance_region.go.
 */
import {
  type RegionFilter,
  regionDownFilter,
  regionEmptyFilter,
  regionPendingFilter,
  regionReplicatedFilter,
  regionWitnessFilter,
  snapshotSenderFilter,
} from '../filter/region-filter';
import { placementSafeguard } from '../filter/rule-fit';
import { excludedFilter, specialUseFilter } from '../filter/simple';
import { passes } from '../filter/store-filter';
import { storeStateFilter } from '../filter/store-state';
import type { Operator } from '../model/operator';
import { peerOnStore, type Region } from '../model/region';
import type { Store } from '../model/store';
import { createMovePeer } from '../operator/build';
import type { Balance } from '../score/tolerance';
import { orderScore, selectEnds, Worth } from './balance';
import type { PeerClass } from './region-index';
import { regionsOn, type Scheduling, tiers } from './scheduling';

const name = 'balance-region-scheduler';
const balance: Balance = { resource: 'region', policy: 'size' };
const storeFilters = [storeStateFilter({ moveRegion: true }), specialUseFilter()];

/** In PD's order; what lags is moved first, since its disk may be too slow. */
const classes: readonly PeerClass[] = ['pending', 'follower', 'leader', 'learner'];

interface Round {
  readonly scheduling: Scheduling;
  readonly worth: Worth;
  /** The sources that were not tried yet, the emptiest first, in groups of equals. */
  readonly byFill: readonly (readonly Store[])[];
  readonly targets: ReadonlySet<Store>;
}

/** One operator at the most. A store that may not be a source is no target either; the emptiest is no source. */
export function balanceRegion(scheduling: Scheduling): readonly Operator[] {
  const { view, choose, fruitless } = scheduling;
  const ends = selectEnds(view, storeFilters, name);
  const isTarget = (store: Store) => ends.targets.has(store);
  const worth = new Worth(scheduling, balance, ends);
  const byFill = tiers(ends.sources, (store) => orderScore(scheduling, balance, store), 'ascending');
  const emptiest = byFill.find((group) => group.some(isTarget))?.find(isTarget);
  const first = byFill.at(-1)?.[0];
  if (first === undefined || !(worth.ofGiving(first, emptiest) || worth.ofAny())) return [];
  const round = { scheduling, worth, byFill, targets: ends.targets };
  for (let left = ends.sources.length; left > 1; left--) {
    while (byFill.at(-1)?.length === 0) byFill.pop();
    const fullest = byFill.at(-1) ?? [];
    const source = choose(fullest);
    if (source === undefined) break;
    fullest.splice(fullest.indexOf(source), 1);
    if (fruitless?.has(source.id) || !worth.ofGiving(source, emptiest)) continue;
    const operator = moveFrom(round, source);
    if (operator !== undefined) return [operator];
    fruitless?.add(source.id);
  }
  return [];
}

function moveFrom(round: Round, source: Store): Operator | undefined {
  const { scheduling } = round;
  const filters: readonly RegionFilter[] = [
    regionDownFilter,
    regionReplicatedFilter,
    snapshotSenderFilter,
    // What is scattered has just been split, and may be empty.
    ...(scheduling.regions.isOfRange ? [] : [regionEmptyFilter(scheduling.regions.count)]),
    regionWitnessFilter(source.id),
  ];
  for (const peerClass of classes) {
    const asked = peerClass === 'pending' ? filters : [...filters, regionPendingFilter];
    const regions = regionsOn(scheduling, source.id, peerClass, asked);
    if (regions.length === 0) continue;
    return scheduling.search(regions, scheduling.choose, (region) => transferPeer(round, region, source));
  }
  return undefined;
}

/** To the emptiest store that keeps the placement and is worth it. */
function transferPeer(round: Round, region: Region, source: Store): readonly Operator[] {
  const { scheduling, worth, byFill, targets } = round;
  const { view } = scheduling;
  const old = peerOnStore(region, source.id);
  if (old === undefined || region.leader === null || view.isHot(region)) return [];
  const excluded = new Set(region.peers.map(({ storeId }) => storeId));
  const filters = [excludedFilter(new Set(), excluded), placementSafeguard(view, region, source)];
  for (const group of byFill) {
    const worthy = group.filter(
      (target) =>
        targets.has(target) && worth.ofMove(source, target) && passes(view, filters, 'target', target, name),
    );
    if (worthy.length === 0) continue;
    // Where the operator cannot be built PD gives the Region up.
    return worthy.flatMap((target) => {
      const peer = { id: 0, storeId: target.id, role: old.role, isWitness: false };
      const order = { view, region, description: name, kinds: ['region'] } as const;
      const result = createMovePeer(order, source.id, peer);
      return result.ok ? [result.operator] : [];
    });
  }
  return [];
}
