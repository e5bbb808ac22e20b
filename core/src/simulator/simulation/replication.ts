/**
 * Simulates DR auto-sync, PD's mode of replication between a primary site and a disaster recovery (DR) site. PD
 * switches between the states `sync`, `async_wait`, `async` and `sync_recover`. The stores learn the state from
 * heartbeats, and the state decides whether a commit needs both sites.
 */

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
import type { Reach } from '../../model/network/reach';
import type { Absences } from '../writes/catch-up';
import type { SimulatedProcess } from './event-queue';
import type { Ledger } from './ledger';
import type { Pd } from './pd';

/** The replication state at one moment, and the data that a loss of the primary site would put at risk. */
export interface Exposure {
  readonly tMs: number;
  readonly state: DrState;
  /** Writes since this time may exist only at the primary site. Null if all writes wait for both sites. */
  readonly unsyncedSinceMs: number | null;
  /** True if some Regions have no voter with data at the DR site. Even `sync` does not protect those Regions. */
  readonly lacksDrVoters: boolean;
}

/** The part of `Stage` that DR auto-sync needs. */
interface StagePart {
  /** In each period, `unsynced` measures the writes that wait for the other site. */
  readonly periods: readonly { readonly unsynced: number; readonly reach: Reach | undefined }[];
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

/** While PD rebuilds copies, the writes that wait for the other site are recounted at this interval. */
const recountMs = 5 * 60_000;

export class SimulatedReplication {
  /** The history of states, each with its start time. */
  readonly states: Exposure[] = [];
  /** The state when the last TiKV of the primary site went silent. Undefined while a TiKV of that site is up. */
  primaryLoss: Exposure | undefined;
  private status: DrStatus = firstDrStatus;
  private lastSwitchMs = Number.NEGATIVE_INFINITY;
  /** The status that the stores currently use and confirm. */
  private storesStatus: DrStatus = firstDrStatus;
  private unsyncedSinceMs: number | null = null;
  /** The time from which PD's leader checks the state. It is infinite while PD has no majority. */
  private checksFromMs = 0;
  private wasPrimaryUp: boolean;
  /** The time since which a cut link keeps the heartbeats of the DR site from PD's leader, although its stores run. */
  private unheardSinceMs = never;

  constructor(
    private readonly pd: Pd,
    private readonly config: DrAutoSyncConfig,
    /** Tracks the lag of stores that return from an outage. It is undefined unless writes are simulated. */
    private readonly absences: Absences | undefined,
  ) {
    // Run two steps of the state machine at once. If a site is down before the first event, PD has already gone from
    // `sync` through `async_wait` to `async`.
    for (let steps = 0; steps < 2; steps++) this.storesStatus = this.status = this.nextStatus();
    this.record();
    this.wasPrimaryUp = this.isPrimaryUp;
  }

  /** Returns true if writes to a Region must wait because one of its two sites has no writable voter. */
  blocksWrites({ peers }: Region, writableStoreIds: readonly number[]): boolean {
    const voters = peers.flatMap((peer) => (isLearner(peer) ? [] : peer.storeId));
    // In `sync_recover`, a Region needs both sites only once it has caught up. Assume that every Region has.
    const needsBoth = needsBothSites(this.storesStatus.state, true);
    return needsBoth && this.siteCountOf(writableStoreIds) < Math.min(2, this.siteCountOf(voters));
  }

  /** Returns true if the store with this id is a TiKV of the DR site. */
  isInDr(storeId: number): boolean {
    return this.isTikvIn(storeId, this.config.dr);
  }

  /** Runs the state machine during a simulation. It sleeps until one of PD's timers expires or the cluster changes. */
  *running(stage: StagePart): SimulatedProcess {
    const { periods, ledger } = stage;
    let lastRecount = { copies: 0, atMs: 0 };
    // Rebuilt copies can change which writes wait for a site. After new repairs, recount those writes as soon as PD's
    // patrol of the Regions is idle, or when `recountMs` has passed.
    const needsRecount = () =>
      ledger.repairs.length > lastRecount.copies &&
      (this.pd.patrol.isIdle || stage.nowMs >= lastRecount.atMs + recountMs);
    for (;;) {
      const before = this.storesStatus.state;
      const isUnheard = (periods.at(-1)?.reach?.pausedCommits() ?? 0) > 0;
      this.unheardSinceMs = isUnheard ? Math.min(this.unheardSinceMs, stage.nowMs) : never;
      this.checkState();
      const isRecountDue = needsRecount();
      if (isRecountDue) lastRecount = { copies: ledger.repairs.length, atMs: stage.nowMs };
      const isWaiting = (periods.at(-1)?.unsynced ?? 0) > 0;
      if (before !== this.storesStatus.state || (isRecountDue && isWaiting)) stage.update();
      const lastPeriod = periods.at(-1);
      const returnCountBefore = this.absences?.returnCount;
      yield {
        atMs: this.dueMs,
        until: () =>
          periods.at(-1) !== lastPeriod || needsRecount() || this.absences?.returnCount !== returnCountBefore,
      };
    }
  }

  /** Lets the stores learn PD's state, and lets PD check whether it must switch to another. */
  private checkState(): void {
    const { world, hasMajority, described } = this.pd;
    const { isPrimaryUp } = this;
    if (isPrimaryUp) this.primaryLoss = undefined;
    else if (this.wasPrimaryUp) this.primaryLoss = this.exposure;
    this.wasPrimaryUp = isPrimaryUp;
    if (!hasMajority) this.checksFromMs = never;
    else if (this.checksFromMs === never) this.checksFromMs = world.nowMs + drTimes.firstCheckDelayMs;
    if (hasMajority && world.nowMs >= this.lastSwitchMs + described.raftstore.storeHeartbeatMs)
      this.storesStatus = this.status;
    if (world.nowMs < this.checksFromMs) return;
    const before = this.status;
    this.status = this.nextStatus();
    if (this.status.stateId === before.stateId) return;
    this.lastSwitchMs = world.nowMs;
    if (this.status.state !== before.state) this.record();
  }

  /** Returns the status after one step of PD's state machine. */
  private nextStatus(): DrStatus {
    const { world, described } = this.pd;
    const { stores, nowMs, profile } = world.now;
    const { status, config, storesStatus } = this;
    // `world.nowMs` advances, but the `nowMs` that the state machine gets is fixed. So the start of `async` is
    // expressed as that fixed time minus the time since the switch.
    const asyncStartMs = status.asyncStartMs === null ? null : nowMs - (world.nowMs - this.asyncSinceMs);
    const unheardMs = world.nowMs - this.unheardSinceMs;
    return stepDrAutoSync(
      { ...status, asyncStartMs },
      {
        config,
        profile,
        nowMs,
        // Set each store's Region count to its number of simulated peers. Older versions of PD compare that count
        // with the store's learner count, which includes only simulated peers.
        stores: stores.map((store, storeIndex) => ({
          ...store,
          regionCount: world.peersOn(storeIndex),
          ...(unheardMs > world.silentMs(store.id) &&
            this.isInDr(store.id) && { lastHeartbeatMs: nowMs - unheardMs }),
        })),
        rules: described.rules?.rules ?? [],
        confirmed: new Map(stores.flatMap(({ id }) => (world.isUp(id) ? [[id, storesStatus] as const] : []))),
        areRegionsInSync: status.state === 'sync_recover' && this.areRegionsInSync(),
      },
    );
  }

  private get asyncSinceMs(): number {
    return Math.max(0, this.lastSwitchMs);
  }

  /** The time by which every leader has sent a heartbeat in the new state. */
  private get allLeadersReportedMs(): number {
    const { storeHeartbeatMs, regionHeartbeatMs } = this.pd.described.raftstore;
    return this.lastSwitchMs + storeHeartbeatMs + regionHeartbeatMs;
  }

  /** The time at which the next store will have caught up. Infinite if no store is catching up. */
  private get caughtUpMs(): number {
    const ends = [...(this.absences?.caughtUp.values() ?? [])].map(({ endsMs }) => endsMs);
    return Math.min(...ends.filter((ms) => ms > this.pd.world.nowMs));
  }

  private hasCaughtUp(storeId: number): boolean {
    const { world } = this.pd;
    return (
      world.isUp(storeId) && (this.absences?.behindUntilMs(world.storeIndex(storeId)) ?? 0) <= world.nowMs
    );
  }

  /** Returns true if every Region has reported to PD, in the current state, that both sites have caught up. */
  private areRegionsInSync(): boolean {
    const { regions, nowMs } = this.pd.world;
    const isInSync = ({ leader, peers }: Region) => {
      const caughtUpVoters = peers.filter((peer) => !isLearner(peer) && this.hasCaughtUp(peer.storeId));
      return leader !== null && this.siteCountOf(caughtUpVoters.map(({ storeId }) => storeId)) >= 2;
    };
    const hasReports =
      regions.length > 0 &&
      nowMs >= this.allLeadersReportedMs &&
      this.storesStatus.stateId === this.status.stateId;
    return hasReports && regions.every(isInSync);
  }

  /** The next time at which PD or the stores may switch without any other event. */
  private get dueMs(): number {
    const { world, described, hasMajority } = this.pd;
    const { waitStoreTimeoutMs, waitRecoverTimeoutMs } = this.config;
    const { state, stateId } = this.status;
    const times = [
      this.checksFromMs,
      this.unheardSinceMs + waitStoreTimeoutMs,
      ...described.stores.flatMap(({ store: { id } }) =>
        world.isUp(id) ? [] : world.nowMs - world.silentMs(id) + waitStoreTimeoutMs,
      ),
      stateId === this.storesStatus.stateId
        ? never
        : this.lastSwitchMs + described.raftstore.storeHeartbeatMs,
      state === 'async' ? this.asyncSinceMs + waitRecoverTimeoutMs + drTimes.checkIntervalMs : never,
      ...(state === 'sync_recover' ? [this.allLeadersReportedMs, this.caughtUpMs] : []),
    ];
    return Math.min(...times.filter((ms) => hasMajority && ms > world.nowMs));
  }

  /** Adds the current state to the history. */
  private record(): void {
    const needsBoth = needsBothSites(this.status.state, false);
    this.unsyncedSinceMs = needsBoth ? null : (this.unsyncedSinceMs ?? this.pd.world.nowMs);
    this.states.push(this.exposure);
  }

  private get exposure(): Exposure {
    const { nowMs, regions } = this.pd.world;
    const inDr = new Set(
      this.pd.described.stores.map(({ store }) => store.id).filter((id) => this.isInDr(id)),
    );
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
    return this.pd.described.storeById.get(storeId)?.node.role === 'tikv' && this.siteOf(storeId) === site;
  }

  private siteOf(storeId: number): string {
    const store = this.pd.described.storeById.get(storeId)?.store;
    return store === undefined ? '' : labelValue(store, this.config.labelKey);
  }

  /** Counts the different sites of these stores. A store without the site label is in no site. */
  private siteCountOf(storeIds: readonly number[]): number {
    return new Set(storeIds.flatMap((id) => this.siteOf(id) || [])).size;
  }
}
