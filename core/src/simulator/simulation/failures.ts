/**
 * Simulates the consequences of each kind of failure until it ends. A `Failure` is a step of the scenario, and a
 * `Fault` is a failure that has started, with the nodes that it still affects. Each generator is a simulated process,
 * which yields what it waits for.
 */

import type { StoreFailure } from '../../engines/elections/questions';
import { defaultTso, startTso, updateTso } from '../../engines/placement/member/tso';
import { repairDelayMs } from '../../model/description/failures/repair-delay';
import type { Node } from '../../model/description/nodes';
import { refusesWritesWith } from '../../model/disks/account/limits';
import { reportDown } from '../pd/outage';
import type { SimulatedProcess } from './event-queue';
import type { Fault } from './faults';
import { keepsReportingMs, msUntilDisconnected } from './heartbeats';
import { type Failure, type Heal, hitSide, silences } from './script/script';
import { raisesSlowScore, slowDisk } from './slow-disk';
import type { Stage, StageEvent } from './stage';

/** Starts a failure, and the processes that simulate its consequences. */
export function fail(stage: Stage, failure: Failure): void {
  const { queue, faults, pd } = stage;
  const { how } = failure;
  const fault = faults.begin(failure, stage.nowMs);
  stage.update(lossOf(failure));
  const stores = stage.storesOf(fault.nodes);
  if (silences(failure) && stores.length > 0) {
    const { described } = pd;
    const { slowMs } = described.requests.hang;
    const [lastReportMs, silenceMs] = [keepsReportingMs(described, failure), msUntilDisconnected(described)];
    // PD shows a store as disconnected after `silenceMs` without a heartbeat. For a hanging store that can happen
    // twice, because the store goes through three phases:
    // 1. It is silent until `slowMs`.
    // 2. It reports itself as slow (the event `stuck`) until `lastReportMs`, which is 0 for other kinds of failure.
    // 3. It is silent again.
    if (lastReportMs > 0 && silenceMs < slowMs)
      queue.start(noteEventLater(stage, fault, 'disconnected', silenceMs));
    if (lastReportMs > 0) queue.start(noteEventLater(stage, fault, 'stuck', slowMs));
    queue.start(noteEventLater(stage, fault, 'disconnected', lastReportMs + silenceMs));
    queue.start(noteEventLater(stage, fault, 'reported', pd.described.raftstore.maxPeerDownMs));
    queue.start(
      awaitingDownStores(stage, fault.fromMs + lastReportMs, () => isFaultOver(stage, fault), failure),
    );
  }
  if (how.kind === 'clock') queue.start(wrongClock(stage, fault, how.byMs));
  for (const { node, storeIndex } of stores) {
    if (how.kind === 'fullDisk') queue.start(fullDisk(stage, fault, node, storeIndex));
    if (node.role === 'tikv' && raisesSlowScore(stage, failure))
      queue.start(slowDisk(stage, fault, node, storeIndex));
  }
}

export function heal(stage: Stage, { nodes, hasBucket, mends, subject }: Heal): void {
  if (mends) stage.faults.mend(subject, stage.nowMs);
  if (hasBucket) stage.faults.healBucket(stage.nowMs);
  stage.faults.heal(nodes, stage.nowMs);
  stage.update();
  reportDown(stage.world, stage.pd.described.raftstore.maxPeerDownMs);
  stage.pd.reconsider();
}

/** Returns true if the failed nodes are back, or if an unsafe recovery has removed the stores among them. */
function isFaultOver(stage: Stage, { nodes }: Fault): boolean {
  const { removedByRecovery } = stage.faults;
  if (nodes.size === 0 || removedByRecovery.size === 0) return nodes.size === 0;
  return stage.storesOf(nodes).every(({ node }) => removedByRecovery.has(node));
}

/** Returns the kind of failure as the election engine names it. A deaf node still sends, but receives nothing. */
function lossOf({ how, isDeaf }: Failure): StoreFailure {
  const { kind } = how;
  if (kind === 'crash' || kind === 'hang' || kind === 'pause' || kind === 'power') return kind;
  return isDeaf === true ? 'deaf' : 'silence';
}

/** Adds an event to the timeline once the fault has lasted `afterMs`, unless the fault is over by then. */
function* noteEventLater(
  stage: Stage,
  fault: Fault,
  what: StageEvent['what'],
  afterMs: number,
): SimulatedProcess {
  yield { atMs: fault.fromMs + afterMs, until: () => fault.nodes.size === 0 };
  // `reported` (leaders report their down peers) is the only event that does not need a working PD.
  if (!isFaultOver(stage, fault) && (what === 'reported' || stage.pd.hasMajority))
    stage.note(what, hitSide(fault.failure));
}

/**
 * Waits until PD counts the failed stores as down, and then starts the repair. The stores have been silent since
 * `fromMs`. The wait follows any change of PD's settings. The process ends once `isBack` returns true.
 */
export function* awaitingDownStores(
  stage: Stage,
  fromMs: number,
  isBack: () => boolean,
  failure?: Failure,
): SimulatedProcess {
  const { pd, world } = stage;
  while (!isBack()) {
    const delayMs = repairDelayMs(pd.described);
    const changedMs = stage.nowMs;
    const until = () => isBack() || repairDelayMs(pd.described) !== delayMs;
    // PD requires the delay to be exceeded, so add 1 ms.
    yield { atMs: fromMs + delayMs + 1, until };
    if (until()) continue;
    const downMs = Math.max(changedMs, fromMs + pd.described.view.config.schedule.maxStoreDownMs);
    if (failure !== undefined && pd.hasMajority) stage.note('down', hitSide(failure), undefined, downMs);
    pd.patrol.enqueue(reportDown(world, pd.described.raftstore.maxPeerDownMs));
    pd.patrol.retry();
    yield { until };
  }
}

/**
 * Simulates a disk that is filled by unrelated files. TiKV itself, not PD, transfers the store's leaders to writable
 * stores. The store accepts writes again once PD has moved enough copies away to free the disk's reserve.
 */
function* fullDisk(stage: Stage, fault: Fault, node: Node, storeIndex: number): SimulatedProcess {
  const { pd, world, faults } = stage;
  const { steps } = stage.script;
  const isOver = () => !fault.nodes.has(node);
  world.fillDisk(storeIndex, true);
  stage.ledger.recount();
  pd.keepLeadersOff(storeIndex, true, 'filled');
  pd.reconsider();
  yield { ...stage.after(pd.described.raftstore.storeHeartbeatMs), until: isOver };
  if (!isOver() && pd.evict(storeIndex, world.leadersOn(storeIndex)) > 0)
    stage.note('handsOver', fault.failure, node.id);
  stage.update();
  const hasSpace = () => {
    const disk = {
      capacityBytes: world.space.capacityOf(storeIndex),
      availableBytes: world.now.stores[storeIndex]?.availableBytes ?? 0,
    };
    return disk.availableBytes > 0 && !refusesWritesWith(pd.described, disk);
  };
  yield { until: () => isOver() || hasSpace() };
  pd.keepLeadersOff(storeIndex, false, 'filled');
  pd.reconsiderLeaders();
  if (!isOver()) {
    faults.end(fault, [node], stage.nowMs);
    stage.note('hasSpace', fault.failure, node.id);
    stage.update();
  }
  // The unrelated files stay on the disk until a later `heal` step names the node.
  const healMs = steps
    .slice(steps.indexOf(fault.failure))
    .find((step) => step.kind === 'heal' && step.nodes.includes(node))?.atMs;
  if (typeof healMs !== 'number') return;
  yield { atMs: healMs };
  world.fillDisk(storeIndex, false);
  stage.ledger.recount();
}

/**
 * Simulates PD's timestamp oracle (TSO) while a clock is wrong by `byMs`, and after the clock is corrected. It
 * assumes that the PD member with the wrong clock is PD's leader. Raft is not affected, because it counts ticks.
 */
function* wrongClock(stage: Stage, fault: Fault, byMs: number): SimulatedProcess {
  const isWrong = () => [...fault.nodes].some(({ role }) => role === 'pd');
  if (!isWrong()) return;
  let tso = startTso(Number.NEGATIVE_INFINITY, stage.nowMs);
  let offsetMs = 0;
  let wasStopped = false;
  do {
    const wasWrong = isWrong();
    const before = updateTso(tso, stage.nowMs + offsetMs).state;
    offsetMs = wasWrong ? byMs : 0;
    tso = updateTso(before, stage.nowMs + offsetMs).state;
    // Timestamps never go back. While they are ahead of the clock, their time stands still.
    const aheadMs = tso.physicalMs - (stage.nowMs + offsetMs);
    const isStopped = aheadMs > defaultTso.updateIntervalMs;
    if (tso.physicalMs - before.physicalMs > defaultTso.updateIntervalMs)
      stage.note('timeJumps', fault.failure, 'PD');
    else if (isStopped !== wasStopped) stage.note(isStopped ? 'timeStands' : 'timeRuns', fault.failure, 'PD');
    wasStopped = isStopped;
    const until = () => isWrong() !== wasWrong;
    if (isStopped) yield { ...stage.after(aheadMs), until };
    else if (wasWrong) yield { until };
  } while (offsetMs !== 0 || wasStopped);
}
