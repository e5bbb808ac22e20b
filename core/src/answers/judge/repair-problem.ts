/**
 * Finds what keeps PD from rebuilding lost copies even when the placement rules allow it: PD's settings, or full disks.
 */

import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { type Message, message } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import type { Overflow } from '../../model/capacity/losses/overflow';
import { settingAgainstRepair } from '../../model/capacity/losses/repair-way';
import { type RepairRoom, roomAfter } from '../../model/capacity/room-after';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import { diskLimitsOf } from '../../model/disks/account/limits';
import { Refill, type RefillResult } from '../../simulator/pd/refill';
import { sameMachineMessage } from '../../simulator/pd/same-machine';
import { plainReasons } from '../diagnosis/messages/reasons';
import { repairWords } from '../diagnosis/messages/repair';
import { missingCopyObstacles } from '../diagnosis/repair-obstacles';
import { canRefill, type SurvivalModel } from './model';

/** A hindered repair. `blocked`: copies stay missing. `same-machine`: full disks force two copies onto one machine. */
export interface RepairProblem {
  readonly outcome: 'blocked' | 'same-machine';
  readonly why: Message;
  /** The fraction of Regions that stay one copy short. It is set only if the repair was simulated. */
  readonly lacking?: number;
  /** True if full disks are among the causes. Copies also stay missing if too few stores are left. */
  readonly lacksRoom?: boolean;
}

const refillOf = remembered((described: Description) => new Refill(described));

/** Caches the results of simulated repairs, because different failure levels ask about the same sets of stores. */
const simulationCache = remembered((_: Description) => new Map<string, SimulatedRepair>());

interface SimulatedRepair extends Pick<RefillResult, 'sharesMachine'> {
  readonly problem: RepairProblem | undefined;
}

/** Returns the setting that stops all repair, or undefined if there is none. */
export function repairStop(
  described: Description,
): { readonly setting: string; readonly why: Message } | undefined {
  const setting = settingAgainstRepair(described);
  const reason = setting === 'halt-scheduling' ? 'halted' : 'replica-limit-zero';
  return setting && { setting, why: message(plainReasons[reason]) };
}

/**
 * Runs PD's checkers after the loss of the TiKV stores with the indexes `failed`. It does so only if a disk comes near
 * its limit, or if `isUnsure` says that the locations cannot decide. Otherwise it returns undefined.
 */
export function checkersRepair(
  model: SurvivalModel,
  failed: ReadonlySet<number>,
  isUnsure: boolean,
): SimulatedRepair | undefined {
  const { described, byRole, dataClass } = model;
  const lost = new Set([...failed].flatMap((index) => byRole.stores[index] ?? []));
  return isUnsure || ((roomAfter(model, lost, 'tikv')?.state ?? 'ample') !== 'ample' && canRefill(described))
    ? simulateRepair(described, lost, dataClass.classIndexes)
    : undefined;
}

/** Returns true if some Regions stay one copy short for lack of `room`. PD's checkers decide where the formulas cannot. */
export function lacksRoom({ described }: SurvivalModel, lost: ReadonlySet<Node>, room: RepairRoom): boolean {
  const { state, isClose, dependsOnOrder, growth } = room;
  if (state === 'short') return true;
  // A close call after the day of the figures is left to the formulas, because the growth is no more exact than they are.
  const asksCheckers = dependsOnOrder
    ? growth >= 1
    : isClose && growth === 1 && described.demand.forecast.data.at(0, 'mid') === 1;
  return asksCheckers && checkersLackRoom(withRoomFor(described, growth), lost);
}

/** Simulates PD's checkers, and returns true if some Regions stay one copy short because the disks lack room. */
export function checkersLackRoom(described: Description, lost: ReadonlySet<Node>): boolean {
  return (
    canRefill(described) &&
    simulateRepair(described, lost, new Set(described.classes.keys())).problem?.lacksRoom === true
  );
}

const grownClusters = remembered((_: Description) => new Map<number, Description>());

/** Returns a cluster in which today's data has as much room as `growth` times that data will have. */
function withRoomFor(described: Description, growth: number): Description {
  if (growth === 1) return described;
  return cached(grownClusters(described), growth, () => {
    const { view } = described;
    const { ratio, lowSpace } = diskLimitsOf(described);
    // The file system's reserve does not grow.
    const schedule = { ...view.config.schedule, lowSpaceRatio: ratio - lowSpace + lowSpace / growth };
    return { ...described, view: { ...view, config: { ...view.config, schedule } } };
  });
}

/** Simulates the repair, and returns its result for the classes of data with these indexes. */
function simulateRepair(
  described: Description,
  lost: ReadonlySet<Node>,
  classIndexes: ReadonlySet<number>,
): SimulatedRepair {
  const lostStoreIndexes = described.stores.flatMap(({ node }, storeIndex) =>
    node.role === 'tikv' && lost.has(node) ? storeIndex : [],
  );
  return cached(simulationCache(described), JSON.stringify([lostStoreIndexes, [...classIndexes]]), () => {
    const inOrder = refillOf(described).after(lostStoreIndexes, classIndexes);
    // A class may be whole only because it got the last free space before another. The order of the keys is unknown.
    const mayHaveComeFirst =
      inOrder.lacking.length === 0 &&
      classIndexes.size < described.classes.length &&
      simulateRepair(described, lost, new Set(described.classes.keys())).problem?.lacksRoom === true;
    const mixed = mayHaveComeFirst
      ? refillOf(described).after(lostStoreIndexes, classIndexes, true)
      : undefined;
    const result = mixed?.lacking.length ? mixed : inOrder;
    return { problem: problemOf(described, result), sharesMachine: result.sharesMachine };
  });
}

/** Returns the problem that a simulated repair shows, or undefined if it rebuilt every copy on its own machine. */
function problemOf(
  described: Description,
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
  const obstacles = missingCopyObstacles(described, world, regionsLackingCopy);
  const share = printShare(regionsLackingCopy.length / regionCount);
  return {
    outcome: 'blocked',
    lacking: regionsLackingCopy.length / regionCount,
    lacksRoom: obstacles.some(({ reason }) => reason === 'low-space'),
    why: message(repairWords.stays, { share, why: obstacles[0]?.sentence ?? '' }),
  };
}

/** Returns the full domain if PD finishes the repair of the `lost` nodes only by leaving it. */
export function overflowAfter(model: SurvivalModel, lost: ReadonlySet<Node>): Overflow | undefined {
  if (lost.size === 0) return undefined;
  const room = roomAfter(model, lost, 'tikv');
  return room?.overflow && !lacksRoom(model, lost, room) ? room.overflow : undefined;
}
