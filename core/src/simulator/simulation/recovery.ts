/** Simulates PD's online unsafe recovery, `pd-ctl unsafe remove-failed-stores`. Source: tikv/pd pkg/unsaferecovery. */

import { majority } from '../../base/facts/majority';
import { atLeast } from '../../base/facts/versions';
import { isLearner, type Peer, type Region } from '../../engines/placement/model/region';
import {
  chooseForcedLeader,
  failedStoreSilenceMs,
  forceLeaderMs,
  onlineRecoverySince,
  recoveryStages,
  recoveryTimeoutMs,
} from '../../engines/raft/tikv/unsafe-recovery';
import type { Node } from '../../model/description/nodes';
import type { TimeRange } from '../../model/results/results';
import type { Process } from './event-queue';
import { backOff } from './retries';
import type { Progress, Recovery, RecoveryRefusal, Stage } from './stage';

/** A Region without a quorum. */
interface Broken {
  readonly region: Region;
  /** The copy that PD forces to lead. Undefined if no copy is left on TiKV. */
  readonly leader: Peer | undefined;
  readonly isOnlyInTiflash: boolean;
  /** The time from PD's plan until that copy leads. */
  readonly forceMs: number;
}

/** Runs the recovery from now on. The Regions change only at its end, and refuse requests until then. */
export function* recovering(stage: Stage, progress: Progress): Process {
  const { pd, world, faults, members } = stage;
  const stores = stage.storesOf(progress.operation.nodes);
  progress.waitsFor = stores.find(({ node, place }) => {
    const id = pd.cluster.stores[place]?.store.id ?? 0;
    return members.has(node) && world.silentMs(id) <= failedStoreSilenceMs;
  })?.node;
  progress.refusal = refusalOf(stage, progress.waitsFor);
  if (progress.refusal !== undefined) return;
  const recovery: Recovery = { stages: [], isRunning: true, forced: 0, emptied: 0 };
  stage.recoveries.set(progress.operation, recovery);
  progress.startsMs = stage.nowMs;
  for (const { node, place } of stores.filter(({ node }) => members.has(node))) {
    world.change(place, { nodeState: 'Removed' });
    members.delete(node);
    faults.buried.add(node);
  }
  // PD schedules nothing during a recovery.
  const [resumesMs, timeoutMs] = [pd.resumesMs, stage.nowMs + recoveryTimeoutMs];
  pd.resumesMs = Math.max(resumesMs, timeoutMs);
  stage.update();
  const isDone = yield* runningStages(stage, recovery, timeoutMs);
  recovery.isRunning = false;
  if (pd.resumesMs === timeoutMs) pd.resumesMs = Math.max(resumesMs, stage.nowMs);
  if (isDone) {
    progress.leaders = restore(stage, recovery);
    progress.endsMs = stage.nowMs;
    if (progress.leaders > 0) recovery.stages.push({ tMs: stage.nowMs, stage: 'finished' });
  } else {
    progress.waitsFor = silentStore(stage);
    progress.refusal = pd.hasMajority ? 'recovery-timeout' : 'no-pd';
    recovery.stages.push({ tMs: stage.nowMs, stage: 'failed' });
  }
  pd.reconsider();
  stage.update();
}

/** The number of steps that approximate the Regions' heartbeats, which are spread over one interval. */
const reportSteps = 12;

/**
 * Returns the periods in which requests wait for recovered Regions. After a recovery that changed Regions, PD drops
 * its Region cache and relearns each Region from its next heartbeat. Only recovered Regions are affected, because
 * clients keep their cached routes to the others. At the low end, the new leaders report immediately. Source:
 * changeStage, and tikv/tikv fsm/peer.rs, on_pd_heartbeat_tick.
 */
export function unreportedRegions({
  recoveries,
  script,
}: Stage): { readonly fromMs: number; readonly toMs: TimeRange; readonly share: number }[] {
  const { regionHeartbeatMs } = script.cluster.raftstore;
  return [...recoveries.values()].flatMap(({ stages, forced, emptied }) => {
    const last = stages.at(-1);
    if (last?.stage !== 'finished') return [];
    return Array.from({ length: reportSteps }, (_, step) => {
      const mid = last.tMs + (regionHeartbeatMs * (step + 1)) / reportSteps;
      return {
        fromMs: last.tMs,
        toMs: { low: last.tMs, mid, high: mid + backOff.budgetMs },
        share: (forced + emptied) / reportSteps,
      };
    });
  });
}

function refusalOf({ pd, recoveries }: Stage, connected: Node | undefined): RecoveryRefusal | undefined {
  if (!atLeast(pd.cluster.version, onlineRecoverySince)) return 'no-recovery';
  if (!pd.hasMajority) return 'no-pd';
  if ([...recoveries.values()].some(({ isRunning }) => isRunning)) return 'recovery-running';
  return connected === undefined ? undefined : 'store-up';
}

function silentStore(stage: Stage): Node | undefined {
  return stage.storesOf(stage.members).find(({ place }) => stage.world.alive[place] === 0)?.node;
}

/** Runs the stages and returns true on success. Each stage ends once all remaining stores have reported in a heartbeat. */
function* runningStages(stage: Stage, recovery: Recovery, timeoutMs: number): Process<boolean> {
  const { pd } = stage;
  const { storeHeartbeatMs } = pd.cluster.raftstore;
  const broken = brokenRegions(stage);
  const forceMs = broken.reduce((most, one) => Math.max(most, one.forceMs), 0);
  const stages = recoveryStages({
    learnersOnly: broken.filter(({ isOnlyInTiflash }) => isOnlyInTiflash).length,
    // A simulated merge takes no time, so none is in progress.
    merging: 0,
    withoutQuorum: broken.filter(({ leader }) => leader !== undefined).length,
    emptyRanges: broken.filter(({ leader }) => leader === undefined).length,
  });
  const haveReported = () => silentStore(stage) === undefined;
  for (const name of stages.filter((one) => one !== 'finished')) {
    recovery.stages.push({ tMs: stage.nowMs, stage: name });
    const heartbeats = 1 + (name === 'force leaders' ? Math.floor(forceMs / storeHeartbeatMs) : 0);
    yield {
      atMs: Math.min(timeoutMs, stage.nowMs + heartbeats * storeHeartbeatMs),
      until: () => !pd.hasMajority,
    };
    yield { atMs: timeoutMs, until: () => !pd.hasMajority || haveReported() };
    if (!pd.hasMajority || stage.nowMs >= timeoutMs) return false;
  }
  return stage.storesOf(stage.members).some(({ node }) => node.role === 'tikv');
}

function buriedIds({ pd, faults }: Stage): number[] {
  return pd.cluster.stores.flatMap(({ node, store }) => (faults.buried.has(node) ? store.id : []));
}

function brokenRegions(stage: Stage): Broken[] {
  const { cluster } = stage.pd;
  const failed = buriedIds(stage);
  return stage.world.regions.flatMap((region): Broken[] => {
    if (region.leader !== null) return [];
    const survivors = region.peers
      .filter(({ storeId, isWitness }) => !isWitness && !failed.includes(storeId))
      .map((peer) => ({
        store: peer.storeId,
        isTiFlash: cluster.storeById.get(peer.storeId)?.node.role === 'tiflash',
        isLearner: isLearner(peer),
      }));
    const chosen = chooseForcedLeader(survivors);
    const isOnlyInTiflash = chosen?.isTiFlash === true;
    const leader = region.peers.find(({ storeId }) => storeId === chosen?.store && !isOnlyInTiflash);
    const forceMs = leader === undefined ? 0 : forcingMs(stage, region, leader, failed);
    return forceMs === undefined ? [] : [{ region, leader, isOnlyInTiflash, forceMs }];
  });
}

/**
 * Returns the ms until `leader` leads by force. Undefined if the remaining voters are a quorum, because TiKV then
 * refuses.
 */
function forcingMs({ pd }: Stage, { peers }: Region, leader: Peer, failed: number[]): number | undefined {
  const voters = peers.filter((peer) => !isLearner(peer));
  const left = voters.filter(({ storeId }) => !failed.includes(storeId));
  const hasQuorum = voters.length === 0 || left.length >= majority(voters.length);
  return hasQuorum ? undefined : forceLeaderMs(pd.cluster.raftstore, isLearner(leader));
}

/** Demotes failed voters, promotes the forced leaders and recreates lost Regions. Returns the number of new leaders. */
function restore(stage: Stage, recovery: Recovery): number {
  const { world, pd, gaps, members, nowMs } = stage;
  const failed = buriedIds(stage);
  const broken = brokenRegions(stage);
  const tikv = pd.cluster.stores.filter(({ node }) => node.role === 'tikv' && members.has(node));
  for (const { region, leader } of broken) {
    const share = world.weightOf(region.id) / world.totalWeight;
    if (leader === undefined) {
      const id = Math.max(...region.peers.map((peer) => peer.id)) + 1;
      const storeId = tikv[region.id % tikv.length]?.store.id ?? 0;
      const first: Peer = { id, storeId, role: 'voter', isWitness: false };
      world.put({ ...region, peers: [first], leader: first, downPeers: [], pendingPeers: [] });
      stage.writing?.writes.garbage.lose(region.id);
      recovery.emptied += share;
      continue;
    }
    const promoted: Peer = { ...leader, role: 'voter' };
    const peers = region.peers.map((peer): Peer => {
      if (peer === leader) return promoted;
      return failed.includes(peer.storeId) ? { ...peer, role: 'learner' } : peer;
    });
    world.put({ ...region, peers, leader: promoted });
    recovery.forced += share;
  }
  const ids = new Set(broken.map(({ region }) => region.id));
  for (const gap of gaps.all) if (ids.has(gap.region)) gap.toMs = Math.min(gap.toMs, nowMs);
  world.renewStores();
  return broken.length;
}
