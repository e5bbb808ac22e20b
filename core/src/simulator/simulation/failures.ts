/** Simulates the consequences of each kind of failure until it ends. */

import type { Loss } from '../../engines/elections/questions';
import { defaultTso, startTso, updateTso } from '../../engines/placement/member/tso';
import type { Node } from '../../model/description/nodes';
import { repairDelayMs } from '../../model/description/repair-delay';
import { reportDown } from '../pd/outage';
import type { Process } from './event-queue';
import type { Fault } from './faults';
import { disconnectsMs, reportsForMs } from './heartbeats';
import { type Failure, type Heal, silences } from './script/script';
import { raisesSlowScore, slowDisk } from './slow-disk';
import type { SimulatedEvent, Stage } from './stage';

export function fail(stage: Stage, failure: Failure): void {
  const { queue, faults, pd } = stage;
  const { how } = failure;
  const fault = faults.begin(failure, stage.nowMs);
  stage.update(lossOf(failure));
  const stores = stage.storesOf(fault.nodes);
  if (silences(failure) && stores.length > 0) {
    const { cluster } = pd;
    const { slowMs } = cluster.requests.hang;
    const [reportsMs, silenceMs] = [reportsForMs(cluster, failure), disconnectsMs(cluster)];
    if (reportsMs > 0 && silenceMs < slowMs) queue.start(noticing(stage, fault, 'disconnected', silenceMs));
    if (reportsMs > 0) queue.start(noticing(stage, fault, 'stuck', slowMs));
    queue.start(noticing(stage, fault, 'disconnected', reportsMs + silenceMs));
    queue.start(noticing(stage, fault, 'reported', pd.cluster.raftstore.maxPeerDownMs));
    queue.start(awaitingDownStores(stage, fault.fromMs + reportsMs, () => isSettled(stage, fault), failure));
  }
  if (how.kind === 'clock') queue.start(wrongClock(stage, fault, how.byMs));
  for (const { node, place } of stores) {
    if (how.kind === 'fullDisk') queue.start(fullDisk(stage, fault, node, place));
    if (node.role === 'tikv' && raisesSlowScore(stage, failure))
      queue.start(slowDisk(stage, fault, node, place));
  }
}

export function heal(stage: Stage, { nodes, hasBucket }: Heal): void {
  if (hasBucket) stage.faults.healBucket(stage.nowMs);
  stage.faults.heal(nodes, stage.nowMs);
  stage.update();
  reportDown(stage.world, stage.pd.cluster.raftstore.maxPeerDownMs);
  stage.pd.reconsider();
}

/** Returns true if the failed nodes are back, or if an unsafe recovery has removed the stores among them. */
function isSettled(stage: Stage, { nodes }: Fault): boolean {
  const { buried } = stage.faults;
  if (nodes.size === 0 || buried.size === 0) return nodes.size === 0;
  return stage.storesOf(nodes).every(({ node }) => buried.has(node));
}

function lossOf({ how, isDeaf }: Failure): Loss {
  const { kind } = how;
  if (kind === 'crash' || kind === 'hang' || kind === 'pause' || kind === 'power') return kind;
  return isDeaf === true ? 'deaf' : 'silence';
}

function* noticing(stage: Stage, fault: Fault, what: SimulatedEvent['what'], afterMs: number): Process {
  yield { atMs: fault.fromMs + afterMs, until: () => fault.nodes.size === 0 };
  if (!isSettled(stage, fault) && (what === 'reported' || stage.pd.hasMajority))
    stage.note(what, fault.failure);
}

/**
 * Waits as long as PD waits for stores that are silent since `fromMs`, following setting changes, then starts the
 * repair.
 */
export function* awaitingDownStores(
  stage: Stage,
  fromMs: number,
  isBack: () => boolean,
  failure?: Failure,
): Process {
  const { pd, world } = stage;
  while (!isBack()) {
    const waitsMs = repairDelayMs(pd.cluster);
    const changedMs = stage.nowMs;
    const until = () => isBack() || repairDelayMs(pd.cluster) !== waitsMs;
    // The wait must be exceeded, not just reached.
    yield { atMs: fromMs + waitsMs + 1, until };
    if (until()) continue;
    const downMs = Math.max(changedMs, fromMs + pd.cluster.view.config.schedule.maxStoreDownMs);
    if (failure !== undefined && pd.hasMajority) stage.note('down', failure, failure.subject, downMs);
    pd.patrol.enlist(reportDown(world, pd.cluster.raftstore.maxPeerDownMs));
    pd.patrol.retry();
    yield { until };
  }
}

/**
 * Simulates a disk that other data fills up. TiKV transfers its leaders to writable stores without PD. The store
 * accepts writes again once PD has moved enough copies away to free the disk's reserve.
 */
function* fullDisk(stage: Stage, fault: Fault, node: Node, storeIndex: number): Process {
  const { pd, world, faults } = stage;
  const { steps } = stage.script;
  const isOver = () => !fault.nodes.has(node);
  world.fillDisk(storeIndex, true);
  stage.ledger.recount();
  pd.keepLeadersOff(storeIndex, true, 'filled');
  pd.reconsider();
  yield { ...stage.after(pd.cluster.raftstore.storeHeartbeatMs), until: isOver };
  if (!isOver() && pd.evict(storeIndex, world.leadersOn(storeIndex)) > 0)
    stage.note('handsOver', fault.failure, node.id);
  stage.update();
  const hasSpace = () => {
    const disk = world.diskOf(storeIndex);
    return disk.availableBytes > 0 && pd.cluster.diskReserve(disk) === undefined;
  };
  yield { until: () => isOver() || hasSpace() };
  pd.keepLeadersOff(storeIndex, false, 'filled');
  pd.reconsiderLeaders();
  if (!isOver()) {
    faults.end(fault, [node], stage.nowMs);
    stage.note('hasSpace', fault.failure, node.id);
    stage.update();
  }
  const atMs = steps
    .slice(steps.indexOf(fault.failure))
    .find((step) => step.kind === 'heal' && step.nodes.includes(node))?.atMs;
  if (typeof atMs !== 'number') return;
  yield { atMs };
  world.fillDisk(storeIndex, false);
  stage.ledger.recount();
}

/**
 * Follows PD's timestamps while a clock is wrong, and after it is corrected. It assumes that the PD with that clock
 * leads. Raft is not affected, because it counts ticks.
 */
function* wrongClock(stage: Stage, fault: Fault, byMs: number): Process {
  const isWrong = () => [...fault.nodes].some(({ role }) => role === 'pd');
  if (!isWrong()) return;
  let tso = startTso(Number.NEGATIVE_INFINITY, stage.nowMs);
  let offsetMs = 0;
  let wasStanding = false;
  do {
    const wrong = isWrong();
    const before = updateTso(tso, stage.nowMs + offsetMs).state;
    offsetMs = wrong ? byMs : 0;
    tso = updateTso(before, stage.nowMs + offsetMs).state;
    const aheadMs = tso.physicalMs - (stage.nowMs + offsetMs);
    const isStanding = aheadMs > defaultTso.updateIntervalMs;
    if (tso.physicalMs - before.physicalMs > defaultTso.updateIntervalMs)
      stage.note('timeJumps', fault.failure, 'PD');
    else if (isStanding !== wasStanding)
      stage.note(isStanding ? 'timeStands' : 'timeRuns', fault.failure, 'PD');
    wasStanding = isStanding;
    const until = () => isWrong() !== wrong;
    if (isStanding) yield { ...stage.after(aheadMs), until };
    else if (wrong) yield { until };
  } while (offsetMs !== 0 || wasStanding);
}
