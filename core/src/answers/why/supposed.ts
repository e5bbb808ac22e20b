/** Applies the failure that a question of `why` supposes to the cluster and its Regions. */

import { toEnd } from '../../base/steps';
import type { Region } from '../../engines/placement/model/region';
import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import { serviceWithout } from '../../model/description/failures/service';
import { deadMembers } from '../../model/description/nodes';
import { withoutOpenPeers } from '../../model/description/open-peers';
import { withFigures } from '../../model/description/with-stores';
import type { Service } from '../../model/results/service';
import { rareRegion } from '../../simulator/pd/layout/rare-region';
import type { Layout } from '../../simulator/pd/layout/regions';
import { hasMajority, isLost } from '../../simulator/pd/outage';
import { usualLayout } from '../../simulator/pd/refill';
import { World } from '../../simulator/pd/world';
import type { Circumstances } from '../diagnosis/want';
import { expectedOutage } from '../judge/outage';
import { type OutageNow, outageNow } from '../judge/outage-now';

/** The service if nothing fails and no file shows a PD member as down. */
const served: Service = { pd: 'quorum', tidb: 1, ok: true };

/** The time by which the silence of a failed store exceeds `max-store-down-time`. */
const beyondMs = 60_000;

/** The cluster that a question is about, after the failure that the question supposes. */
export class Supposed {
  /** The cluster with the failed stores down for longer than `max-store-down-time`, and with disk usage filled in. */
  readonly cluster: Description;
  readonly service: Service;
  readonly circumstances: Circumstances;
  /** The outage that already exists before the supposed failure. */
  readonly outage: OutageNow | undefined;
  /** PD's ids of the stores that fail or are already unreachable. */
  private readonly silent: ReadonlySet<number>;
  private laidOut: Layout | undefined;

  constructor(
    /** The cluster as the files and dumps describe it. */
    readonly whole: Description,
    readonly domains: readonly FailedDomain[],
  ) {
    const gone = new Set(domains.flatMap(({ nodes }) => nodes));
    const failed = whole.stores.filter(({ node }) => gone.has(node)).map(({ store }) => store.id);
    const silent = whole.stores.flatMap(({ node, store }) =>
      absentNodes(whole).silent.has(node) ? store.id : [],
    );
    this.outage = outageNow(whole);
    this.silent = new Set([...failed, ...silent, ...(this.outage?.removed ?? [])]);
    this.service =
      domains.length + deadMembers(whole.nodes).length === 0 ? served : serviceWithout(whole, domains);
    this.circumstances = {
      isHalted: whole.view.config.schedule.haltScheduling,
      isPdLost: this.service.pd === 'lost',
      lacksQuorums: (this.outage?.unavailable ?? 0) > 0,
      placed: () => this.layout.regions,
      supposed: new Set(failed),
    };
    this.cluster = withFailed(isToBeFilled(whole) ? filled(whole, this.layout) : whole, this.failed);
  }

  /** PD's ids of the stores that fail. */
  get failed(): ReadonlySet<number> {
    return this.circumstances.supposed;
  }

  /** The same Regions that `survive` uses, laid out on first use. */
  get layout(): Layout {
    this.laidOut ??= withRareOutage(
      this.whole,
      toEnd(usualLayout(this.whole)),
      this.failed.size > 0 || this.outage ? this.silent : new Set(),
    );
    return this.laidOut;
  }

  /** True if the answer rests on generated Regions that no dump lists. */
  get hasMade(): boolean {
    return this.laidOut?.isDumped === false;
  }

  /**
   * Returns the Region as its leader reports it once the stores in `down` have failed. Without a quorum it has no
   * leader, whatever PD's last record says.
   */
  after(region: Region, down: ReadonlySet<number> = this.failed): Region {
    const hasQuorum = hasMajority(region, (id) => !this.silent.has(id));
    return afterFailure(
      withoutOpenPeers(this.whole, region),
      (id) => (hasQuorum ? down : this.silent).has(id),
      hasQuorum,
      Math.round(this.whole.view.config.schedule.maxStoreDownMs / 1000),
    );
  }
}

/** Returns the cluster with the stores in `failed` (PD's ids) down for longer than `max-store-down-time`. */
function withFailed(cluster: Description, failed: ReadonlySet<number>): Description {
  const { nowMs, config } = cluster.view;
  const lastHeartbeatMs = nowMs - config.schedule.maxStoreDownMs - beyondMs;
  return withFigures(cluster, ({ store }) =>
    failed.has(store.id) ? { lastHeartbeatMs, leaderCount: 0 } : {},
  );
}

/** Returns the Region with its peers on the failed stores marked down. Another voter leads if `hasQuorum` is true. */
function afterFailure(
  region: Region,
  isGone: (storeId: number) => boolean,
  hasQuorum: boolean,
  downSeconds: number,
): Region {
  const lost = region.peers.filter(({ storeId }) => isGone(storeId));
  if (lost.length === 0) return region;
  const next = region.peers.find(({ role, storeId }) => role !== 'learner' && !isGone(storeId));
  const kept = region.leader !== null && !isGone(region.leader.storeId) ? region.leader : next;
  const known = new Set(region.downPeers.map(({ peerId }) => peerId));
  return {
    ...region,
    leader: hasQuorum ? (kept ?? null) : null,
    downPeers: [
      ...region.downPeers,
      ...lost.filter(({ id }) => !known.has(id)).map(({ id }) => ({ peerId: id, downSeconds })),
    ],
  };
}

/** Returns true if the disk usage must come from the layout: no dump has it, and the amount of data is known. */
function isToBeFilled({ dumps, data }: Description): boolean {
  return !dumps.includes('store') && !data.isAssumed;
}

/** Returns the cluster with each store's disk usage taken from the layout. */
function filled(cluster: Description, layout: Layout): Description {
  const world = new World(cluster, layout);
  return withFigures(cluster, ({ store }, place) => {
    const { leaders, peers } = world.momentOf(place);
    const { limit: _, ...seen } = world.now.stores[place] ?? store;
    const leaderSizeMib = peers === 0 ? 0 : Math.round((seen.regionSizeMib * leaders) / peers);
    return { ...seen, leaderCount: leaders, leaderSizeMib };
  });
}

/**
 * Makes the sample show an outage that `survive` calculates but the sample misses: one sampled Region moves onto the
 * stores in `failed`, by PD's ids, and keeps its weight.
 */
function withRareOutage(cluster: Description, layout: Layout, failed: ReadonlySet<number>): Layout {
  const silent = cluster.stores.filter(({ node, store }) => node.role === 'tikv' && failed.has(store.id));
  if (silent.length < 2) return layout;
  const stores = silent.map(({ store }) => store);
  const ids = new Set(stores.map(({ id }) => id));
  const isServed = (region: Region) => hasMajority(region, (id) => !ids.has(id));
  const isGone = (region: Region) => isLost(region, (id) => ids.has(id));
  const { unavailable, lost } = expectedOutage(
    cluster,
    silent.map(({ node }) => node),
  );
  let { regions } = layout;
  for (const [share, isHit] of [
    [unavailable, (region: Region) => !isServed(region)],
    [lost, isGone],
  ] as const) {
    if (share === 0 || regions.some(isHit)) continue;
    const rare = rareRegion(cluster.view, regions.filter(isServed), stores, isHit);
    if (rare !== undefined) regions = regions.with(rare.id - 1, rare);
  }
  return { ...layout, regions };
}
