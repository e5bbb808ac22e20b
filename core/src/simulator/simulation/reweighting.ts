/**
 * Weights the simulated Regions so that an outage has the size that `survive` calculates. A sample alone is too coarse:
 * two of 150 stores share 0.04 % of the Regions, and often none of those that are simulated.
 */

import type { Region } from '../../engines/placement/model/region';
import { voterCount } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import { withStores } from '../../model/description/with-stores';
import { rareRegion } from '../pd/layout/rare-region';
import { hasMajority, isLost } from '../pd/outage';
import type { World } from '../pd/world';
import type { Ledger } from './ledger';
import type { Pd } from './pd';

/** Returns the shares of all Regions, 0..1, that lose their quorum and their last voter if these TiKV stores fail. */
export type ExpectedOutage = (
  cluster: Description,
  failed: readonly Node[],
) => { readonly unavailable: number; readonly lost: number };

type IsGone = (storeId: number) => boolean;

/** The ids of the simulated Regions by outcome. Those in `down` have no quorum, but are not lost. */
type Strata = Record<'lost' | 'down' | 'served', number[]>;

/** The number of affected Regions from which the sample is trusted after copies have moved. The error is then about 20 %. */
const regionsEnough = 25;

/** The largest share of a sample's Regions that rounding can misplace. */
const strayShare = 0.01;

export class Reweighting {
  private readonly world: World;
  private hasMoved = false;
  /** For each silent TiKV store's index, the number of simulated copies that it had when it went silent. */
  private silent = new Map<number, number>();
  private fitted = '';

  constructor(
    private readonly start: Description,
    private readonly pd: Pd,
    private readonly ledger: Ledger,
    private readonly expected: ExpectedOutage,
  ) {
    this.world = pd.world;
    pd.listeners.add((_, { source, target }) => {
      this.hasMoved ||= source >= 0 || target >= 0;
    });
  }

  /** Adjusts the weights. Call it after stores have gone silent or returned, and before the Regions elect. */
  fit(isGone: IsGone): void {
    const { world, silent: before } = this;
    const { stores } = this.pd.cluster;
    // A store that a recovery has removed no longer counts, and its Regions keep their weights until they are
    // restored.
    const isRemoved = (storeIndex: number) => world.now.stores[storeIndex]?.nodeState === 'Removed';
    const storeIndexes = [...stores.keys()].filter(
      (storeIndex) => world.alive[storeIndex] === 0 && stores[storeIndex]?.node.role === 'tikv',
    );
    const gone = storeIndexes.filter((storeIndex) => isGone(stores[storeIndex]?.store.id ?? 0));
    const key = `${storeIndexes} ${gone}`;
    if (key === this.fitted) return;
    this.fitted = key;
    this.silent = new Map(
      storeIndexes.map((storeIndex) => [storeIndex, before.get(storeIndex) ?? world.peersOn(storeIndex)]),
    );
    this.hasMoved ||= storeIndexes.some(isRemoved);
    if (storeIndexes.length === 0) return;
    const isHarmless = storeIndexes.length === 1 && fewestVoters(this.pd.cluster) > 2;
    const serves = (region: Region) =>
      world.copiesOf(region) === region.peers.length || this.stratumOf(region, isGone) === 'served';
    if (isHarmless && world.regions.every(serves)) return;
    const strata = this.strata(isGone);
    const { unavailable, lost } = this.hasMoved
      ? this.estimated(strata, before, gone)
      : {
          unavailable: this.expected(this.start, this.nodesAt(storeIndexes)).unavailable,
          lost: this.expected(this.start, this.nodesAt(gone)).lost,
        };
    if (unavailable === 0 && !this.hasMoved) this.replaceStrays(strata);
    if (lost > 0 && strata.lost.length === 0) this.addRare(strata, 'lost', gone, isGone);
    if (unavailable > lost && strata.down.length === 0) this.addRare(strata, 'down', storeIndexes, isGone);
    this.weigh(strata, unavailable, lost);
  }

  /** Estimates the outage after copies have moved. Uses the sample if it has enough affected Regions. */
  private estimated(strata: Strata, before: ReadonlyMap<number, number>, gone: readonly number[]) {
    const cluster = this.clusterNow();
    const storeIndexes = [...this.silent.keys()];
    const hit = [...strata.lost, ...strata.down];
    const old = hit.filter((id) => this.world.regions[id - 1]?.leader === null);
    const fresh = hit.filter((id) => this.world.regions[id - 1]?.leader !== null);
    const earlier = old.length === 0 ? [] : storeIndexes.filter((storeIndex) => before.has(storeIndex));
    const more =
      fresh.length >= regionsEnough
        ? 0
        : this.unavailableBy(cluster, storeIndexes) - this.unavailableBy(cluster, earlier);
    const unavailable = Math.min(1, this.shareOf(old) + (more > 0 ? more : this.shareOf(fresh)));
    const lost = strata.lost.length >= regionsEnough ? 0 : this.expected(cluster, this.nodesAt(gone)).lost;
    return { unavailable, lost: Math.min(unavailable, lost || this.shareOf(strata.lost)) };
  }

  /** Returns the cluster with the current settings, and only the stores that hold copies or may receive some. */
  private clusterNow(): Description {
    const { world } = this;
    const { cluster } = this.pd;
    const holding = cluster.stores.filter((_, storeIndex) => {
      const nodeState = world.now.stores[storeIndex]?.nodeState;
      return (
        nodeState !== 'Removed' &&
        (world.peersOn(storeIndex) > 0 || (world.alive[storeIndex] === 1 && nodeState !== 'Removing'))
      );
    });
    const nodes = holding.map(({ node }) => node);
    return withStores({ ...cluster, nodes, regions: undefined }, holding);
  }

  /** Returns the expected unavailable share. A partly repaired store counts by its remaining copies, in steps of a tenth. */
  private unavailableBy(cluster: Description, storeIndexes: readonly number[]): number {
    const tenthsOf = (storeIndex: number) =>
      Math.min(10, Math.ceil((10 * this.world.peersOn(storeIndex)) / (this.silent.get(storeIndex) || 1)));
    const steps = [...new Set([0, ...storeIndexes.map(tenthsOf)])].sort((a, b) => a - b);
    return steps.slice(1).reduce((sum, tenths, at) => {
      const failed = this.nodesAt(storeIndexes.filter((storeIndex) => tenthsOf(storeIndex) >= tenths));
      return sum + ((tenths - (steps[at] ?? 0)) / 10) * this.expected(cluster, failed).unavailable;
    }, 0);
  }

  private strata(isGone: IsGone): Strata {
    const strata: Strata = { lost: [], down: [], served: [] };
    for (const region of this.world.regions) strata[this.stratumOf(region, isGone)].push(region.id);
    return strata;
  }

  private stratumOf(region: Region, isGone: IsGone): keyof Strata {
    if (hasMajority(region, (storeId) => this.world.isUp(storeId))) return 'served';
    return isLost(region, isGone) ? 'lost' : 'down';
  }

  /** Adds an empty Region on the failed stores, to represent the affected Regions that the sample lacks. */
  private addRare(
    strata: Strata,
    stratum: keyof Strata,
    storeIndexes: readonly number[],
    isGone: IsGone,
  ): void {
    const { world } = this;
    const failed = storeIndexes.flatMap((storeIndex) => world.now.stores[storeIndex] ?? []);
    const parents = [...strata.served, ...(stratum === 'lost' ? strata.down : [])];
    const region = rareRegion(
      world.now,
      parents.flatMap((id) => world.regions[id - 1] ?? []),
      failed,
      (candidate) => this.stratumOf(candidate, isGone) === stratum,
    );
    if (region === undefined) return;
    const id = world.splitOff(region.id);
    world.put({ ...region, id, approximateSizeMib: 1 });
    this.ledger.inherit(id, region.id);
    strata[stratum].push(id);
  }

  /**
   * Fixes the few sampled Regions that rounding put on stores that share no Region in the cluster. Each takes the
   * stores of a served Region of its class, so that it causes no outage.
   */
  private replaceStrays(strata: Strata): void {
    const { world } = this;
    if (strata.lost.length > 0 || strata.down.length > strata.served.length * strayShare) return;
    const served = strata.served.flatMap((id) => world.regions[id - 1] ?? []);
    strata.down = strata.down.filter((id) => {
      const like = served.find(({ startKey }) => startKey === world.regions[id - 1]?.startKey);
      if (like === undefined) return true;
      world.put({ ...like, id });
      strata.served.push(id);
      return false;
    });
  }

  /** Scales each group to its calculated share. If only the sample shows an outage, the sample's share is kept. */
  private weigh(strata: Strata, unavailable: number, lost: number): void {
    const shareIn = (ids: readonly number[], share: number) =>
      ids.length === 0 ? 0 : share > 0 ? share : this.shareOf(ids);
    const lostShare = shareIn(strata.lost, lost);
    const downShare = shareIn(strata.down, unavailable - lostShare);
    const hit = lostShare + downShare;
    if (hit === 0) return;
    const scale = strata.served.length === 0 || hit > 1 ? 1 / hit : 1;
    this.scale(strata.lost, lostShare * scale);
    this.scale(strata.down, downShare * scale);
    this.scale(strata.served, 1 - hit * scale);
  }

  private scale(ids: readonly number[], share: number): void {
    const { world } = this;
    const before = this.shareOf(ids);
    for (const id of ids)
      world.reweigh(
        id,
        before > 0 ? (world.weightOf(id) * share) / before : (world.totalWeight * share) / ids.length,
      );
  }

  private shareOf(ids: readonly number[]): number {
    return ids.reduce((sum, id) => sum + this.world.weightOf(id), 0) / (this.world.totalWeight || 1);
  }

  private nodesAt(storeIndexes: readonly number[]): Node[] {
    return storeIndexes.flatMap((storeIndex) => this.pd.cluster.stores[storeIndex]?.node ?? []);
  }
}

/** Returns the smallest number of voters of any class of data. */
function fewestVoters({ classes }: Description): number {
  return Math.min(...classes.map(({ rules }) => voterCount(rules)));
}
