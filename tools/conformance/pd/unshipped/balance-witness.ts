/** Evens out witnesses among stores. Source: tikv/pd pkg/schedule/schedulers/balance_witness.go. */
import {
  regionDownFilter,
  regionPendingFilter,
  regionRefusal,
} from '#core/engines/placement/filter/region-filter';
import { replacementFigures } from '#core/engines/placement/filter/rule-fit';
import { specialUseFilter } from '#core/engines/placement/filter/simple';
import { anySource, type StoreFilter, selectStores } from '#core/engines/placement/filter/store-filter';
import { storeStateFilter } from '#core/engines/placement/filter/store-state';
import { fitRegion } from '#core/engines/placement/fit/fit-region';
import { canReplace, type RegionFit } from '#core/engines/placement/fit/region-fit';
import type { Operator } from '#core/engines/placement/model/operator';
import { isLeader, isLearner, peerOnStore, type Region } from '#core/engines/placement/model/region';
import type { Store } from '#core/engines/placement/model/store';
import { orderScore, Worth } from '#core/engines/placement/schedulers/balance';
import { CandidateStores } from '#core/engines/placement/schedulers/candidate-stores';
import { type Scheduling, searchOn, tiers } from '#core/engines/placement/schedulers/scheduling';
import type { Balance } from '#core/engines/placement/score/tolerance';
import { createTransferWitness } from './builders';

const name = 'balance-witness-scheduler';
const balance: Balance = { resource: 'witness', policy: 'count' };
const storeFilters = [storeStateFilter({ moveRegion: true }), specialUseFilter()];
const regionFilters = [regionPendingFilter, regionDownFilter];

/** One operator at the most, from the store with the most witnesses that has one to give. */
export function balanceWitness(scheduling: Scheduling): readonly Operator[] {
  const { view } = scheduling;
  const sources = selectStores(view, view.stores, storeFilters, 'source', name);
  const fullest = new CandidateStores(sources, 'descending', (store) =>
    orderScore(scheduling, balance, store),
  );
  for (let source = fullest.current; source !== undefined; source = fullest.current) {
    const operator = transferFrom(scheduling, source);
    if (operator !== undefined) return [operator];
    fullest.next();
  }
  return [];
}

/** The witness and a voter of one Region change places. */
function transferFrom(scheduling: Scheduling, source: Store): Operator | undefined {
  const { view } = scheduling;
  return searchOn(scheduling, source.id, 'witness', (region) => {
    if (view.isHot(region) || regionRefusal(view, region, regionFilters) !== undefined) return [];
    const filters = [...storeFilters, ...witnessSafeguard(scheduling, region, source)];
    const targets = selectStores(view, voterStores(scheduling, region), filters, 'target', name);
    for (const tier of tiers(targets, (store) => orderScore(scheduling, balance, store), 'ascending')) {
      const operators = tier.flatMap((target) => exchange(scheduling, region, source, target));
      if (operators.length > 0) return operators;
    }
    return [];
  });
}

function witnessSafeguard({ view }: Scheduling, region: Region, source: Store) {
  if (!view.config.replication.enablePlacementRules) return [];
  return [ruleWitnessFitFilter(region, fitRegion(view, region), source.id)];
}

function voterStores({ view }: Scheduling, { peers }: Region): readonly Store[] {
  return peers.flatMap((peer) => (isLearner(peer) || peer.isWitness ? [] : (view.store(peer.storeId) ?? [])));
}

function exchange(scheduling: Scheduling, region: Region, source: Store, target: Store): readonly Operator[] {
  const worth = new Worth(scheduling, balance, { sources: [source], targets: new Set([target]) });
  if (!worth.ofMove(source, target)) return [];
  const order = { view: scheduling.view, region, description: name, kinds: ['witness'] } as const;
  const result = createTransferWitness(order, source.id, target.id);
  return result.ok ? [result.operator] : [];
}

/** For switching a witness: to a peer that is there and does not lead. */
function ruleWitnessFitFilter(region: Region, fit: RegionFit, source: number): StoreFilter {
  return {
    name: 'rule-witness-fit',
    source: anySource,
    target: (_, store) => {
      const peer = peerOnStore(region, store.id);
      if (peer === undefined || isLeader(region, peer)) return 'rule-fit';
      return canReplace(fit, source, store) ? undefined : 'rule-fit';
    },
    figures: (_, store) => replacementFigures(fit, source, store),
  };
}
