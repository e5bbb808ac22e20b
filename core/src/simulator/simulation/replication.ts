/** Simulates DR auto-sync: PD switches its state, stores learn it from heartbeats, and it decides when Regions commit. */

import {
  type DrAutoSyncConfig,
  type DrState,
  type DrStatus,
  drTimes,
  firstDrStatus,
} from '../../engines/placement/dr-auto-sync/status';
import { stepDrAutoSync } from '../../engines/placement/dr-auto-sync/step';
import { isLearner, type Region } from '../../engines/placement/model/region';
import { labelValue } from '../../engines/placement/store/label';
import type { Absences } from '../writes/catch-up';
import type { Process } from './event-queue';
import type { Ledger } from './ledger';
import type { Pd } from './pd';

/** The state at one moment, and the data that the DR site lacks then. */
export interface Exposure {
  readonly tMs: number;
  readonly state: DrState;
  /** Writes since this time may exist only at the primary site. Null if all writes wait for both sites. */
  readonly unsyncedSinceMs: number | null;
  /** True if some Regions have no voter at the DR site, so that no state protects them. */
  readonly lacksDrVoters: boolean;
}

/** The part of `Stage` that DR auto-sync needs. */
interface Surroundings {
  readonly periods: readonly { readonly unsynced: number }[];
  readonly ledger: Ledger;
  readonly nowMs: number;
  update(): void;
}

/**
 * Returns true if a commit needs a voter in both sites. In `sync_recover` that holds only for Regions that have
 * caught up. Source: tikv/tikv components/raftstore/src/store/peer.rs, switch_replication_mode.
 */
function needsBothSites(state: DrState, hasCaughtUp: boolean): boolean {
  return state === 'sync_recover' ? hasCaughtUp : state !== 'async';
}

const never = Number.POSITIVE_INFINITY;

/** The interval at which the writes that wait for a site are recounted during a repair. */
const recountMs = 5 * 60_000;

export class Replication {
  /** The history of states, each with its start time. */
  readonly states: Exposure[] = [];
  /** The state when the last TiKV of the primary site went silent. Undefined while one is up. */
  primaryLoss: Exposure | undefined;
  private status: DrStatus = firstDrStatus;
  private switchedMs = Number.NEGATIVE_INFINITY;
  /** The status that the stores currently use and confirm. */
  private inStores: DrStatus = firstDrStatus;
  private unsyncedSinceMs: number | null = null;
  private looksFromMs = 0;
  private wasPrimaryUp: boolean;

  constructor(
    private readonly pd: Pd,
    private readonly config: DrAutoSyncConfig,
    /** Undefined unless writes are simulated. */
    private readonly absences: Absences | undefined,
  ) {
    // If a site is down before the first event, PD has already passed `async_wait`.
    for (let steps = 0; steps < 2; steps++) this.inStores = this.status = this.next();
    this.record();
    this.wasPrimaryUp = this.isPrimaryUp;
  }

  /** Returns true if writes to a Region wait for a site. `writing` has the ids of the stores whose voters can write. */
  blocks({ peers }: Region, writing: readonly number[]): boolean {
    const voters = peers.flatMap((peer) => (isLearner(peer) ? [] : peer.storeId));
    // In `sync_recover`, only Regions that have caught up wait. Assume that all have.
    const enabled = needsBothSites(this.inStores.state, true);
    return enabled && this.groupsOf(writing) < Math.min(2, this.groupsOf(voters));
  }

  /** Returns true if the store with this id is a TiKV of the DR site. */
  isInDr(storeId: number): boolean {
    return this.isTikvIn(storeId, this.config.dr);
  }

  /** Runs the state machine during a simulation. It sleeps until one of PD's timers expires or the cluster changes. */
  *running(stage: Surroundings): Process {
    const { periods, ledger } = stage;
    let counted = { copies: 0, atMs: 0 };
    const hasRepaired = () =>
      ledger.made.length > counted.copies &&
      (this.pd.patrol.isIdle || stage.nowMs >= counted.atMs + recountMs);
    for (;;) {
      const before = this.inStores.state;
      this.look();
      const isRepaired = hasRepaired();
      if (isRepaired) counted = { copies: ledger.made.length, atMs: stage.nowMs };
      const isWaiting = (periods.at(-1)?.unsynced ?? 0) > 0;
      if (before !== this.inStores.state || (isRepaired && isWaiting)) stage.update();
      const last = periods.at(-1);
      const returns = this.absences?.returns;
      yield {
        atMs: this.dueMs,
        until: () => periods.at(-1) !== last || hasRepaired() || this.absences?.returns !== returns,
      };
    }
  }

  private look(): void {
    const { world, hasMajority, cluster } = this.pd;
    const { isPrimaryUp } = this;
    if (isPrimaryUp) this.primaryLoss = undefined;
    else if (this.wasPrimaryUp) this.primaryLoss = this.exposure;
    this.wasPrimaryUp = isPrimaryUp;
    if (!hasMajority) this.looksFromMs = never;
    else if (this.looksFromMs === never) this.looksFromMs = world.nowMs + drTimes.firstLookMs;
    if (hasMajority && world.nowMs >= this.switchedMs + cluster.raftstore.storeHeartbeatMs)
      this.inStores = this.status;
    if (world.nowMs < this.looksFromMs) return;
    const before = this.status;
    this.status = this.next();
    if (this.status.stateId === before.stateId) return;
    this.switchedMs = world.nowMs;
    if (this.status.state !== before.state) this.record();
  }

  private next(): DrStatus {
    const { world, cluster } = this.pd;
    const { stores, nowMs, profile } = world.now;
    const { status, config, inStores } = this;
    // The clock of PD's view is fixed, so move the remembered start time back instead.
    const asyncStartMs = status.asyncStartMs === null ? null : nowMs - (world.nowMs - this.asyncSinceMs);
    return stepDrAutoSync(
      { ...status, asyncStartMs },
      {
        config,
        profile,
        nowMs,
        // Older versions compare the Region count with the learner count, which includes only simulated peers.
        stores: stores.map((store, storeIndex) => ({ ...store, regionCount: world.peersOn(storeIndex) })),
        rules: cluster.rules?.rules ?? [],
        confirmed: new Map(stores.flatMap(({ id }) => (world.isUp(id) ? [[id, inStores] as const] : []))),
        areRegionsInSync: status.state === 'sync_recover' && this.areRegionsInSync(),
      },
    );
  }

  private get asyncSinceMs(): number {
    return Math.max(0, this.switchedMs);
  }

  /** The time by which every leader has sent a heartbeat in the new state. */
  private get reportedMs(): number {
    const { storeHeartbeatMs, regionHeartbeatMs } = this.pd.cluster.raftstore;
    return this.switchedMs + storeHeartbeatMs + regionHeartbeatMs;
  }

  /** The time at which the next store will have caught up. Infinite if no store is catching up. */
  private get caughtUpMs(): number {
    const ends = [...(this.absences?.caughtUp.values() ?? [])].map(({ endsMs }) => endsMs);
    return Math.min(...ends.filter((ms) => ms > this.pd.world.nowMs));
  }

  private hasCaughtUp(storeId: number): boolean {
    const { world } = this.pd;
    return world.isUp(storeId) && (this.absences?.behindUntilMs(world.place(storeId)) ?? 0) <= world.nowMs;
  }

  /** Returns true if every Region has reported to PD, in the current state, that both sites have caught up. */
  private areRegionsInSync(): boolean {
    const { regions, nowMs } = this.pd.world;
    const isInSync = ({ leader, peers }: Region) => {
      const up = peers.filter((peer) => !isLearner(peer) && this.hasCaughtUp(peer.storeId));
      return leader !== null && this.groupsOf(up.map(({ storeId }) => storeId)) >= 2;
    };
    const hasReports =
      regions.length > 0 && nowMs >= this.reportedMs && this.inStores.stateId === this.status.stateId;
    return hasReports && regions.every(isInSync);
  }

  /** The next time at which PD or the stores may switch without any other event. */
  private get dueMs(): number {
    const { world, cluster, hasMajority } = this.pd;
    const { waitStoreTimeoutMs, waitRecoverTimeoutMs } = this.config;
    const { state, stateId } = this.status;
    const times = [
      this.looksFromMs,
      ...cluster.stores.flatMap(({ store: { id } }) =>
        world.isUp(id) ? [] : world.nowMs - world.silentMs(id) + waitStoreTimeoutMs,
      ),
      stateId === this.inStores.stateId ? never : this.switchedMs + cluster.raftstore.storeHeartbeatMs,
      state === 'async' ? this.asyncSinceMs + waitRecoverTimeoutMs + drTimes.lookMs : never,
      ...(state === 'sync_recover' ? [this.reportedMs, this.caughtUpMs] : []),
    ];
    return Math.min(...times.filter((ms) => hasMajority && ms > world.nowMs));
  }

  private record(): void {
    const enabled = needsBothSites(this.status.state, false);
    this.unsyncedSinceMs = enabled ? null : (this.unsyncedSinceMs ?? this.pd.world.nowMs);
    this.states.push(this.exposure);
  }

  private get exposure(): Exposure {
    const { nowMs, regions } = this.pd.world;
    const inDr = new Set(this.pd.cluster.stores.map(({ store }) => store.id).filter((id) => this.isInDr(id)));
    return {
      tMs: nowMs,
      state: this.status.state,
      unsyncedSinceMs: this.unsyncedSinceMs,
      lacksDrVoters: regions.some(({ peers }) =>
        peers.every((peer) => isLearner(peer) || peer.isWitness || !inDr.has(peer.storeId)),
      ),
    };
  }

  private get isPrimaryUp(): boolean {
    const { world } = this.pd;
    return world.now.stores.some(
      ({ id, nodeState }) =>
        nodeState !== 'Removed' && world.isUp(id) && this.isTikvIn(id, this.config.primary),
    );
  }

  private isTikvIn(storeId: number, site: string): boolean {
    return this.pd.cluster.storeById.get(storeId)?.node.role === 'tikv' && this.siteOf(storeId) === site;
  }

  private siteOf(storeId: number): string {
    const store = this.pd.cluster.storeById.get(storeId)?.store;
    return store === undefined ? '' : labelValue(store, this.config.labelKey);
  }

  /** Counts the commit groups of these stores. Each label value is one group, and a store without the label is in none. */
  private groupsOf(storeIds: readonly number[]): number {
    return new Set(storeIds.flatMap((id) => this.siteOf(id) || [])).size;
  }
}
