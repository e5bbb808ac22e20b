/**
 * Scatters a group of Regions evenly over the stores, typically after a split and before data is loaded. Source:
 * tikv/pd pkg/schedule/scatter/region_scatterer.go.
 */

import type { Choose } from '../choice';
import { isReplicated } from '../filter/region-filter';
import { placementSafeguard } from '../filter/rule-fit';
import { engineFilter, excludedFilter, noSpecialEngine } from '../filter/simple';
import { passes, type StoreFilter } from '../filter/store-filter';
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

const name = 'region-scatter';
const state = storeStateFilter({ moveRegion: true, scatterRegion: true });

export type ScatterFailure =
  | 'not-replicated'
  | 'no-leader'
  | 'hot'
  | 'unknown-store'
  | 'no-store-for-leader'
  | 'not-built';

export type Scattered =
  | { readonly ok: true; readonly operator: Operator | undefined; readonly counts: GroupCounts }
  | { readonly ok: false; readonly code: ScatterFailure; readonly counts: GroupCounts };

export interface ScatterInput {
  readonly view: ClusterView;
  readonly choose: Choose;
  /** The peers and leaders of the group that each store has received so far. */
  readonly counts: GroupCounts;
}

/** Scatters one Region. If it is already well placed there is no operator, but the counts still include it. */
export function scatterRegion(region: Region, input: ScatterInput): Scattered {
  const { view, counts } = input;
  const fail = (code: ScatterFailure): Scattered => ({ ok: false, code, counts });
  if (!isReplicated(view, region)) return fail('not-replicated');
  if (region.leader === null) return fail('no-leader');
  if (view.isHot(region)) return fail('hot');
  if (region.peers.some(({ storeId }) => view.store(storeId) === undefined)) return fail('unknown-store');
  const plan = new Plan(region, input);
  const leader = plan.leader();
  if (leader === undefined) return fail('no-store-for-leader');
  plan.others();
  const targets = plan.targets;
  const isSame =
    region.peers.every(({ storeId }) => targets.has(storeId)) && region.leader.storeId === leader;
  if (isSame)
    return { ok: true, operator: undefined, counts: withRegion(counts, view, [...targets.keys()], leader) };
  const order = { view, region, description: 'scatter-region', kinds: ['admin'] } as const;
  const result = createScatterRegion(order, [...targets.values()], leader);
  if (!result.ok) {
    // PD counts both what it wanted and what there is.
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

class Plan {
  readonly targets = new Map<number, Peer>();
  private readonly selected = new Set<number>();
  private readonly leaderStores: number[] = [];
  private readonly fit: RegionFit;

  constructor(
    private readonly region: Region,
    private readonly input: ScatterInput,
  ) {
    this.fit = fitRegion(input.view, region);
    this.scatter(this.peersOf(''), engineFilter(noSpecialEngine), '');
  }

  /** Returns one of the eligible stores with the fewest leaders of the group. */
  leader(): number | undefined {
    const { counts, choose } = this.input;
    const fewest = Math.min(...this.leaderStores.map((id) => counts.leaders.get(id) ?? 0));
    return choose([...new Set(this.leaderStores)].filter((id) => (counts.leaders.get(id) ?? 0) === fewest));
  }

  /** Scatters the peers of other engines, such as TiFlash, each among the stores of its own engine. */
  others(): void {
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

  private scatter(peers: readonly Peer[], engine: StoreFilter, group: string): void {
    let rest = peers;
    while (rest.length > 0) {
      const peer = this.input.choose(rest);
      if (peer === undefined) return;
      rest = rest.filter((other) => other !== peer);
      this.place(peer, peers, engine, group);
    }
  }

  private place(peer: Peer, peers: readonly Peer[], engine: StoreFilter, group: string): void {
    const { view } = this.input;
    const mayLead = allowsLeader(this.fit, peer);
    if (this.selected.has(peer.storeId)) {
      if (mayLead) this.leaderStores.push(peer.storeId);
      return;
    }
    const source = view.store(peer.storeId);
    if (source === undefined) return;
    for (;;) {
      const safeguard = placementSafeguard(view, this.region, source, this.fit);
      const filters = [engine, state, excludedFilter(new Set(), this.selected), safeguard];
      const chosen = this.fewest(peer, filters, group);
      this.targets.set(chosen.storeId, chosen);
      this.selected.add(chosen.storeId);
      // The chosen store already holds another peer of the Region. That peer stays, and this one is placed again.
      if (chosen.storeId !== peer.storeId && peers.some(({ storeId }) => storeId === chosen.storeId))
        continue;
      this.selected.add(peer.storeId);
      if (mayLead) this.leaderStores.push(chosen.storeId);
      return;
    }
  }

  /** Returns a peer on the eligible store with the fewest peers of the group, or `peer` itself if its store has no more. */
  private fewest(peer: Peer, filters: readonly StoreFilter[], group: string): Peer {
    const { view, counts, choose } = this.input;
    const placed = counts.peers.get(group) ?? new Map<number, number>();
    const countOf = ({ id }: Store) => placed.get(id) ?? 0;
    const all = view.stores.map(countOf);
    const [least, most] = [Math.min(...all), Math.max(...all)];
    const open = view.stores.filter(
      (store) => (countOf(store) < most || least === most) && passes(view, filters, 'target', store, name),
    );
    const fewest = Math.min(...open.map(countOf));
    const origin = placed.get(peer.storeId) ?? 0;
    const store = origin <= fewest ? undefined : choose(open.filter((one) => countOf(one) === fewest));
    if (store === undefined) return peer;
    return { id: 0, storeId: store.id, role: peer.role, isWitness: false };
  }
}

function allowsLeader(fit: RegionFit, { id, role, isWitness }: Peer): boolean {
  const rule = ruleFitOfPeer(fit, id)?.rule;
  if (role === 'learner' || role === 'demotingVoter' || isWitness) return false;
  return rule !== undefined && !rule.isWitness && (rule.role === 'voter' || rule.role === 'leader');
}
