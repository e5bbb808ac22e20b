/**
 * Simulates PD's online unsafe recovery, `pd-ctl unsafe remove-failed-stores`. PD runs it in phases, which it calls
 * stages; they are unrelated to `Stage`, the simulation's state. Source: tikv/pd pkg/unsaferecovery.
 */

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
import type { SimulatedProcess } from './event-queue';
import { backOff } from './retries';
import type { OperationProgress, RecoveryRefusal, Stage, UnsafeRecovery } from './stage';

/** A Region without a quorum. */
interface BrokenRegion {
  readonly region: Region;
  /** The copy that PD forces to lead. Undefined if no copy is left on TiKV. */
  readonly leader: Peer | undefined;
  readonly isOnlyInTiflash: boolean;
  /** The time from PD's command until that copy leads. */
  readonly forceMs: number;
}

/** Runs the recovery. A Region without a quorum stays unchanged and refuses requests until the recovery ends. */
export function* recovering(stage: Stage, progress: OperationProgress): SimulatedProcess {
  const { pd, world, faults, members } = stage;
  const stores = stage.storesOf(progress.operation.nodes);
  // PD refuses to remove a store that has sent a heartbeat recently.
  progress.waitsFor = stores.find(({ node, storeIndex }) => {
    const id = pd.described.stores[storeIndex]?.store.id ?? 0;
    return members.has(node) && world.silentMs(id) <= failedStoreSilenceMs;
  })?.node;
  progress.refusal = refusalOf(stage, progress.waitsFor);
  if (progress.refusal !== undefined) return;
  const recovery: UnsafeRecovery = { stages: [], isRunning: true, forced: 0, emptied: 0 };
  stage.recoveries.set(progress.operation, recovery);
  progress.startsMs = stage.nowMs;
  for (const { node, storeIndex } of stores.filter(({ node }) => members.has(node))) {
    world.change(storeIndex, { nodeState: 'Removed' });
    members.delete(node);
    faults.removedByRecovery.add(node);
  }
  // PD schedules nothing during a recovery, so pause it until the timeout. If the recovery ends sooner, the pause is
  // shortened below.
  const [previousResumesMs, deadlineMs] = [pd.resumesMs, stage.nowMs + recoveryTimeoutMs];
  pd.resumesMs = Math.max(previousResumesMs, deadlineMs);
  stage.update();
  const isDone = yield* runningPhases(stage, recovery, deadlineMs);
  recovery.isRunning = false;
  if (pd.resumesMs === deadlineMs) pd.resumesMs = Math.max(previousResumesMs, stage.nowMs);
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

/** The Regions' heartbeats are spread over one heartbeat interval. They are simulated as this many equal batches. */
const heartbeatBatches = 12;

/**
 * Returns the periods in which requests wait for recovered Regions. After a recovery that changed Regions, PD drops
 * its Region cache and relearns each Region from its next heartbeat. Only recovered Regions are affected, because
 * clients keep their cached routes to the others. The low estimate assumes that the new leaders report immediately.
 * Source: tikv/pd, changeStage, and tikv/tikv fsm/peer.rs, on_pd_heartbeat_tick.
 */
export function unreportedRegions({
  recoveries,
  script,
}: Stage): { readonly fromMs: number; readonly toMs: TimeRange; readonly share: number }[] {
  const { regionHeartbeatMs } = script.described.raftstore;
  return [...recoveries.values()].flatMap(({ stages, forced, emptied }) => {
    const last = stages.at(-1);
    if (last?.stage !== 'finished') return [];
    return Array.from({ length: heartbeatBatches }, (_, batch) => {
      const mid = last.tMs + (regionHeartbeatMs * (batch + 1)) / heartbeatBatches;
      return {
        fromMs: last.tMs,
        toMs: { low: last.tMs, mid, high: mid + backOff.budgetMs },
        share: (forced + emptied) / heartbeatBatches,
      };
    });
  });
}

function refusalOf({ pd, recoveries }: Stage, connectedStore: Node | undefined): RecoveryRefusal | undefined {
  if (!atLeast(pd.described.version, onlineRecoverySince)) return 'no-recovery';
  if (!pd.hasMajority) return 'no-pd';
  if ([...recoveries.values()].some(({ isRunning }) => isRunning)) return 'recovery-running';
  return connectedStore === undefined ? undefined : 'store-up';
}

/** Returns a store that is still a member of the cluster but is down, so that it cannot report to PD. */
function silentStore(stage: Stage): Node | undefined {
  return stage.storesOf(stage.members).find(({ storeIndex }) => stage.world.alive[storeIndex] === 0)?.node;
}

/** Runs the phases and returns true on success. Each phase ends once all remaining stores have reported in a heartbeat. */
function* runningPhases(
  stage: Stage,
  recovery: UnsafeRecovery,
  deadlineMs: number,
): SimulatedProcess<boolean> {
  const { pd } = stage;
  const { storeHeartbeatMs } = pd.described.raftstore;
  const broken = brokenRegions(stage);
  const forceMs = broken.reduce((max, one) => Math.max(max, one.forceMs), 0);
  const phases = recoveryStages({
    onlyOnTiFlash: broken.filter(({ isOnlyInTiflash }) => isOnlyInTiflash).length,
    // A simulated merge takes no time, so none is in progress.
    merging: 0,
    withoutQuorum: broken.filter(({ leader }) => leader !== undefined).length,
    emptyRanges: broken.filter(({ leader }) => leader === undefined).length,
  });
  const haveReported = () => silentStore(stage) === undefined;
  for (const name of phases.filter((one) => one !== 'finished')) {
    recovery.stages.push({ tMs: stage.nowMs, stage: name });
    // A phase takes one heartbeat interval. The phase 'force leaders' also waits until every forced copy leads.
    const heartbeats = 1 + (name === 'force leaders' ? Math.floor(forceMs / storeHeartbeatMs) : 0);
    yield {
      atMs: Math.min(deadlineMs, stage.nowMs + heartbeats * storeHeartbeatMs),
      until: () => !pd.hasMajority,
    };
    yield { atMs: deadlineMs, until: () => !pd.hasMajority || haveReported() };
    if (!pd.hasMajority || stage.nowMs >= deadlineMs) return false;
  }
  return stage.storesOf(stage.members).some(({ node }) => node.role === 'tikv');
}

function removedStoreIds({ pd, faults }: Stage): number[] {
  return pd.described.stores.flatMap(({ node, store }) =>
    faults.removedByRecovery.has(node) ? store.id : [],
  );
}

function brokenRegions(stage: Stage): BrokenRegion[] {
  const { described } = stage.pd;
  const failed = removedStoreIds(stage);
  return stage.world.regions.flatMap((region): BrokenRegion[] => {
    if (region.leader !== null) return [];
    const survivors = region.peers
      .filter(({ storeId, isWitness }) => !isWitness && !failed.includes(storeId))
      .map((peer) => ({
        store: peer.storeId,
        isTiFlash: described.storeById.get(peer.storeId)?.node.role === 'tiflash',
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
 * refuses to force a leader.
 */
function forcingMs({ pd }: Stage, { peers }: Region, leader: Peer, failed: number[]): number | undefined {
  const voters = peers.filter((peer) => !isLearner(peer));
  const remainingVoters = voters.filter(({ storeId }) => !failed.includes(storeId));
  const hasQuorum = voters.length === 0 || remainingVoters.length >= majority(voters.length);
  return hasQuorum ? undefined : forceLeaderMs(pd.described.raftstore, isLearner(leader));
}

/** Demotes failed voters, promotes the forced leaders and recreates lost Regions. Returns the number of new leaders. */
function restore(stage: Stage, recovery: UnsafeRecovery): number {
  const { world, pd, gaps, members, nowMs } = stage;
  const failed = removedStoreIds(stage);
  const broken = brokenRegions(stage);
  const tikvStores = pd.described.stores.filter(({ node }) => node.role === 'tikv' && members.has(node));
  for (const { region, leader } of broken) {
    const share = world.weightOf(region.id) / world.totalWeight;
    if (leader === undefined) {
      const id = Math.max(...region.peers.map((peer) => peer.id)) + 1;
      const storeId = tikvStores[region.id % tikvStores.length]?.store.id ?? 0;
      const onlyPeer: Peer = { id, storeId, role: 'voter', isWitness: false };
      world.put({ ...region, peers: [onlyPeer], leader: onlyPeer, downPeers: [], pendingPeers: [] });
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
  // A gap is a period in which a Region has no leader. End the gaps of the recovered Regions now.
  for (const gap of gaps.all) if (ids.has(gap.regionId)) gap.toMs = Math.min(gap.toMs, nowMs);
  world.renewStores();
  return broken.length;
}
