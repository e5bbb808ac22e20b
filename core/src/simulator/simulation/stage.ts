/** Holds the state of a simulation: the cluster, PD, the active failures, and the record of what happened. */

import { type RandomStream, randomStream } from '../../base/random';
import type { Interval } from '../../base/units/quantity';
import type { StoreFailure } from '../../engines/elections/questions';
import { prepareTimeoutMs } from '../../engines/placement/member/prepared';
import { isVoter, type Region } from '../../engines/placement/model/region';
import type { RemovalRefusal } from '../../engines/placement/store/life-cycle';
import { disconnectedAfterMs } from '../../engines/placement/store/state';
import type { RecoveryStage } from '../../engines/raft/tikv/unsafe-recovery';
import type { Description } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import { serviceWithout } from '../../model/description/failures/service';
import type { Node } from '../../model/description/nodes';
import { areConnected } from '../../model/network/cuts';
import { isCutAffecting, type Reach } from '../../model/network/reach';
import type { Service } from '../../model/results/service';
import type { RegionLayout } from '../pd/layout/regions';
import { elect, type Outage, outageOf } from '../pd/outage';
import type { PaceLimit } from '../pd/pace';
import type { AppliedOperator } from '../pd/patrol';
import type { StoreFigures } from '../pd/store-figures';
import type { World } from '../pd/world';
import { Writes } from '../writes/writes';
import { type BlockedRequests, blockedRequestsOf, tiflashOutageShare } from './blocked-requests';
import { EventQueue, type SimulatedWait } from './event-queue';
import { Faults } from './faults';
import { Gaps } from './gaps';
import { Ledger } from './ledger';
import { Pd } from './pd';
import { type PlacedDataOf, ReachCache, withPdAfterCuts } from './reaches';
import { RegionHistory } from './region-history';
import { SimulatedReplication } from './replication';
import { type ExpectedOutage, Reweighting } from './reweighting';
import { nodesIn, type Operation, type Script, type ScriptStep, silences } from './script/script';
import { WriteSteps } from './writing';

/** The state of the cluster from one change to the next. Answers are computed from these records after the simulation. */
export interface Period extends Outage, BlockedRequests {
  readonly tMs: number;
  /** The cluster with the settings, rules and labels of this period. It also has the nodes that are not members. */
  readonly settings: Description;
  /** True if the copies are no longer where they were at the start. */
  readonly haveCopiesMoved: boolean;
  /** The nodes of the cluster (`members`), and those of them that respond (`serving`). */
  readonly members: readonly Node[];
  readonly serving: readonly Node[];
  /** The nodes whose disks the script has destroyed. A node that was down before may still have its disk. */
  readonly destroyed: readonly Node[];
  /** The failure domains that do not respond. */
  readonly domains: readonly FailedDomain[];
  /** Whether PD, TiDB and the other services can still answer. */
  readonly service: Service;
  /** Who reaches whom. It is undefined unless a link is cut, or a partition has cut nodes off. */
  readonly reach: Reach | undefined;
  /** The share of the application's requests that fail because a hop crosses a cut. */
  readonly behindCut: Interval | undefined;
  /** Among the Regions that have TiFlash copies, the share with all of those copies down. */
  readonly tiflashOutage: number;
  /** The leaders after the elections, and the copies, by store index. */
  readonly leaders: readonly number[];
  readonly peers: readonly number[];
  /** The simulated Regions without a quorum. */
  readonly offline: readonly Region[];
}

/** Something that the cluster does by itself, for the timeline. */
export interface StageEvent {
  readonly tMs: number;
  /**
   * The kind of event. The less obvious kinds are:
   * - `stuck`: a hanging store reports itself as slow.
   * - `reported`: leaders report the down peers.
   * - `handsOver`: a full store transfers its leaders.
   * - `timeJumps`, `timeStands` and `timeRuns`: what PD's timestamps do under a wrong clock.
   * - `timeout`: an eviction before a restart times out.
   */
  readonly what:
    | 'disconnected'
    | 'stuck'
    | 'reported'
    | 'down'
    | 'slow'
    | 'fast'
    | 'handsOver'
    | 'hasSpace'
    | 'timeJumps'
    | 'timeStands'
    | 'timeRuns'
    | 'timeout'
    | 'restarted'
    | 'tombstone';
  /** The node or failure domain that the event is about. */
  readonly subject: string;
  /** The step that caused the event. */
  readonly step: ScriptStep;
}

/** The progress of an operation. */
export interface OperationProgress {
  readonly operation: Operation;
  startsMs: number | undefined;
  endsMs: number | undefined;
  refusal:
    | RemovalRefusal
    | RecoveryRefusal
    | 'address-in-use'
    | 'address-buried'
    | 'last-pd'
    | 'unreachable'
    | undefined;
  /** The moves of simulated copies that the operation caused. */
  readonly moves: AppliedOperator[];
  /** The number of simulated leaders that the operation moved. */
  leaders: number;
  /** The limit that delayed the moves most. */
  limit: PaceLimit | undefined;
  /** Stores whose leader eviction timed out, so that they were restarted with leaders on them. */
  readonly timedOut: Node[];
  /** For a restart, the down node that it waits for or cannot reach. For an unsafe recovery, the store that blocks it. */
  waitsFor: Node | undefined;
  /** The used share of the fullest TiKV disk at the end of the operation. */
  fill: number | undefined;
}

/** The reason why a recovery is refused. `recovery-timeout` and `no-pd` can also end a recovery that has started. */
export type RecoveryRefusal = 'no-pd' | 'store-up' | 'recovery-running' | 'recovery-timeout' | 'no-recovery';

/**
 * An unsafe recovery that PD has accepted. The shares below are of all Regions, 0..1, and stay 0 until the recovery
 * finishes.
 */
export interface UnsafeRecovery {
  readonly stages: { readonly tMs: number; readonly stage: RecoveryStage }[];
  isRunning: boolean;
  /** The share of Regions whose leader was forced. They continue from a copy that may lack confirmed writes. */
  forced: number;
  /** The share of Regions without any copy, which are recreated empty. */
  emptied: number;
}

/** What a simulation asks the judge of losses, so that both give the same shares. */
export interface SimulationJudge {
  readonly expectedOutage: ExpectedOutage;
  readonly placedData: PlacedDataOf;
}

export class Stage {
  readonly pd: Pd;
  readonly world: World;
  /** The record of the repair. */
  readonly ledger: Ledger;
  /** The periods in which Regions have no leader. */
  readonly gaps: Gaps;
  readonly queue = new EventQueue();
  readonly faults = new Faults();
  readonly reaches: ReachCache;
  readonly periods: Period[] = [];
  readonly events: StageEvent[] = [];
  /** The operators that have changed the number of a Region's voters, and any later ones for those Regions. */
  readonly voterChanges: AppliedOperator[] = [];
  /** The unsafe recoveries that PD has accepted. */
  readonly recoveries = new Map<ScriptStep, UnsafeRecovery>();
  /** Undefined unless writes are simulated. */
  readonly writing: WriteSteps | undefined;
  /** Undefined unless the cluster uses DR auto-sync. */
  readonly replication: SimulatedReplication | undefined;
  /** Undefined unless example Regions are asked for. */
  readonly history: RegionHistory | undefined;
  /** Nodes that have joined and not left. */
  readonly members: Set<Node>;
  /** The initial figures of each store, by store index. */
  readonly before: readonly StoreFigures[];
  /** The stores that are down from the start, according to a dump. Excludes stores that the script takes down. */
  private readonly downBefore: ReadonlySet<Node>;
  private readonly storeIndexByNode: ReadonlyMap<Node, number>;
  private readonly random: RandomStream;
  /** Adjusts the weights of the sampled Regions, so that an outage has the size that the `survive` command calculates. */
  private readonly reweighting: Reweighting;

  constructor(
    readonly script: Script,
    layout: RegionLayout,
    judge: SimulationJudge,
  ) {
    const { start, described, steps, seed } = script;
    this.pd = new Pd(described, layout, seed);
    this.world = this.pd.world;
    this.members = new Set(start.nodes);
    this.storeIndexByNode = new Map(described.stores.map(({ node }, storeIndex) => [node, storeIndex]));
    const writes = script.writing && new Writes(this.world, this.pd.pace, layout, script.writing, script);
    this.before = described.stores.map((_, storeIndex) => this.world.figuresOf(storeIndex));
    const failing = new Set(
      steps.flatMap((step) => (step.kind === 'fail' && silences(step) ? nodesIn(step.domains) : [])),
    );
    for (const [node, storeIndex] of this.storeIndexByNode) {
      if (!this.members.has(node)) this.world.change(storeIndex, { nodeState: 'Removed' });
      // If the script takes a store down, the store starts as up. A dump taken after the failure shows it as down, but
      // the simulation begins before the failure.
      if (failing.has(node)) this.world.setUp(storeIndex, true);
    }
    this.downBefore = new Set(
      [...this.storeIndexByNode].flatMap(([node, storeIndex]) =>
        this.world.alive[storeIndex] === 1 ? [] : [node],
      ),
    );
    this.reaches = new ReachCache(script, this.faults, judge.placedData);
    this.ledger = new Ledger(this.world);
    this.pd.listeners.add((region, done, isRepair) => this.ledger.note(region, done, isRepair));
    const resizedIds = new Set<number>();
    this.pd.listeners.add(({ id, peers }, done) => {
      if (peers.filter(isVoter).length !== done.after.peers.filter(isVoter).length) resizedIds.add(id);
      if (resizedIds.has(id)) this.voterChanges.push(done);
    });
    this.reweighting = new Reweighting(start, this.pd, this.ledger, judge.expectedOutage);
    this.writing = writes && new WriteSteps(this, writes);
    this.gaps = new Gaps(described, seed);
    this.random = randomStream(seed, 'election');
    // A store that is down from the start has already lost its leaders. Elect new ones now, so that no request waits
    // for them.
    if (this.downBefore.size > 0) elect(this.world, this.random);
    this.history = script.regions ? new RegionHistory(this.pd) : undefined;
    this.replication =
      described.requests.drAutoSync &&
      new SimulatedReplication(this.pd, described.requests.drAutoSync, writes?.absences);
  }

  get nowMs(): number {
    return this.world.nowMs;
  }

  /** Returns a wait that ends `ms` from now. */
  after(ms: number): SimulatedWait {
    return { atMs: this.nowMs + ms };
  }

  /** Returns a store's index in the description, or undefined for a node that holds no Regions. */
  storeIndexOf(node: Node): number | undefined {
    return this.storeIndexByNode.get(node);
  }

  /** Returns the stores among `nodes`, each with its index. */
  storesOf(nodes: Iterable<Node>): { readonly node: Node; readonly storeIndex: number }[] {
    return [...nodes].flatMap((node) => {
      const storeIndex = this.storeIndexByNode.get(node);
      return storeIndex === undefined ? [] : [{ node, storeIndex }];
    });
  }

  isSilent(node: Node): boolean {
    return this.downBefore.has(node) || this.faults.nodesWith(silences).has(node);
  }

  /** Adds an event to the timeline. */
  note(what: StageEvent['what'], step: ScriptStep, subject = step.subject, tMs = this.nowMs): void {
    this.events.push({ tMs, what, subject, step });
  }

  /**
   * Runs elections and starts a new period. Call it after any change of faults, members or leaders. `loss` says how
   * leaders were lost, such as by a crash.
   */
  update(loss: StoreFailure = 'silence'): void {
    const { world, pd, faults, nowMs } = this;
    world.effort.add('region', world.regions.length);
    this.writing?.beforeEvent();
    const domains = faults.silentDomains;
    const silent = new Set([...this.downBefore, ...nodesIn(domains)]);
    const members = [...this.members];
    const serving = members.filter((node) => !silent.has(node));
    const reach = this.reaches.during({ members, serving });
    const service = withPdAfterCuts(serviceWithout({ ...pd.described, nodes: members }, domains), reach);
    // If PD has just regained its majority, its new leader waits for the Regions' heartbeats before it schedules.
    if (!pd.hasMajority && service.pd !== 'lost') pd.resumesMs = nowMs + prepareTimeoutMs;
    pd.hasMajority = service.pd !== 'lost';
    this.switchStores(silent);
    const gone = this.goneForGood();
    const isGone = (storeId: number) => this.storeMatches(storeId, (node) => gone.has(node));
    this.history?.noteChanges();
    this.reweighting.adjustWeights(isGone);
    this.history?.noteCorrections();
    const { cuts } = faults;
    const idOf = (storeId: number) => this.script.described.storeById.get(storeId)?.node.id ?? '';
    const storesReach =
      cuts.length === 0
        ? undefined
        : (one: number, other: number) => areConnected(cuts, idOf(one), idOf(other));
    this.gaps.resume((id) => world.isUp(id), nowMs);
    const elections = elect(world, this.random, storesReach);
    this.gaps.note(elections, loss, nowMs);
    this.ledger.recount();
    const outage = outageOf(world, isGone);
    this.history?.noteElections(elections, isGone, outage.noQuorum);
    const figures = this.before.map((_, storeIndex) => world.figuresOf(storeIndex));
    this.periods.push({
      leaders: figures.map(({ leaders }) => leaders),
      peers: figures.map(({ peers }) => peers),
      tMs: nowMs,
      settings: pd.described,
      haveCopiesMoved: this.reweighting.hasMoved,
      members,
      serving,
      destroyed: [...gone].filter((node) => !this.downBefore.has(node)),
      domains,
      service,
      reach,
      behindCut: reach && isCutAffecting(reach) ? reach.failing : undefined,
      tiflashOutage: tiflashOutageShare(pd),
      offline: outage.noQuorum === 0 ? [] : world.regions.filter(({ leader }) => leader === null),
      ...outage,
      lost: [...this.recoveries.values()].reduce(
        (sum, { emptied }) => Math.min(1, sum + emptied),
        outage.lost,
      ),
      ...blockedRequestsOf(pd, faults, serving, this.replication, this.writing?.fullNodes),
    });
  }

  private storeMatches(storeId: number, predicate: (node: Node) => boolean): boolean {
    const node = this.script.described.storeById.get(storeId)?.node;
    return node !== undefined && predicate(node);
  }

  /** Marks the `silent` stores as down and all other stores as up, and lets PD react to each change. */
  private switchStores(silent: ReadonlySet<Node>): void {
    const { world, pd } = this;
    for (const [node, storeIndex] of this.storeIndexByNode) {
      const isUp = !silent.has(node);
      if (isUp === (world.alive[storeIndex] === 1)) continue;
      world.setUp(storeIndex, isUp);
      pd.pace.setDown(storeIndex, !isUp);
      pd.reconsiderLeaders();
      if (isUp) pd.patrol.retry();
      // Pause PD until it sees the store as disconnected. Until then PD may consider the store up, and moves that
      // involve the store would fail.
      else pd.resumesMs = Math.max(pd.resumesMs, this.nowMs + disconnectedAfterMs + 1);
    }
    world.receiveHeartbeats();
  }

  /** Returns the nodes whose disks are lost. A crash destroys the disk, unless the script brings the node back. */
  private goneForGood(): ReadonlySet<Node> {
    const { steps } = this.script;
    const crashed = this.faults.active.flatMap(({ failure, nodes, isPlanned }) => {
      if (isPlanned || failure.how.kind !== 'crash' || failure.isOutOfSpace) return [];
      const back = new Set(
        steps.slice(steps.indexOf(failure)).flatMap((step) => (step.kind === 'heal' ? step.nodes : [])),
      );
      return [...nodes].filter((node) => !back.has(node));
    });
    return new Set([...this.downBefore, ...this.faults.removedByRecovery, ...crashed]);
  }
}
