/**
 * Implements PD's balance-region scheduler, which moves peers from full stores to empty ones. A store is "fuller" if
 * its region score is higher. The scores include the "influence": the changes that running operators will still make.
 * Source: tikv/pd pkg/schedule/schedulers/balance_region.go.
 */
import { mapped } from '../../../base/collections/mapped';
import {
  type RegionFilter,
  regionDownFilter,
  regionEmptyFilter,
  regionPendingFilter,
  regionRefusal,
  regionReplicatedFilter,
  regionWitnessFilter,
  snapshotSenderFilter,
} from '../filter/region-filter';
import { placementSafeguard } from '../filter/rule-fit';
import { excludedFilter, specialUseFilter } from '../filter/simple';
import { passesFilters } from '../filter/store-filter';
import { storeStateFilter } from '../filter/store-state';
import type { Operator } from '../model/operator';
import { peerOnStore, type Region } from '../model/region';
import type { Store } from '../model/store';
import { createMovePeer } from '../operator/build';
import type { Balance } from '../score/tolerance';
import { MoveEvaluator, scoreWithInfluence, selectEligibleStores } from './balance';
import type { PeerClass } from './region-index';
import {
  groupEqualScores,
  type SchedulerRound,
  type Scored,
  type Shortlist,
  searchRegionsOn,
} from './scheduling';

const schedulerName = 'balance-region-scheduler';
const balance: Balance = { resource: 'region', policy: 'size' };
const storeFilters = [storeStateFilter({ moveRegion: true }), specialUseFilter()];

/** The order in which PD tries peers. Pending peers come first, because their disk may be too slow. */
const peerClasses: readonly PeerClass[] = ['pending', 'follower', 'leader', 'learner'];

/** The state of one search for a move from a source store to a target store. */
interface Round {
  readonly scheduling: SchedulerRound;
  readonly evaluator: MoveEvaluator;
  /**
   * The possible sources that have not been tried yet, in groups of equal score, the emptiest first. A move's target
   * must also be one of these stores.
   */
  readonly untriedGroups: readonly (readonly Store[])[];
  /** The stores that pass the target filters. */
  readonly targets: ReadonlySet<Store>;
}

/** Runs one round and returns at most one operator. */
export function balanceRegion(scheduling: SchedulerRound): readonly Operator[] {
  const operator = new RegionBalancer(scheduling).next();
  return operator === undefined ? [] : [operator];
}

/**
 * Runs several rounds on one snapshot of the cluster. Between rounds, only the stores of the last operator are scored
 * again.
 */
export class RegionBalancer {
  private readonly evaluator: MoveEvaluator;
  private readonly targets: ReadonlySet<Store>;
  /** The sources, the emptiest first. */
  private readonly scoredSources: Scored<Store>[];

  constructor(private readonly scheduling: SchedulerRound) {
    const eligibleStores = selectEligibleStores(scheduling.view, storeFilters, schedulerName);
    this.evaluator = new MoveEvaluator(scheduling, balance, eligibleStores);
    this.targets = eligibleStores.targets;
    this.scoredSources = mapped(eligibleStores.sources, (item) => ({
      item,
      score: scoreWithInfluence(scheduling, balance, item),
    })).sort((a, b) => a.score - b.score);
  }

  /**
   * Returns the operator of one round. It tries the sources from the fullest down. The last remaining store is not
   * tried, because no emptier target exists for it.
   */
  next(): Operator | undefined {
    const { scheduling, evaluator, targets, scoredSources } = this;
    // `choose` picks one of several equal stores. A source is exhausted if an earlier round found nothing to move off
    // it.
    const { choose, exhaustedSourceIds } = scheduling;
    const emptiestTarget = scoredSources.find(({ item }) => targets.has(item))?.item;
    const fullestSource = scoredSources.at(-1)?.item;
    if (
      fullestSource === undefined ||
      !(evaluator.canImproveFrom(fullestSource, emptiestTarget) || evaluator.canImprove())
    )
      return undefined;
    const untriedGroups = groupEqualScores(scoredSources);
    const round: Round = { scheduling, evaluator, untriedGroups, targets };
    for (let untriedCount = scoredSources.length; untriedCount > 1; untriedCount--) {
      if (untriedGroups.at(-1)?.length === 0) untriedGroups.pop();
      const fullestGroup = untriedGroups.at(-1) ?? [];
      const source = choose(fullestGroup);
      if (source === undefined) break;
      if (fullestGroup.length === 1) fullestGroup.pop();
      else fullestGroup.splice(fullestGroup.indexOf(source), 1);
      if (exhaustedSourceIds?.has(source.id) || !evaluator.canImproveFrom(source, emptiestTarget)) continue;
      const operator = moveFrom(round, source);
      if (operator !== undefined) return operator;
      exhaustedSourceIds?.add(source.id);
    }
    return undefined;
  }

  /** Adds the influence of a started operator, and scores its stores again. */
  recordOperator(operator: Operator, region: Region): void {
    const { scheduling } = this;
    const changedStoreIds = scheduling.influence.add(operator, region);
    this.evaluator.forget(changedStoreIds);
    // Only these few stores are out of order now. An insertion sort moves them much faster than a general sort.
    const { scoredSources } = this;
    const changedIds = [...changedStoreIds];
    scoredSources.forEach((source, from) => {
      if (changedIds.includes(source.item.id))
        source.score = scoreWithInfluence(scheduling, balance, source.item);
      let position = from;
      for (; position > 0; position--) {
        const before = scoredSources[position - 1];
        if (before === undefined || before.score <= source.score) break;
        scoredSources[position] = before;
      }
      scoredSources[position] = source;
    });
  }
}

/**
 * Returns an operator that moves a peer off `source`. The search stops after the first of `peerClasses` that has a
 * movable Region.
 */
function moveFrom(round: Round, source: Store): Operator | undefined {
  const { scheduling, untriedGroups } = round;
  if (!untriedGroups.some((group) => group.some((target) => improvesBalance(round, source, target))))
    return undefined;
  const filters: readonly RegionFilter[] = [
    regionDownFilter,
    regionReplicatedFilter,
    snapshotSenderFilter,
    regionEmptyFilter(scheduling.regions.count),
    regionWitnessFilter(source.id),
  ];
  const { view, regions, ranges } = scheduling;
  for (const peerClass of peerClasses) {
    const regionFilters = peerClass === 'pending' ? filters : [...filters, regionPendingFilter];
    const isMovable = (region: Region) => regionRefusal(view, region, regionFilters) === undefined;
    if (!regions.on(source.id, peerClass, ranges).some(isMovable)) continue;
    return searchRegionsOn(scheduling, source.id, peerClass, (region, shortlist) =>
      transferPeer(round, region, source, isMovable, shortlist),
    );
  }
  return undefined;
}

/** Returns true if `target` may receive a peer, and a move from `source` improves the balance whichever Region moves. */
function improvesBalance({ evaluator, targets }: Round, source: Store, target: Store): boolean {
  return evaluator.improves(source, target) && targets.has(target);
}

/**
 * Finds the emptiest targets that keep the placement valid, of which PD would choose any one. Returns an operator for
 * each of them that is on the shortlist.
 */
function transferPeer(
  round: Round,
  region: Region,
  source: Store,
  isMovable: (region: Region) => boolean,
  shortlist: Shortlist,
): readonly Operator[] {
  const { view } = round.scheduling;
  const oldPeer = peerOnStore(region, source.id);
  if (oldPeer === undefined || region.leader === null || view.isHot(region)) return [];
  const storeIdsWithPeer = new Set(mapped(region.peers, ({ storeId }) => storeId));
  const filters = [
    excludedFilter(storeIdsWithPeer, storeIdsWithPeer),
    placementSafeguard(view, region, source),
  ];
  const isAllowed = (target: Store) =>
    improvesBalance(round, source, target) && passesFilters(view, filters, 'target', target, schedulerName);
  const emptiestGroup = round.untriedGroups.find((group) => group.some(isAllowed));
  if (emptiestGroup === undefined || !isMovable(region)) return [];
  // If the operator cannot be built, PD skips the Region.
  return shortlist(emptiestGroup, isAllowed).flatMap((target) => {
    const peer = { id: 0, storeId: target.id, role: oldPeer.role, isWitness: false };
    const request = { view, region, description: schedulerName, kinds: ['region'] } as const;
    const result = createMovePeer(request, source.id, peer);
    return result.ok ? [result.operator] : [];
  });
}
