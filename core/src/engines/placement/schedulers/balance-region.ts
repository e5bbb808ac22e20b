/**
 * Moves peers from full stores to empty ones. Source: tikv/pd pkg/schedule/schedulers/balance_region.go.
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
import { passes } from '../filter/store-filter';
import { storeStateFilter } from '../filter/store-state';
import type { ClusterView } from '../model/cluster-view';
import type { Operator } from '../model/operator';
import { peerOnStore, type Region } from '../model/region';
import type { Store } from '../model/store';
import { createMovePeer } from '../operator/build';
import type { Balance } from '../score/tolerance';
import { MoveEvaluator, orderScore, selectEnds } from './balance';
import type { PeerClass } from './region-index';
import { equalsOf, type Scheduling, type Scored, searchOn } from './scheduling';

const name = 'balance-region-scheduler';
const balance: Balance = { resource: 'region', policy: 'size' };
const storeFilters = [storeStateFilter({ moveRegion: true }), specialUseFilter()];

/** The order in which PD tries peers. Pending peers come first, because their disk may be too slow. */
const classes: readonly PeerClass[] = ['pending', 'follower', 'leader', 'learner'];

interface Round {
  readonly scheduling: Scheduling;
  readonly evaluator: MoveEvaluator;
  /** The untried sources in groups of equal score, the emptiest first. */
  readonly byFill: readonly (readonly Store[])[];
  readonly targets: ReadonlySet<Store>;
}

/** Runs one round and returns at most one operator. */
export function balanceRegion(scheduling: Scheduling): readonly Operator[] {
  const operator = new RegionBalancer(scheduling).next();
  return operator === undefined ? [] : [operator];
}

/** Runs several rounds on one view. Between rounds, only the stores of the last operator are scored again. */
export class RegionBalancer {
  private readonly evaluator: MoveEvaluator;
  private readonly targets: ReadonlySet<Store>;
  /** The sources, the emptiest first. */
  private readonly scored: Scored<Store>[];

  constructor(private readonly scheduling: Scheduling) {
    const ends = selectEnds(scheduling.view, storeFilters, name);
    this.evaluator = new MoveEvaluator(scheduling, balance, ends);
    this.targets = ends.targets;
    this.scored = mapped(ends.sources, (item) => ({ item, score: orderScore(scheduling, balance, item) }));
    this.sort();
  }

  /** Returns the operator of one round. Targets must also pass the source filters; the emptiest store is never a source. */
  next(): Operator | undefined {
    const { scheduling, evaluator, targets, scored } = this;
    const { choose, fruitless } = scheduling;
    const emptiest = scored.find(({ item }) => targets.has(item))?.item;
    const first = scored.at(-1)?.item;
    if (first === undefined || !(evaluator.canImproveFrom(first, emptiest) || evaluator.canImprove()))
      return undefined;
    const byFill = equalsOf(scored);
    const round = { scheduling, evaluator, byFill, targets };
    for (let left = scored.length; left > 1; left--) {
      if (byFill.at(-1)?.length === 0) byFill.pop();
      const fullest = byFill.at(-1) ?? [];
      const source = choose(fullest);
      if (source === undefined) break;
      if (fullest.length === 1) fullest.pop();
      else fullest.splice(fullest.indexOf(source), 1);
      if (fruitless?.has(source.id) || !evaluator.canImproveFrom(source, emptiest)) continue;
      const operator = moveFrom(round, source);
      if (operator !== undefined) return operator;
      fruitless?.add(source.id);
    }
    return undefined;
  }

  /** Adds the influence of a started operator, and scores its stores again. */
  note(operator: Operator, region: Region): void {
    const { scheduling } = this;
    const ids = scheduling.influence.add(operator, region);
    this.evaluator.forget(ids);
    for (const one of this.scored)
      if (ids.has(one.item.id)) one.score = orderScore(scheduling, balance, one.item);
    this.sort();
  }

  private sort(): void {
    this.scored.sort((a, b) => a.score - b.score);
  }
}

function moveFrom(round: Round, source: Store): Operator | undefined {
  const targets = worthyTargets(round, source);
  if (targets.length === 0) return undefined;
  const { scheduling } = round;
  const filters: readonly RegionFilter[] = [
    regionDownFilter,
    regionReplicatedFilter,
    snapshotSenderFilter,
    regionEmptyFilter(scheduling.regions.count),
    regionWitnessFilter(source.id),
  ];
  const { view, regions, ranges } = scheduling;
  for (const peerClass of classes) {
    const asked = peerClass === 'pending' ? filters : [...filters, regionPendingFilter];
    const isMovable = (region: Region) => regionRefusal(view, region, asked) === undefined;
    if (!regions.on(source.id, peerClass, ranges).some(isMovable)) continue;
    return searchOn(scheduling, source.id, peerClass, (region) =>
      transferPeer(view, region, source, targets, isMovable),
    );
  }
  return undefined;
}

/** Returns the targets that improve the balance for any Region of `source`, in groups of equal score, emptiest first. */
function worthyTargets({ evaluator, byFill, targets }: Round, source: Store): readonly (readonly Store[])[] {
  const groups: Store[][] = [];
  const isWorthy = (target: Store) => evaluator.improves(source, target) && targets.has(target);
  for (const group of byFill) if (group.some(isWorthy)) groups.push(group.filter(isWorthy));
  return groups;
}

/** Returns the operators that move a peer to one of the emptiest stores that keep the placement valid. */
function transferPeer(
  view: ClusterView,
  region: Region,
  source: Store,
  targets: readonly (readonly Store[])[],
  isMovable: (region: Region) => boolean,
): readonly Operator[] {
  const old = peerOnStore(region, source.id);
  if (old === undefined || region.leader === null || view.isHot(region)) return [];
  const excluded = new Set(mapped(region.peers, ({ storeId }) => storeId));
  const filters = [excludedFilter(excluded, excluded), placementSafeguard(view, region, source)];
  const isAllowed = (target: Store) => passes(view, filters, 'target', target, name);
  const best = targets.find((group) => group.some(isAllowed));
  if (best === undefined || !isMovable(region)) return [];
  // If the operator cannot be built, PD skips the Region.
  return best.filter(isAllowed).flatMap((target) => {
    const peer = { id: 0, storeId: target.id, role: old.role, isWitness: false };
    const order = { view, region, description: name, kinds: ['region'] } as const;
    const result = createMovePeer(order, source.id, peer);
    return result.ok ? [result.operator] : [];
  });
}
