/**
 * Weights the simulated Regions so that an outage has the size that the `survive` command calculates.
 *
 * A sample alone is too coarse. For example, two of 150 stores have 0.04 % of the Regions in common, and the sample
 * often has none of these Regions. So the simulated Regions are grouped by outcome into *strata*, and each stratum is
 * scaled to its calculated share.
 */

import { isLearner, type Region } from '../../engines/placement/model/region';
import { voterCount } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import { withStores } from '../../model/description/with-stores';
import { rareRegion } from '../pd/layout/rare-region';
import { hasMajority, isLost } from '../pd/outage';
import type { World } from '../pd/world';
import type { Ledger } from './ledger';
import type { Pd } from './pd';

/**
 * Returns the shares of all Regions, 0..1, that lose their quorum (`unavailable`) or all voters (`lost`) if these
 * TiKV stores fail. The others lack a voter (`degraded`), or are `intact`.
 */
export type ExpectedOutage = (
  described: Description,
  failed: readonly Node[],
) => Readonly<Record<'unavailable' | 'lost' | 'degraded' | 'intact', number>>;

/** Returns true if a store's disk is permanently lost. */
type IsGone = (storeId: number) => boolean;

/** The ids of the simulated Regions by outcome. Those in `down` have no quorum, but are not lost. */
type Strata = Record<'lost' | 'down' | 'served', number[]>;

/**
 * The number of affected Regions from which the sample is accurate enough by itself, with an error of about 20 %. It
 * applies only after PD has moved copies.
 */
const minTrustedRegions = 25;

/**
 * The largest share of the sampled Regions that may be treated as strays. A stray is a rounding artifact of the sample:
 * a Region on a combination of stores that no real Region has.
 */
const maxStrayShare = 0.01;

export class Reweighting {
  private readonly world: World;
  /** True once PD has added or removed a copy, or a recovery has removed a store. */
  hasMoved = false;
  /** The number of simulated copies that each silent TiKV store had when it stopped answering, by store index. */
  private copiesWhenSilenced = new Map<number, number>();
  /** Identifies which stores were silent or lost at the last adjustment of the weights. */
  private lastKey = '';

  constructor(
    private readonly start: Description,
    private readonly pd: Pd,
    private readonly ledger: Ledger,
    private readonly expected: ExpectedOutage,
  ) {
    this.world = pd.world;
    pd.listeners.add((_, { source, target }) => {
      // `source` gives up a copy and `target` receives one. Both are store indexes, or -1 if there is no such store.
      this.hasMoved ||= source >= 0 || target >= 0;
    });
  }

  /** Adjusts the weights. Call it after stores have gone silent or returned, and before the Regions elect new leaders. */
  adjustWeights(isGone: IsGone): void {
    const { world, copiesWhenSilenced: silentBefore } = this;
    const { stores } = this.pd.described;
    // Removing a store in a recovery also sets `hasMoved`, because the outage can then no longer be calculated from the
    // initial cluster. `world.now` is PD's current view of the stores.
    const isRemoved = (storeIndex: number) => world.now.stores[storeIndex]?.nodeState === 'Removed';
    const silentIndexes = [...stores.keys()].filter(
      (storeIndex) => world.alive[storeIndex] === 0 && stores[storeIndex]?.node.role === 'tikv',
    );
    const goneIndexes = silentIndexes.filter((storeIndex) => isGone(stores[storeIndex]?.store.id ?? 0));
    const key = `${silentIndexes} ${goneIndexes}`;
    if (key === this.lastKey) return;
    this.lastKey = key;
    this.copiesWhenSilenced = new Map(
      silentIndexes.map((storeIndex) => [
        storeIndex,
        silentBefore.get(storeIndex) ?? world.peersOn(storeIndex),
      ]),
    );
    this.hasMoved ||= silentIndexes.some(isRemoved);
    if (silentIndexes.length === 0) return;
    // One silent store causes no outage if every Region has three voters or more.
    const isHarmless = silentIndexes.length === 1 && fewestVoters(this.pd.described) > 2;
    const serves = (region: Region) =>
      world.liveCopiesOf(region) === region.peers.length || this.stratumOf(region, isGone) === 'served';
    if (isHarmless && world.regions.every(serves)) return;
    const strata = this.strata(isGone);
    const calculated = this.hasMoved ? undefined : this.expected(this.start, this.nodesAt(silentIndexes));
    const { unavailable, lost } = calculated
      ? { ...calculated, lost: this.expected(this.start, this.nodesAt(goneIndexes)).lost }
      : this.estimateOutage(strata, silentBefore, goneIndexes);
    if (unavailable === 0 && !this.hasMoved) this.replaceStrays(strata);
    if (lost > 0 && strata.lost.length === 0) this.addRareRegion(strata, 'lost', goneIndexes, isGone);
    if (unavailable > lost && strata.down.length === 0)
      this.addRareRegion(strata, 'down', silentIndexes, isGone);
    this.weigh(strata, unavailable, lost);
    if (calculated && unavailable > 0) this.weighServed(strata.served, calculated);
  }

  /** Divides the weight of the served Regions between those that lack a voter and the others, as calculated. */
  private weighServed(ids: readonly number[], { degraded, intact }: ReturnType<ExpectedOutage>): void {
    const { world } = this;
    const isIntact = (id: number) =>
      world.regions[id - 1]?.peers.every((peer) => isLearner(peer) || world.isUp(peer.storeId));
    const [intactIds, degradedIds] = [ids.filter(isIntact), ids.filter((id) => !isIntact(id))];
    // If the rules ask for more voters than PD can place, no Region counts as intact, apart from a rounding error.
    if (intactIds.length === 0 || degradedIds.length === 0 || Math.min(degraded, intact) < 1e-9) return;
    const factor = this.shareOf(ids) / (degraded + intact);
    this.scale(intactIds, intact * factor);
    this.scale(degradedIds, degraded * factor);
  }

  /** Estimates the outage after copies have moved. Uses the sample if it has enough affected Regions. */
  private estimateOutage(
    strata: Strata,
    silentBefore: ReadonlyMap<number, number>,
    goneIndexes: readonly number[],
  ) {
    const described = this.clusterNow();
    const silentIndexes = [...this.copiesWhenSilenced.keys()];
    const affected = [...strata.lost, ...strata.down];
    // Regions without a leader were already down, and keep their share. The share of the newly affected Regions is
    // calculated, unless the sample has enough of them.
    const alreadyDown = affected.filter((id) => this.world.regions[id - 1]?.leader === null);
    const newlyDown = affected.filter((id) => this.world.regions[id - 1]?.leader !== null);
    const earlierIndexes =
      alreadyDown.length === 0 ? [] : silentIndexes.filter((storeIndex) => silentBefore.has(storeIndex));
    const calculatedIncrease =
      newlyDown.length >= minTrustedRegions
        ? 0
        : this.unavailableBy(described, silentIndexes) - this.unavailableBy(described, earlierIndexes);
    const unavailable = Math.min(
      1,
      this.shareOf(alreadyDown) + (calculatedIncrease > 0 ? calculatedIncrease : this.shareOf(newlyDown)),
    );
    const lost =
      strata.lost.length >= minTrustedRegions ? 0 : this.expected(described, this.nodesAt(goneIndexes)).lost;
    return { unavailable, lost: Math.min(unavailable, lost || this.shareOf(strata.lost)) };
  }

  /** Returns the cluster with the current settings, and only the stores that hold copies or may receive some. */
  private clusterNow(): Description {
    const { world } = this;
    const { described } = this.pd;
    const holding = described.stores.filter((_, storeIndex) => {
      const nodeState = world.now.stores[storeIndex]?.nodeState;
      return (
        nodeState !== 'Removed' &&
        (world.peersOn(storeIndex) > 0 || (world.alive[storeIndex] === 1 && nodeState !== 'Removing'))
      );
    });
    const nodes = holding.map(({ node }) => node);
    return withStores({ ...described, nodes, regions: undefined, fewCopies: undefined }, holding);
  }

  /**
   * Returns the share of Regions that are expected to be unavailable if these stores fail. A store whose copies are
   * partly rebuilt elsewhere counts only by the fraction that remains on it, rounded up to tenths.
   */
  private unavailableBy(described: Description, storeIndexes: readonly number[]): number {
    const tenthsOf = (storeIndex: number) =>
      Math.min(
        10,
        Math.ceil((10 * this.world.peersOn(storeIndex)) / (this.copiesWhenSilenced.get(storeIndex) || 1)),
      );
    // Sum the outage in layers. For example, if store A keeps 3 tenths of its copies and B keeps all, the result is 0.3
    // × outage(A, B) + 0.7 × outage(B).
    const steps = [...new Set([0, ...storeIndexes.map(tenthsOf)])].sort((a, b) => a - b);
    return steps.slice(1).reduce((sum, tenths, index) => {
      const failed = this.nodesAt(storeIndexes.filter((storeIndex) => tenthsOf(storeIndex) >= tenths));
      return sum + ((tenths - (steps[index] ?? 0)) / 10) * this.expected(described, failed).unavailable;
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
  private addRareRegion(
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

  /** Moves each stray to the same stores as a served Region of its data class, so that it causes no outage. */
  private replaceStrays(strata: Strata): void {
    const { world } = this;
    if (strata.lost.length > 0 || strata.down.length > strata.served.length * maxStrayShare) return;
    const served = strata.served.flatMap((id) => world.regions[id - 1] ?? []);
    strata.down = strata.down.filter((id) => {
      const servedRegion = served.find(({ startKey }) => startKey === world.regions[id - 1]?.startKey);
      if (servedRegion === undefined) return true;
      world.put({ ...servedRegion, id });
      strata.served.push(id);
      return false;
    });
  }

  /**
   * Scales each stratum to its calculated share. If the calculation gives 0 for a stratum that has Regions, the
   * stratum keeps the share that it has in the sample.
   */
  private weigh(strata: Strata, unavailable: number, lost: number): void {
    const shareIn = (ids: readonly number[], share: number) =>
      ids.length === 0 ? 0 : share > 0 ? share : this.shareOf(ids);
    const lostShare = shareIn(strata.lost, lost);
    const downShare = shareIn(strata.down, unavailable - lostShare);
    const affectedShare = lostShare + downShare;
    if (affectedShare === 0) return;
    // Scale the affected shares to a total of 1 if they exceed it, or if no Region is served.
    const factor = strata.served.length === 0 || affectedShare > 1 ? 1 / affectedShare : 1;
    this.scale(strata.lost, lostShare * factor);
    this.scale(strata.down, downShare * factor);
    this.scale(strata.served, 1 - affectedShare * factor);
  }

  private scale(ids: readonly number[], share: number): void {
    const { world } = this;
    const oldShare = this.shareOf(ids);
    for (const id of ids)
      world.reweigh(
        id,
        oldShare > 0 ? (world.weightOf(id) * share) / oldShare : (world.totalWeight * share) / ids.length,
      );
  }

  private shareOf(ids: readonly number[]): number {
    return ids.reduce((sum, id) => sum + this.world.weightOf(id), 0) / (this.world.totalWeight || 1);
  }

  private nodesAt(storeIndexes: readonly number[]): Node[] {
    return storeIndexes.flatMap((storeIndex) => this.pd.described.stores[storeIndex]?.node ?? []);
  }
}

/** Returns the smallest number of voters of any class of data. */
function fewestVoters({ classes }: Description): number {
  return Math.min(...classes.map(({ rules }) => voterCount(rules)));
}
