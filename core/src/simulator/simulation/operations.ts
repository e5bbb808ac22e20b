/**
 * Simulates an administrator's operations: scaling out and in, restarting, evicting leaders and changing settings. Each
 * generator is a simulated process: to wait, it yields a time or a condition. A "reload" is TiUP's rolling restart.
 */

import { removalRefusalOf } from '../../engines/placement/store/life-cycle';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import type { Node } from '../../model/description/nodes';
import { handoverMsOf } from '../../model/description/settings/graceful-shutdown';
import type { AppliedOperator } from '../pd/patrol';
import { changeData } from './data-operations';
import type { SimulatedProcess } from './event-queue';
import { evicting } from './eviction';
import type { Listener } from './pd';
import { recovering } from './recovery';
import { type Failure, nodesIn, type Operation, silences } from './script/script';
import type { OperationProgress, Stage } from './stage';

/**
 * How long a restart waits for a store's leaders to be evicted: TiUP's `--transfer-timeout`, or TiDB Operator's
 * `evictLeaderTimeout`.
 */
const transferTimeoutMs = { tiup: 600_000, kubernetes: 1500 * 60_000 };

/** The assumed time from stopping a process until it serves again: a fixed part, plus a part for each peer that it opens. */
export const restartMs = { process: 30_000, peer: 1 };

/** Returns the progress of an operation that has not started. */
export function progressOf(operation: Operation): OperationProgress {
  const unset = {
    startsMs: undefined,
    endsMs: undefined,
    refusal: undefined,
    limit: undefined,
    waitsFor: undefined,
    fill: undefined,
  };
  return { operation, ...unset, moves: [], leaders: 0, timedOut: [] };
}

/** Simulates an operation from now on, and keeps `progress` up to date. */
export function* operating(stage: Stage, progress: OperationProgress): SimulatedProcess {
  const { what, nodes } = progress.operation;
  if (progress.operation.data !== undefined) return changeData(stage, progress, progress.operation.data);
  if (what === 'recover') return yield* recovering(stage, progress);
  const restarted = what === 'evictLeader' ? [] : nodes;
  const isReload = restarted.length > 0 && !stage.pd.described.isKubernetes;
  progress.waitsFor = isReload ? unreachableMember(stage) : undefined;
  progress.refusal = progress.waitsFor === undefined ? refusalOf(stage, progress.operation) : 'unreachable';
  if (progress.refusal !== undefined) return;
  progress.startsMs = stage.nowMs;
  const tikvReloads = Number(isReload && restarted.some(({ role }) => role === 'tikv'));
  stage.pd.reloads += tikvReloads;
  for (const node of restarted) yield* restarting(stage, progress, node);
  stage.pd.reloads -= tikvReloads;
  if (what === 'evictLeader') {
    const stores = stage.storesOf(nodes);
    for (const { storeIndex } of stores) stage.pd.keepLeadersOff(storeIndex, true);
    for (const { storeIndex } of stores) progress.leaders += yield* evicting(stage, storeIndex);
  }
  configure(stage, progress.operation);
  progress.endsMs = ['scaleIn', 'scaleOut', 'apply'].includes(what)
    ? yield* scaling(stage, progress)
    : stage.nowMs;
  const tikv = stage.storesOf(stage.members).filter(({ node }) => node.role === 'tikv');
  progress.fill = Math.max(0, ...tikv.map(({ storeIndex }) => stage.world.space.usedShare(storeIndex)));
}

/**
 * Returns a node of the cluster whose machine is unreachable. Such a node blocks a reload, because TiUP refreshes the
 * files of all nodes before it restarts any. Source: pingcap/tiup, Manager.Reload.
 */
function unreachableMember({ faults, members }: Stage): Node | undefined {
  for (const { failure, nodes, isPlanned } of faults.active) {
    if (isPlanned || !silences(failure)) continue;
    // A crash or a hang of one process leaves its machine reachable.
    const affectsMachine = ({ path }: FailedDomain) =>
      failure.how.kind === 'power' || failure.how.kind === 'partition' || !namesProcess(path);
    const node = nodesIn(failure.domains.filter(affectsMachine)).find(
      (one) => nodes.has(one) && members.has(one),
    );
    if (node !== undefined) return node;
  }
  return undefined;
}

function namesProcess(path: string): boolean {
  return /(?:^|\/)(?:store|pd|tidb|tiflash|tiproxy)=/i.test(path);
}

/** Returns the reason why an operation is refused, or undefined if it may run. */
function refusalOf(stage: Stage, { joins, leaves, settings }: Operation): OperationProgress['refusal'] {
  if (!stage.pd.hasMajority) return 'no-pd';
  if (joins.some((node) => stage.members.has(node))) return 'address-in-use';
  if (joins.some((node) => stage.faults.removedByRecovery.has(node))) return 'address-buried';
  const pdMembers = [...stage.members, ...joins].filter(({ role }) => role === 'pd');
  if (pdMembers.length > 0 && pdMembers.every((member) => leaves.includes(member))) return 'last-pd';
  const { config, profile } = (settings ?? stage.pd.described).view;
  // PD lets a store leave only if enough stores remain. The joining stores count as remaining.
  const joining = new Set(stage.storesOf(joins).map(({ storeIndex }) => storeIndex));
  const stores = stage.world.now.stores.map((store, storeIndex) =>
    joining.has(storeIndex) ? { ...store, nodeState: 'Serving' as const } : store,
  );
  const evicted = new Set(stores.filter(({ pauseLeaderIn }) => pauseLeaderIn).map(({ id }) => id));
  const computeNodes = [...stage.members, ...joins].filter(({ tiflashMode }) => tiflashMode === 'compute');
  for (const { storeIndex } of stage.storesOf(leaves)) {
    const store = stores[storeIndex];
    if (store === undefined) continue;
    const refusal = removalRefusalOf(stores, store.id, config, profile, evicted, computeNodes.length);
    if (refusal !== undefined) return refusal;
    stores[storeIndex] = { ...store, nodeState: 'Removing' };
  }
  return undefined;
}

/** Applies the settings of an operation, if it has any. */
function configure(stage: Stage, { settings, limitsAll }: Operation): void {
  if (settings === undefined) return;
  const before = stage.world.now;
  // Leaving stores are exempt from the removal limit, until `pd-ctl store limit all` sets it again.
  if (limitsAll === true) stage.pd.pace.drained.clear();
  stage.pd.configure(settings);
  stage.ledger.followRules(before);
  stage.update();
}

/** Simulates joining and leaving nodes. Returns the time at which the last copy arrives. */
function* scaling(stage: Stage, progress: OperationProgress): SimulatedProcess<number> {
  const { pd, world, members } = stage;
  const { what, joins, leaves } = progress.operation;
  const joining = stage.storesOf(joins).map(({ storeIndex }) => storeIndex);
  const leaving = stage.storesOf(leaves).map(({ storeIndex }) => storeIndex);
  let [lastMs, transfersEndMs] = [stage.nowMs, stage.nowMs];
  const removals: AppliedOperator[] = [];
  // Collect the moves that this operation causes: those to joining stores and from leaving stores. An `apply` operation
  // may change any setting, so it gets all moves except the repair of down stores.
  const listener: Listener = (before, operator, isRepair) => {
    const repairsDownStore = isRepair && world.alive[operator.source] === 0;
    if (
      !joining.includes(operator.target) &&
      !leaving.includes(operator.source) &&
      (what !== 'apply' || repairsDownStore)
    )
      return;
    // The target is negative if no store receives a copy.
    (operator.target >= 0 ? progress.moves : removals).push(operator);
    if (before.leader?.storeId !== operator.after.leader?.storeId) {
      progress.leaders++;
      if (operator.target < 0 && Number.isFinite(pd.leaderMoveMs)) transfersEndMs += pd.leaderMoveMs;
    }
    lastMs = Math.max(lastMs, operator.toMs, transfersEndMs);
  };
  pd.listeners.add(listener);
  stage.faults.heal(joins, stage.nowMs);
  for (const node of joins) members.add(node);
  for (const storeIndex of joining) {
    world.change(storeIndex, { nodeState: 'Serving' });
    pd.pace.drained.delete(storeIndex);
  }
  for (const node of leaves) stage.queue.start(removing(stage, progress.operation, node, () => lastMs));
  const movesData = joining.length + leaving.length > 0 || progress.operation.settings !== undefined;
  if (movesData) pd.reconsider();
  if (joining.length > 0) pd.hasNewStores = true;
  stage.update();
  yield { until: () => leaves.every((node) => !members.has(node)) };
  // If balancing is off, a new store stays empty, so the operation keeps waiting.
  const canFinish = () => pd.balancesRegions || joining.every((storeIndex) => world.peersOn(storeIndex) > 0);
  if (what !== 'scaleIn' && movesData && progress.operation.endsAtOnce !== true)
    yield { until: () => pd.isSettled && canFinish() };
  yield { atMs: lastMs };
  pd.listeners.delete(listener);
  progress.limit = pd.pace.limitOf([...progress.moves, ...removals]);
  return lastMs;
}

/**
 * Removes a node. A store stays Offline until it is empty, and is exempt from the removal limit meanwhile. Other nodes
 * leave at once.
 */
function* removing(
  stage: Stage,
  operation: Operation,
  node: Node,
  lastMoveMs: () => number,
): SimulatedProcess {
  const { world, pd } = stage;
  const storeIndex = stage.storeIndexOf(node);
  if (storeIndex !== undefined) {
    world.change(storeIndex, { nodeState: 'Removing' });
    pd.pace.drained.add(storeIndex);
    yield { until: () => world.peersOn(storeIndex) === 0 };
    const atMs = lastMoveMs();
    yield { atMs };
    world.change(storeIndex, { nodeState: 'Removed' });
    stage.note('tombstone', operation, node.id, atMs);
  }
  stage.members.delete(node);
  stage.update();
}

/**
 * Restarts a node as `tiup cluster reload` does: evicts the leaders (with a timeout), restarts the process, and allows
 * leaders again. The last step also cancels any eviction that the user had started earlier.
 */
function* restarting(stage: Stage, progress: OperationProgress, node: Node): SimulatedProcess {
  const { world, faults, pd } = stage;
  const { operation } = progress;
  progress.waitsFor = node;
  yield { until: () => !stage.isSilent(node) || !stage.members.has(node) };
  progress.waitsFor = undefined;
  if (!stage.members.has(node)) return;
  const storeIndex = stage.storeIndexOf(node);
  if (storeIndex !== undefined) {
    pd.keepLeadersOff(storeIndex, true);
    // SIGTERM comes after the transfer timeout. TiKV may then wait for its remaining leaders to leave.
    const timeoutMs = transferTimeoutMs[pd.described.isKubernetes ? 'kubernetes' : 'tiup'];
    const stop = stage.after(timeoutMs + (handoverMsOf(pd.described, node) ?? 0));
    progress.leaders += yield* evicting(stage, storeIndex, stop);
    if (world.leadersOn(storeIndex) > 0) {
      progress.timedOut.push(node);
      stage.note('timeout', operation, node.id);
    }
  }
  const nodeDomains = [{ path: node.id, nodes: [node], possibleNodes: [] }];
  const plannedCrash: Failure = {
    kind: 'fail',
    atMs: stage.nowMs,
    subject: node.id,
    how: { kind: 'crash' },
    named: [node],
    domains: nodeDomains,
  };
  const fault = faults.begin(plannedCrash, stage.nowMs, true);
  stage.update('crash');
  yield stage.after(
    restartMs.process + (storeIndex === undefined ? 0 : world.figuresOf(storeIndex).peers * restartMs.peer),
  );
  faults.end(fault, [node], stage.nowMs);
  if (storeIndex !== undefined) pd.keepLeadersOff(storeIndex, false);
  pd.reconsiderLeaders();
  stage.update();
  stage.note('restarted', operation, node.id);
}
