/**
 * Applies the hypothetical failure of `why --fail` to the cluster and its Regions. A store is silent if it sends no
 * heartbeats. A layout is a sample of Regions with the stores of their peers.
 */

import { toEnd } from '../../base/steps';
import type { Region } from '../../engines/placement/model/region';
import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import { serviceWithout } from '../../model/description/failures/service';
import { deadMembers } from '../../model/description/nodes';
import { withoutPeersOfUnknownRules } from '../../model/description/open-peers';
import { withFigures } from '../../model/description/with-stores';
import type { Service } from '../../model/results/service';
import { rareRegion } from '../../simulator/pd/layout/rare-region';
import type { RegionLayout } from '../../simulator/pd/layout/regions';
import { hasMajority, isLost } from '../../simulator/pd/outage';
import { defaultLayout } from '../../simulator/pd/refill';
import { World } from '../../simulator/pd/world';
import type { Circumstances } from '../diagnosis/region-need';
import { expectedOutage } from '../judge/outage';
import { type OutageNow, outageNow } from '../judge/outage-now';

/** The state of PD and TiDB if no node is down. `tidb` is the fraction of the TiDB servers that survive. */
const fullService: Service = { pd: 'quorum', tidb: 1, ok: true };

/** A failed store is taken to have been silent for `max-store-down-time` plus this long. */
const extraSilenceMs = 60_000;

/** The cluster after the hypothetical failure of zero or more failure domains. */
export class Hypothesis {
  /** The cluster with the failed stores down for longer than `max-store-down-time`, and with disk usage filled in. */
  readonly described: Description;
  readonly service: Service;
  readonly circumstances: Circumstances;
  /** The outage that already exists before the hypothetical failure. */
  readonly outage: OutageNow | undefined;
  /** PD's ids of the stores that fail or are already unreachable. */
  private readonly silent: ReadonlySet<number>;
  private layoutCache: RegionLayout | undefined;

  constructor(
    /** The cluster as the files and dumps describe it. */
    readonly today: Description,
    readonly domains: readonly FailedDomain[],
  ) {
    const failedNodes = new Set(domains.flatMap(({ nodes }) => nodes));
    const failed = today.stores.filter(({ node }) => failedNodes.has(node)).map(({ store }) => store.id);
    const silent = today.stores.flatMap(({ node, store }) =>
      absentNodes(today).silent.has(node) ? store.id : [],
    );
    this.outage = outageNow(today);
    this.silent = new Set([...failed, ...silent, ...(this.outage?.removed ?? [])]);
    // `deadMembers` returns the PD members that the files show as down.
    this.service =
      domains.length + deadMembers(today.nodes).length === 0 ? fullService : serviceWithout(today, domains);
    this.circumstances = {
      isHalted: today.view.config.schedule.haltScheduling,
      isPdLost: this.service.pd === 'lost',
      lacksQuorums: (this.outage?.unavailable ?? 0) > 0,
      placed: () => this.layout.regions,
      hypotheticallyFailedIds: new Set(failed),
    };
    this.described = withFailed(
      needsUsageFromLayout(today) ? withUsageFromLayout(today, this.layout) : today,
      this.failedStoreIds,
    );
  }

  /** PD's ids of the stores that fail. */
  get failedStoreIds(): ReadonlySet<number> {
    return this.circumstances.hypotheticallyFailedIds;
  }

  /** The same sampled Regions that the `survive` command uses, computed on first use. */
  get layout(): RegionLayout {
    this.layoutCache ??= withRareOutage(
      this.today,
      toEnd(defaultLayout(this.today)),
      this.failedStoreIds.size > 0 || this.outage ? this.silent : new Set(),
    );
    return this.layoutCache;
  }

  /** True if the answer rests on generated Regions that no dump lists. */
  get usesGeneratedRegions(): boolean {
    return this.layoutCache?.isDumped === false;
  }

  /**
   * Returns the Region as its leader would report it after the stores in `down` have failed. If the Region has no
   * quorum, the result has no leader, whatever PD last recorded. Its peers on all silent stores then count as down.
   */
  regionAfterFailure(region: Region, down: ReadonlySet<number> = this.failedStoreIds): Region {
    const hasQuorum = hasMajority(region, (id) => !this.silent.has(id));
    return afterFailure(
      withoutPeersOfUnknownRules(this.today, region),
      (id) => (hasQuorum ? down : this.silent).has(id),
      hasQuorum,
      Math.round(this.today.view.config.schedule.maxStoreDownMs / 1000),
    );
  }
}

/** Returns the cluster with the stores in `failed` (PD's ids) down for longer than `max-store-down-time`. */
function withFailed(described: Description, failed: ReadonlySet<number>): Description {
  const { nowMs, config } = described.view;
  const lastHeartbeatMs = nowMs - config.schedule.maxStoreDownMs - extraSilenceMs;
  return withFigures(described, ({ store }) =>
    failed.has(store.id) ? { lastHeartbeatMs, leaderCount: 0 } : {},
  );
}

/**
 * Marks the Region's peers on failed stores as down. If the leader failed and a quorum remains, another voter takes
 * over.
 */
function afterFailure(
  region: Region,
  isGone: (storeId: number) => boolean,
  hasQuorum: boolean,
  downSeconds: number,
): Region {
  const lost = region.peers.filter(({ storeId }) => isGone(storeId));
  if (lost.length === 0) return region;
  const firstLiveVoter = region.peers.find(({ role, storeId }) => role !== 'learner' && !isGone(storeId));
  const leader = region.leader !== null && !isGone(region.leader.storeId) ? region.leader : firstLiveVoter;
  const alreadyDownPeerIds = new Set(region.downPeers.map(({ peerId }) => peerId));
  return {
    ...region,
    leader: hasQuorum ? (leader ?? null) : null,
    downPeers: [
      ...region.downPeers,
      ...lost.filter(({ id }) => !alreadyDownPeerIds.has(id)).map(({ id }) => ({ peerId: id, downSeconds })),
    ],
  };
}

/** Returns true if the disk usage must come from the layout: no dump has it, and the amount of data is known. */
function needsUsageFromLayout({ dumps, data }: Description): boolean {
  return !dumps.includes('store') && !data.isAssumed;
}

/** Returns the cluster with each store's disk usage taken from the layout. */
function withUsageFromLayout(described: Description, layout: RegionLayout): Description {
  const world = new World(described, layout);
  return withFigures(described, ({ store }, storeIndex) => {
    const { leaders, peers } = world.figuresOf(storeIndex);
    // Take over the simulated store's figures, but not its rate limit.
    const { limit: _, ...simulatedStore } = world.now.stores[storeIndex] ?? store;
    const leaderSizeMib = peers === 0 ? 0 : Math.round((simulatedStore.regionSizeMib * leaders) / peers);
    return { ...simulatedStore, leaderCount: leaders, leaderSizeMib };
  });
}

/**
 * Adds a rare outage to the sample. The formulas of `survive` may predict an outage of so few Regions that the sample
 * contains none of them. One sampled Region is then moved onto the stores in `failed` (PD's ids). It still represents
 * the same number of real Regions.
 */
function withRareOutage(
  described: Description,
  layout: RegionLayout,
  failed: ReadonlySet<number>,
): RegionLayout {
  const silent = described.stores.filter(({ node, store }) => node.role === 'tikv' && failed.has(store.id));
  if (silent.length < 2) return layout;
  const stores = silent.map(({ store }) => store);
  const ids = new Set(stores.map(({ id }) => id));
  const hasQuorum = (region: Region) => hasMajority(region, (id) => !ids.has(id));
  const hasNoCopy = (region: Region) => isLost(region, (id) => ids.has(id));
  const { unavailable, lost } = expectedOutage(
    described,
    silent.map(({ node }) => node),
  );
  let { regions } = layout;
  // Do this once for Regions without a quorum, and once for Regions without any copy.
  for (const [share, isHit] of [
    [unavailable, (region: Region) => !hasQuorum(region)],
    [lost, hasNoCopy],
  ] as const) {
    if (share === 0 || regions.some(isHit)) continue;
    const rare = rareRegion(described.view, regions.filter(hasQuorum), stores, isHit);
    // Region ids count from 1.
    if (rare !== undefined) regions = regions.with(rare.id - 1, rare);
  }
  return { ...layout, regions };
}
