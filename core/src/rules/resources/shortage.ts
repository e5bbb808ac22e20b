/**
 * Finds the machine after whose loss most Regions stay one copy short for lack of room. It runs PD's checkers over a
 * sample. That takes a tenth of a second, so the answers are cached by their inputs.
 */

import { obstaclesOf } from '../../answers/diagnosis/repair-obstacles';
import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { toEnd } from '../../base/steps';
import { labelValue } from '../../engines/placement/store/label';
import { machinesByKind } from '../../model/capacity/failures';
import { fleetOf } from '../../model/capacity/fleet';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import type { RegionSource } from '../../model/description/regions';
import type { DescribedStore } from '../../model/description/stores';
import { layingOut } from '../../simulator/pd/layout/regions';
import { Refill } from '../../simulator/pd/refill';
import { SureRoom } from '../../simulator/pd/sure-room';

/** TiKV and TiFlash stores that fail together, as indexes into the description. */
interface Machine {
  readonly name: string;
  readonly storeIndexes: readonly number[];
}

export interface Shortage {
  readonly machine: Machine;
  /** Regions that stay one copy short, as a share of all. */
  readonly share: number;
}

/** With more stores, a simulation takes too long for a keystroke. */
const storesMost = 200;
/** Regions of the sample: each store has enough copies to tell how full it gets to a few hundredths. */
const regionsLeast = 256;
const regionsPerStore = 16;
/** How many machines are tried. */
const machinesMost = 4;
/** Fewer Regions are within the error of a sample. */
const shareLeast = 0.01;

const answersMost = 16;
/** The last few. */
const answers = new Map<string, Shortage | undefined>();

/** Nothing where all copies find room, and where it is not known. */
export function shortageOf(cluster: Description): Shortage | undefined {
  const { stores, data, levels } = cluster;
  const tikv = stores.filter(({ node }) => node.role === 'tikv');
  if (data.isAssumed || tikv.length > storesMost) return undefined;
  if (tikv.some(({ store }) => store.capacityBytes === 0)) return undefined;
  // On Kubernetes the Nodes have the labels, and no file tells which Pod runs where.
  const isPlaced = ({ node, store }: DescribedStore) =>
    node.address !== undefined || levels.every((level) => labelValue(store, level) !== '');
  if (!tikv.every(isPlaced)) return undefined;
  const room = new SureRoom(cluster);
  const doubtful = fullestMachines(cluster).filter(
    (machine) => room.hasPlacesWithout(machine.storeIndexes) && !room.isLeftBy(machine.storeIndexes),
  );
  if (doubtful.length === 0) return undefined;
  const key = keyOf(cluster);
  if (answers.has(key)) return answers.get(key);
  const shortage = simulateShortage(cluster, doubtful.slice(0, machinesMost));
  answers.set(key, shortage);
  for (const oldest of answers.keys()) {
    if (answers.size <= answersMost) break;
    answers.delete(oldest);
  }
  return shortage;
}

function simulateShortage(cluster: Description, machines: readonly Machine[]): Shortage | undefined {
  const most = Math.max(regionsLeast, cluster.stores.length * regionsPerStore);
  const refill = new Refill(cluster, toEnd(layingOut(cluster, most)));
  const classes = new Set(cluster.classes.keys());
  let worst: Shortage | undefined;
  for (const machine of machines) {
    const { world, lacking, regions } = refill.after(machine.storeIndexes, classes);
    if (lacking.length < regions * shareLeast) continue;
    const obstacle = obstaclesOf(cluster, world, lacking, 'en', 1).find(
      ({ want }) => want.reason === 'low-space',
    );
    const share = (obstacle?.regions ?? 0) / world.weight / regions;
    if (share >= shareLeast && share > (worst?.share ?? 0)) worst = { machine, share };
  }
  return worst;
}

/** The fullest machine of each kind that has TiKV, the fullest first. */
function fullestMachines(cluster: Description): readonly Machine[] {
  const { stores } = cluster;
  const byMachine = groupBy(stores.keys(), (index) => stores[index]?.node.machine);
  const bytesOf = ({ storeIndexes }: Machine) =>
    sum(storeIndexes.map((at) => stores[at]?.store.usedBytes ?? 0));
  const fullestFirst = (a: Machine, b: Machine) => bytesOf(b) - bytesOf(a);
  const machineOf = (nodes: readonly Node[]): Machine[] => {
    const name = nodes.find(({ role }) => role === 'tikv')?.machine;
    return name === undefined ? [] : [{ name, storeIndexes: byMachine.get(name) ?? [] }];
  };
  return machinesByKind(fleetOf(cluster))
    .flatMap((alike) => alike.flatMap(machineOf).sort(fullestFirst).slice(0, 1))
    .sort(fullestFirst);
}

/** Regions of a dump are too many for a key. */
const numbers = new WeakMap<object, number>();
let lastNumber = 0;

function numberOf(regions: RegionSource | undefined): number {
  if (regions === undefined) return 0;
  const known = numbers.get(regions.columns);
  if (known !== undefined) return known;
  numbers.set(regions.columns, ++lastNumber);
  return lastNumber;
}

/** Places of findings and times of heartbeats are no part of it. */
function keyOf({ stores, view, classes, data, regions, snapshotBytesPerSecond }: Description): string {
  const { config, profile } = view;
  const held = stores.map(({ node, store, disk, state }) => {
    const { lastHeartbeatMs: _, limit: __, ...rest } = store;
    return [node.machine, node.role, disk, state, rest];
  });
  return JSON.stringify([config, profile, classes, data, numberOf(regions), snapshotBytesPerSecond, held]);
}
