import { toEnd } from '../../base/steps';
import type { Region } from '../../engines/placement/model/region';
import { isForTiflash } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failures/failure-domain';
import { serviceWithout } from '../../model/description/failures/service-without';
import { deadMembers } from '../../model/description/nodes';
import { withFigures } from '../../model/description/with-stores';
import type { Service } from '../../model/results/results';
import { rareRegion } from '../../simulator/pd/layout/rare-region';
import type { Layout } from '../../simulator/pd/layout/regions';
import { hasMajority, isLost } from '../../simulator/pd/outage';
import { refilling } from '../../simulator/pd/refill';
import { World } from '../../simulator/pd/world';
import type { Circumstances } from '../diagnosis/want';
import { expectedOutage } from '../survive/outage';

/** Nothing fails, and no file shows a PD member as down. */
const served: Service = { pd: 'quorum', tidb: 1, ok: true };

/** How long past `max-store-down-time` a failed store has been silent. */
const beyondMs = 60_000;

/** The cluster that a question is about, without what is supposed to fail. */
export class Supposed {
  /** What fails has been gone for longer than `max-store-down-time`; disks are as full as Regions make them. */
  readonly cluster: Description;
  readonly service: Service;
  readonly circumstances: Circumstances;
  private laidOut: Layout | undefined;

  constructor(
    /** As the files and dumps have it. */
    readonly whole: Description,
    readonly domains: readonly FailedDomain[],
  ) {
    const gone = new Set(domains.flatMap(({ nodes }) => nodes));
    const failed = whole.stores.filter(({ node }) => gone.has(node)).map(({ store }) => store.id);
    this.service =
      domains.length + deadMembers(whole.nodes).length === 0 ? served : serviceWithout(whole, domains);
    this.circumstances = {
      isHalted: whole.view.config.schedule.haltScheduling,
      isPdLost: this.service.pd === 'lost',
      placed: () => this.layout.regions,
      supposed: new Set(failed),
    };
    this.cluster = withFailed(isToBeFilled(whole) ? filled(whole, this.layout) : whole, this.failed);
  }

  /** PD's ids of the stores that fail. */
  get failed(): ReadonlySet<number> {
    return this.circumstances.supposed;
  }

  /** The Regions that `survive` has, made when they are asked for. */
  get layout(): Layout {
    this.laidOut ??= withRareOutage(this.whole, toEnd(refilling(this.whole)).layout, this.failed);
    return this.laidOut;
  }

  /** Whether an answer rests on Regions that no dump lists. */
  get hasMade(): boolean {
    return this.laidOut?.isDumped === false;
  }

  /** As its leader, if there is one, tells PD. */
  after(region: Region, silent: ReadonlySet<number> = this.failed): Region {
    return afterFailure(
      withoutOpenPeers(this.whole, region),
      silent,
      Math.round(this.whole.view.config.schedule.maxStoreDownMs / 1000),
    );
  }
}

/** Peers that unknown rules have placed are left out: the known rules would take them for orphans. */
function withoutOpenPeers(cluster: Description, region: Region): Region {
  if (cluster.standings.rules !== 'unknown' || cluster.regions === undefined) return region;
  if (cluster.view.rules.rulesFor(region.startKey, region.endKey).some(isForTiflash)) return region;
  const peers = region.peers.filter(({ storeId }) => cluster.storeById.get(storeId)?.node.role !== 'tiflash');
  return peers.length === region.peers.length ? region : { ...region, peers };
}

/** The cluster with the stores in `failed`, by PD's ids, down for longer than `max-store-down-time`. */
function withFailed(cluster: Description, failed: ReadonlySet<number>): Description {
  const { nowMs, config } = cluster.view;
  const lastHeartbeatMs = nowMs - config.schedule.maxStoreDownMs - beyondMs;
  return withFigures(cluster, ({ store }) =>
    failed.has(store.id) ? { lastHeartbeatMs, leaderCount: 0 } : {},
  );
}

/** The Region with its peers on the failed stores down. Another voter leads if a majority is left. */
function afterFailure(region: Region, failed: ReadonlySet<number>, downSeconds: number): Region {
  const isGone = ({ storeId }: { readonly storeId: number }) => failed.has(storeId);
  const lost = region.peers.filter(isGone);
  if (lost.length === 0) return region;
  const voters = region.peers.filter(({ role }) => role !== 'learner');
  const left = voters.filter((peer) => !isGone(peer));
  const hasQuorum = left.length * 2 > voters.length;
  const kept = region.leader !== null && !isGone(region.leader) ? region.leader : left[0];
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

/** Whether disk usage must come from the layout: no dump has it, and the amount of data is known. */
function isToBeFilled({ dumps, data }: Description): boolean {
  return !dumps.includes('store') && !data.isAssumed;
}

/** The cluster with each store's disk usage taken from the layout. */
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
  const silent = cluster.stores.filter(
    ({ node, store, state }) => node.role === 'tikv' && (failed.has(store.id) || state === 'Down'),
  );
  if (failed.size === 0 || silent.length < 2) return layout;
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
