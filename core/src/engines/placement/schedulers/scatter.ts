/**
 * Scatters a group of Regions evenly over the stores, typically after a split and before data is loaded. Source:
 * tikv/pd pkg/schedule/scatter/region_scatterer.go.
 */

import type { Choose } from '../choice';
import { isReplicated } from '../filter/region-filter';
import { placementSafeguard } from '../filter/rule-fit';
import { engineFilter, excludedFilter, noSpecialEngine } from '../filter/simple';
import { passesFilters, type StoreFilter } from '../filter/store-filter';
import { storeStateFilter } from '../filter/store-state';
import { fitRegion } from '../fit/fit-region';
import { type RegionFit, ruleFitOfPeer } from '../fit/region-fit';
import type { ClusterView } from '../model/cluster-view';
import type { Operator } from '../model/operator';
import type { Peer, Region } from '../model/region';
import type { Store } from '../model/store';
import { createScatterRegion } from '../operator/build';
import { engineKey } from '../store/label';
import { engineGroupOf, type GroupCounts, withRegion } from './scatter-counts';

const schedulerName = 'region-scatter';
const stateFilter = storeStateFilter({ moveRegion: true, scatterRegion: true });

export type ScatterFailure =
  'not-replicated' | 'no-leader' | 'hot' | 'unknown-store' | 'no-store-for-leader' | 'not-built';

export type ScatterResult =
  | { readonly ok: true; readonly operator: Operator | undefined; readonly counts: GroupCounts }
  | { readonly ok: false; readonly code: ScatterFailure; readonly counts: GroupCounts };

export interface ScatterInput {
  readonly view: ClusterView;
  readonly choose: Choose;
  /** How many of the group's peers and leaders each store has received so far. */
  readonly counts: GroupCounts;
}

/** Scatters one Region. If it is already well placed there is no operator, but the counts still include it. */
export function scatterRegion(region: Region, input: ScatterInput): ScatterResult {
  const { view, counts } = input;
  const fail = (code: ScatterFailure): ScatterResult => ({ ok: false, code, counts });
  if (!isReplicated(view, region)) return fail('not-replicated');
  if (region.leader === null) return fail('no-leader');
  if (view.isHot(region)) return fail('hot');
  if (region.peers.some(({ storeId }) => view.store(storeId) === undefined)) return fail('unknown-store');
  const placement = new Placement(region, input);
  const leader = placement.chooseLeader();
  if (leader === undefined) return fail('no-store-for-leader');
  placement.scatterOtherEngines();
  const targets = placement.targets;
  const isUnchanged =
    region.peers.every(({ storeId }) => targets.has(storeId)) && region.leader.storeId === leader;
  if (isUnchanged)
    return { ok: true, operator: undefined, counts: withRegion(counts, view, [...targets.keys()], leader) };
  const request = { view, region, description: 'scatter-region', kinds: ['admin'] } as const;
  const result = createScatterRegion(request, [...targets.values()], leader);
  if (!result.ok) {
    // After a failure, PD counts both the wanted stores and the current ones.
    const stores = new Set([...targets.keys(), ...region.peers.map(({ storeId }) => storeId)]);
    return {
      ok: false,
      code: 'not-built',
      counts: withRegion(counts, view, [...stores], region.leader.storeId),
    };
  }
  return {
    ok: true,
    operator: { ...result.operator, priority: 'high' },
    counts: withRegion(counts, view, [...targets.keys()], leader),
  };
}

/**
 * The new placement of one Region. The constructor scatters only the peers on TiKV. The engine name '' stands for TiKV.
 */
class Placement {
  /** The peers after scattering, by store id. */
  readonly targets = new Map<number, Peer>();
  private readonly takenStoreIds = new Set<number>();
  private readonly leaderCandidateIds: number[] = [];
  /** The assignment of the Region's peers to its placement rules. */
  private readonly fit: RegionFit;

  constructor(
    private readonly region: Region,
    private readonly input: ScatterInput,
  ) {
    this.fit = fitRegion(input.view, region);
    this.scatter(this.peersOf(''), engineFilter(noSpecialEngine), '');
  }

  /** Returns one of the eligible stores with the fewest leaders of the group. */
  chooseLeader(): number | undefined {
    const { counts, choose } = this.input;
    const fewest = Math.min(...this.leaderCandidateIds.map((id) => counts.leaders.get(id) ?? 0));
    return choose(
      [...new Set(this.leaderCandidateIds)].filter((id) => (counts.leaders.get(id) ?? 0) === fewest),
    );
  }

  /** Scatters the peers of other engines, such as TiFlash, each among the stores of its own engine. */
  scatterOtherEngines(): void {
    const engines = new Set(
      this.region.peers.map(({ storeId }) => engineGroupOf(this.input.view.store(storeId))),
    );
    for (const engine of engines) {
      if (engine === '') continue;
      this.scatter(
        this.peersOf(engine),
        engineFilter({ key: engineKey, op: 'in', values: [engine] }),
        engine,
      );
    }
  }

  private peersOf(engine: string): readonly Peer[] {
    return this.region.peers.filter(
      ({ storeId }) => engineGroupOf(this.input.view.store(storeId)) === engine,
    );
  }

  private scatter(peers: readonly Peer[], storeEngineFilter: StoreFilter, engine: string): void {
    let unplaced = peers;
    while (unplaced.length > 0) {
      const peer = this.input.choose(unplaced);
      if (peer === undefined) return;
      unplaced = unplaced.filter((other) => other !== peer);
      this.placePeer(peer, peers, storeEngineFilter, engine);
    }
  }

  private placePeer(
    peer: Peer,
    peers: readonly Peer[],
    storeEngineFilter: StoreFilter,
    engine: string,
  ): void {
    const { view } = this.input;
    const mayLead = allowsLeader(this.fit, peer);
    if (this.takenStoreIds.has(peer.storeId)) {
      if (mayLead) this.leaderCandidateIds.push(peer.storeId);
      return;
    }
    const source = view.store(peer.storeId);
    if (source === undefined) return;
    for (;;) {
      const safeguard = placementSafeguard(view, this.region, source, this.fit);
      const filters = [
        storeEngineFilter,
        stateFilter,
        excludedFilter(new Set(), this.takenStoreIds),
        safeguard,
      ];
      const chosen = this.onStoreWithFewestPeers(peer, filters, engine);
      this.targets.set(chosen.storeId, chosen);
      this.takenStoreIds.add(chosen.storeId);
      // If the chosen store already holds another peer of the Region, that peer stays there. Try another store for
      // `peer`.
      if (chosen.storeId !== peer.storeId && peers.some(({ storeId }) => storeId === chosen.storeId))
        continue;
      this.takenStoreIds.add(peer.storeId);
      if (mayLead) this.leaderCandidateIds.push(chosen.storeId);
      return;
    }
  }

  /**
   * Returns a new peer on the eligible store with the fewest peers of the group. Returns `peer` itself if no eligible
   * store has fewer than the peer's current store.
   */
  private onStoreWithFewestPeers(peer: Peer, filters: readonly StoreFilter[], engine: string): Peer {
    const { view, counts, choose } = this.input;
    const countsByStore = counts.peers.get(engine) ?? new Map<number, number>();
    const countOf = ({ id }: Store) => countsByStore.get(id) ?? 0;
    const allCounts = view.stores.map(countOf);
    const [minCount, maxCount] = [Math.min(...allCounts), Math.max(...allCounts)];
    const eligibleStores = view.stores.filter(
      (store) =>
        (countOf(store) < maxCount || minCount === maxCount) &&
        passesFilters(view, filters, 'target', store, schedulerName),
    );
    const fewest = Math.min(...eligibleStores.map(countOf));
    const ownStoreCount = countsByStore.get(peer.storeId) ?? 0;
    const store =
      ownStoreCount <= fewest ? undefined : choose(eligibleStores.filter((one) => countOf(one) === fewest));
    if (store === undefined) return peer;
    return { id: 0, storeId: store.id, role: peer.role, isWitness: false };
  }
}

function allowsLeader(fit: RegionFit, { id, role, isWitness }: Peer): boolean {
  const rule = ruleFitOfPeer(fit, id)?.rule;
  if (role === 'learner' || role === 'demotingVoter' || isWitness) return false;
  return rule !== undefined && !rule.isWitness && (rule.role === 'voter' || rule.role === 'leader');
}
