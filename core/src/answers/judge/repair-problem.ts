/**
 * Finds what keeps PD from rebuilding lost copies even when the placement rules allow it: PD's settings, or full disks.
 */

import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { type Message, message } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { roomAfter } from '../../model/capacity/room-after';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import type { Refill, RefillResult } from '../../simulator/pd/refill';
import { sameMachineMessage } from '../../simulator/pd/same-machine';
import { plainReasons } from '../diagnosis/messages/reasons';
import { repairWords } from '../diagnosis/messages/repair';
import { missingCopyObstacles } from '../diagnosis/repair-obstacles';
import type { SurvivalModel } from './model';

/** A hindered repair. `blocked`: copies stay missing. `same-machine`: full disks force two copies onto one machine. */
export interface RepairProblem {
  readonly outcome: 'blocked' | 'same-machine';
  readonly why: Message;
  /** The fraction of Regions that stay one copy short. It is set only if the repair was simulated. */
  readonly lacking?: number;
  /** True if full disks are among the causes. Copies also stay missing if too few stores are left. */
  readonly lacksRoom?: boolean;
}

/**
 * Caches the results of simulated repairs, because different failure levels ask about the same sets of stores. There is
 * one cache per `Refill`, the layout of Regions on which the repairs are simulated.
 */
const simulationCache = remembered((_: Refill) => new Map<string, RepairProblem | undefined>());

/** Returns the setting that stops all repair, or undefined if there is none. */
export function repairStop({
  view,
}: Description): { readonly setting: string; readonly why: Message } | undefined {
  const { haltScheduling, replicaScheduleLimit } = view.config.schedule;
  if (haltScheduling) return { setting: 'halt-scheduling', why: message(plainReasons.halted) };
  return replicaScheduleLimit === 0
    ? { setting: 'replica-schedule-limit 0', why: message(plainReasons['replica-limit-zero']) }
    : undefined;
}

/**
 * Returns what hinders the repair after the TiKV stores with the indexes `failed` are lost. Returns undefined if all
 * copies are rebuilt, each on its own machine.
 */
export function repairProblem(model: SurvivalModel, failed: ReadonlySet<number>): RepairProblem | undefined {
  const { cluster, byRole, dataClass } = model;
  const why = repairStop(cluster)?.why;
  if (why !== undefined) return { outcome: 'blocked', why };
  const lost = new Set([...failed].flatMap((index) => byRole.stores[index] ?? []));
  const hasAmpleRoom = (roomAfter(cluster, lost, 'tikv')?.state ?? 'ample') === 'ample';
  return hasAmpleRoom ? undefined : simulateRepair(model, lost, dataClass.classIndexes);
}

/** Simulates PD's checkers, and returns true if some Regions stay one copy short because the disks lack room. */
export function lacksRoom(model: SurvivalModel, lost: ReadonlySet<Node>): boolean {
  return simulateRepair(model, lost, new Set(model.cluster.classes.keys()))?.lacksRoom === true;
}

/** Simulates the repair of the classes of data with these indexes, and returns what hinders it. */
function simulateRepair(
  { cluster, refill: getRefill }: SurvivalModel,
  lost: ReadonlySet<Node>,
  classIndexes: ReadonlySet<number>,
): RepairProblem | undefined {
  const refill = getRefill();
  if (refill === undefined) return undefined;
  const lostStoreIndexes = cluster.stores.flatMap(({ node }, storeIndex) =>
    node.role === 'tikv' && lost.has(node) ? storeIndex : [],
  );
  return cached(simulationCache(refill), JSON.stringify([lostStoreIndexes, [...classIndexes]]), () =>
    problemOf(cluster, refill.after(lostStoreIndexes, classIndexes)),
  );
}

/** Returns the problem that a simulated repair shows, or undefined if it rebuilt every copy on its own machine. */
function problemOf(
  cluster: Description,
  {
    world,
    lacking: regionsLackingCopy,
    regions: regionCount,
    addedSameMachineShare: copiesOnOneMachine,
  }: RefillResult,
): RepairProblem | undefined {
  if (regionsLackingCopy.length === 0) {
    const [why] = sameMachineMessage(copiesOnOneMachine);
    return why === undefined ? undefined : { outcome: 'same-machine', why };
  }
  const obstacles = missingCopyObstacles(cluster, world, regionsLackingCopy);
  const share = printShare(regionsLackingCopy.length / regionCount);
  return {
    outcome: 'blocked',
    lacking: regionsLackingCopy.length / regionCount,
    lacksRoom: obstacles.some(({ reason }) => reason === 'low-space'),
    why: message(repairWords.stays, { share, why: obstacles[0]?.sentence ?? '' }),
  };
}
