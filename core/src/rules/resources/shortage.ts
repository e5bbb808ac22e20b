/**
 * The machine after whose loss most Regions stay one copy short for lack of room: PD's checkers tell, played over a
 * sample. That takes a tenth of a second, so that answers are kept by all that they depend on.
 */

import { obstaclesOf } from '../../answers/diagnosis/repair-obstacles';
import { toEnd } from '../../base/steps';
import { labelValue } from '../../engines/placement/store/label';
import type { Description } from '../../model/description/describe';
import type { RegionSource } from '../../model/description/regions';
import type { DescribedStore } from '../../model/description/stores';
import { layingOut } from '../../simulator/pd/layout/regions';
import { Refill } from '../../simulator/pd/refill';
import { SureRoom } from '../../simulator/pd/sure-room';

/** TiKV and TiFlash stores that fail together, by their places in the description. */
interface Machine {
  readonly name: string;
  readonly places: readonly number[];
}

export interface Shortage {
  readonly machine: Machine;
  /** Regions that stay one copy short, as a share of all. */
  readonly share: number;
}

/** With more a play takes too long for a keystroke. */
const storesMost = 200;
/** Regions of the sample: each store has enough copies to tell how full it gets to a few hundredths. */
const regionsLeast = 256;
const regionsPerStore = 16;
/** Machines that are played: those that hold most of each kind. */
const playsMost = 4;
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
  const doubtful = kindsOf(cluster, machinesOf(cluster)).filter(
    (machine) => room.hasPlacesWithout(machine.places) && !room.isLeftBy(machine.places),
  );
  if (doubtful.length === 0) return undefined;
  const key = keyOf(cluster);
  if (answers.has(key)) return answers.get(key);
  const shortage = simulateShortage(cluster, doubtful.slice(0, playsMost));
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
    const { world, lacking, regions } = refill.after(machine.places, classes);
    if (lacking.length < regions * shareLeast) continue;
    const obstacle = obstaclesOf(cluster, world, lacking, 'en', 1).find(
      ({ want }) => want.reason === 'low-space',
    );
    const share = (obstacle?.regions ?? 0) / world.weight / regions;
    if (share >= shareLeast && share > (worst?.share ?? 0)) worst = { machine, share };
  }
  return worst;
}

/** Those with TiKV. */
function machinesOf({ stores }: Description): readonly Machine[] {
  const places = new Map<string, number[]>();
  stores.forEach(({ node }, place) => {
    places.set(node.machine, [...(places.get(node.machine) ?? []), place]);
  });
  return [...places]
    .filter(([, own]) => own.some((place) => stores[place]?.node.role === 'tikv'))
    .map(([name, own]) => ({ name, places: own }));
}

/** One of each kind, the fullest first: machines are alike where their stores are, and places of equal size. */
function kindsOf(cluster: Description, machines: readonly Machine[]): readonly Machine[] {
  const { stores, levels } = cluster;
  const sizes = new Map<string, number>();
  const pathsOf = (place: number) => {
    const store = stores[place]?.store;
    const values = levels.map((level) => (store === undefined ? '' : labelValue(store, level)));
    return values.map((_, depth) => JSON.stringify(values.slice(0, depth + 1)));
  };
  for (const place of stores.keys()) {
    for (const path of pathsOf(place)) sizes.set(path, (sizes.get(path) ?? 0) + 1);
  }
  const bytesOf = ({ places }: Machine) =>
    places.reduce((sum, place) => sum + (stores[place]?.store.usedBytes ?? 0), 0);
  const kinds = new Map<string, Machine>();
  for (const machine of [...machines].sort((a, b) => bytesOf(b) - bytesOf(a))) {
    const kind = machine.places.map((place) => [
      stores[place]?.node.role,
      stores[place]?.store.capacityBytes.toPrecision(2),
      pathsOf(place).map((path) => sizes.get(path)),
    ]);
    const name = JSON.stringify(kind);
    if (!kinds.has(name)) kinds.set(name, machine);
  }
  return [...kinds.values()];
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
