/** Describes the stores of a cluster in the form that PD's decisions need. */

import { type Message, message } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { blankStore, type NodeState, type Store, type StoreLabel } from '../../engines/placement/model/store';
import { engineKey, engineRoleKey, strictMismatches } from '../../engines/placement/store/label';
import { disconnectedAfterMs } from '../../engines/placement/store/state';
import { shownStateOf } from '../../input/cluster/as-running';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { RunningStore, RunningStoreState } from '../../input/cluster/running';
import { disksOf } from '../../input/cluster/shared-disks';
import type { Data } from './data';
import { messages } from './messages';
import type { Node } from './nodes';
import type { RunningScheduler } from './settings/schedulers';
import { evictedAsSlow } from './settings/schedulers';

export interface DescribedStore {
  readonly node: Node;
  readonly store: Store;
  /** A number for the disk. Stores with the same number share a disk. */
  readonly disk: number;
  /** The worst state that a dump or other output shows. */
  readonly state: RunningStoreState;
  /** True if the id is PD's. Without a dump that lists the store, the id is generated. */
  readonly hasPdId: boolean;
  /** True if the files list the store. Otherwise only PD has it. */
  readonly isListed: boolean;
}

export interface StoresAt {
  readonly stores: readonly DescribedStore[];
  readonly nowMs: number;
  readonly assumptions: readonly Message[];
}

/** The inputs for describing stores, besides the running cluster. */
export interface StoresFrom {
  readonly nodes: readonly Node[];
  readonly data: Data;
  /** The number of copies of a Region on TiKV. */
  readonly copies: number;
  readonly maxStoreDownMs: number;
  readonly splitBytes: number;
  readonly schedulers: readonly RunningScheduler[];
}

/** The current time for a cluster without heartbeats. It is late enough for any store to have been silent for days. */
const someMomentMs = 1_000_000_000;
const mib = 1024 ** 2;

/** Returns true for TiKV and TiFlash, except Compute Nodes, which hold no Regions and are not stores in PD. */
export function holdsRegions({ role, tiflashMode }: Pick<Instance, 'role' | 'tiflashMode'>): boolean {
  return role === 'tikv' || (role === 'tiflash' && tiflashMode !== 'compute');
}

/** Returns a store's labels as PD holds them. TiFlash adds the label `engine`, which distinguishes it from TiKV. */
export function storeLabels(instance: Instance, running?: RunningStore): readonly StoreLabel[] {
  const labels = running?.labels ?? instance.labels;
  const plain = labels.map(({ key, value }) => ({ key, value }));
  const isMarked = plain.some(({ key }) => key === 'engine');
  return instance.role === 'tiflash' && !isMarked ? [{ key: 'engine', value: 'tiflash' }, ...plain] : plain;
}

/** Returns the keys for which a PD of that version refuses a store with these labels, under `strictly-match-label`. */
export function refusedLabelKeys(
  { role, tiflashMode }: Pick<Instance, 'role' | 'tiflashMode'>,
  labels: readonly StoreLabel[],
  levels: readonly string[],
  version: string,
): string[] {
  const own = [
    ...(role === 'tiflash' ? [{ key: engineKey, value: 'tiflash' }] : []),
    ...(tiflashMode === 'write' ? [{ key: engineRoleKey, value: 'write' }] : []),
  ];
  return [...new Set(strictMismatches([...labels, ...own], levels, version))];
}

/**
 * Returns stores that have only labels. Empty if a part of the cluster is missing, or a Pod's labels come from an
 * unknown Node.
 */
export function labelledStores({ instances, running, fragment }: Cluster): readonly Store[] {
  const stores = instances.filter(holdsRegions);
  if (fragment || stores.some((one) => one.host === undefined && !running?.storeOf.has(one))) return [];
  return stores.map((one, at) => ({
    ...blankStore,
    id: at + 1,
    labels: storeLabels(one, running?.storeOf.get(one)),
  }));
}

export function storesOf(cluster: Cluster, from: StoresFrom): StoresAt {
  const { nodes, schedulers } = from;
  const instances = cluster.instances.filter(holdsRegions);
  const runningOf = (instance: Instance) => cluster.running?.storeOf.get(instance);
  const dumped = instances.flatMap((instance) => runningOf(instance) ?? []);
  const heartbeats = dumped.flatMap(({ status }) => status.heartbeatMs ?? []);
  const nowMs = heartbeats.reduce((latest, moment) => Math.max(latest, moment), 0) || someMomentMs;
  const ids = idsOf(instances, runningOf);
  const disks = disksOf(instances, runningOf);
  const nodeOf = new Map(nodes.map((node) => [node.id, node]));
  const paused = (type: string, id: number) =>
    schedulers.some((scheduler) => scheduler.type === type && scheduler.storeIds.includes(id));
  const onDisk = (disk: number) => disks.filter((other) => other === disk).length;
  const fill = plannedFill(from, instances.filter(({ role }) => role === 'tikv').length);
  const stores = instances.flatMap((instance, index): DescribedStore[] => {
    const running = runningOf(instance);
    const id = ids[index] ?? 0;
    const disk = disks[index] ?? index;
    const node = nodeOf.get(instance.id);
    if (node === undefined) return [];
    const part = instance.resources.diskBytes?.value ?? 0;
    const held = instance.role === 'tikv' ? fill : undefined;
    const sharing = instance.resources.sharedDisk === undefined ? 1 : onDisk(disk);
    const state = shownStateOf(cluster, instance);
    const store: Store = {
      ...blankStore,
      id,
      labels: withHost(storeLabels(instance, running), node, cluster),
      nodeState: nodeStateOf(state, running),
      lastHeartbeatMs: nowMs - silentMs(state, running?.status.heartbeatMs, nowMs, from.maxStoreDownMs),
      pauseLeaderIn: paused('evict-leader', id),
      pauseLeaderOut: paused('grant-leader', id),
      ...(running === undefined ? filled(part * sharing, held, sharing) : runningFill(running, part, from)),
    };
    return [
      {
        node,
        store,
        disk,
        state,
        hasPdId: running !== undefined,
        isListed: cluster.running?.unlisted.has(instance) !== true,
      },
    ];
  });
  const slow = evictedAsSlow(
    stores.map(({ store }) => store),
    nowMs,
    schedulers,
  );
  const described = stores.map((one) =>
    slow.has(one.store.id) ? { ...one, store: { ...one.store, evictedAsSlow: true } } : one,
  );
  return {
    stores: described,
    nowMs,
    assumptions: assumptionsOf(stores, dumped.length, heartbeats.length, from.data),
  };
}

/** Adds a host label to a Pod's store, because TiDB Operator copies the labels of the Pod's Node to the store. */
function withHost(
  labels: readonly StoreLabel[],
  node: Node,
  { replication }: Cluster,
): readonly StoreLabel[] {
  const finest = replication.locationLabels.value.at(-1);
  const isTold = labels.some(({ key }) => key.toLowerCase() === finest?.toLowerCase());
  if (node.address !== undefined || finest === undefined || isTold || !isMachineLevel(finest)) return labels;
  return [...labels, { key: finest, value: node.machine }];
}

/** Returns PD's id for each store. A store that PD does not have yet takes the next free id. */
function idsOf(
  instances: readonly Instance[],
  runningOf: (instance: Instance) => RunningStore | undefined,
): readonly number[] {
  const known = instances.map((instance) => runningOf(instance)?.id);
  let next = known.reduce<number>((most, id) => Math.max(most, id ?? 0), 0);
  return known.map((id) => id ?? ++next);
}

/** What each TiKV store holds if all hold the same amount. */
interface Fill {
  readonly usedBytes: number;
  readonly regions: number;
  readonly leaders: number;
}

export function plannedFill(
  { data, copies }: Pick<StoresFrom, 'data' | 'copies'>,
  stores: number,
): Fill | undefined {
  if (data.isAssumed || stores === 0) return undefined;
  const regions = (data.regions * copies) / stores;
  return {
    usedBytes: regions * data.copyBytes,
    regions: Math.ceil(regions),
    leaders: Math.ceil(data.regions / stores),
  };
}

/** Returns the figures of a store that holds `fill`, on a disk that `sharing` stores share. */
export function filled(capacityBytes: number, fill: Fill | undefined, sharing: number): Partial<Store> {
  const { usedBytes = 0, regions = 0, leaders = 0 } = fill ?? {};
  const used = capacityBytes === 0 ? usedBytes : Math.min(usedBytes, capacityBytes / sharing);
  const available = Math.max(0, capacityBytes - used * sharing);
  return {
    capacityBytes,
    availableBytes: available,
    averageAvailableBytes: available,
    usedBytes: used,
    regionCount: regions,
    regionSizeMib: Math.round(usedBytes / mib),
    leaderCount: leaders,
    leaderSizeMib: Math.round((usedBytes / mib) * (leaders / Math.max(1, regions))),
  };
}

function runningFill(running: RunningStore, diskBytes: number, { splitBytes }: StoresFrom): Partial<Store> {
  const { status, regions = 0, leaders = 0 } = running;
  const regionMib = splitBytes / mib;
  const capacity = running.capacityBytes?.value ?? diskBytes;
  const available = running.availableBytes?.value ?? capacity;
  return {
    leaderCount: leaders,
    regionCount: regions,
    learnerCount: status.learners ?? 0,
    witnessCount: status.witnesses ?? 0,
    pendingPeerCount: status.pendingPeers ?? 0,
    leaderSizeMib: status.leaderSizeMib ?? leaders * regionMib,
    regionSizeMib: status.regionSizeMib ?? regions * regionMib,
    leaderWeight: status.leaderWeight ?? 1,
    regionWeight: status.regionWeight ?? 1,
    capacityBytes: capacity,
    availableBytes: available,
    averageAvailableBytes: available,
    usedBytes: running.usedBytes?.value ?? Math.max(0, capacity - available),
    isBusy: status.isBusy ?? false,
    sendingSnapshots: status.sendingSnapshots ?? 0,
    receivingSnapshots: status.receivingSnapshots ?? 0,
    slowScore: status.slowScore ?? 0,
  };
}

const nodeStates: Readonly<Record<RunningStore['state'], NodeState>> = {
  Up: 'Serving',
  Disconnected: 'Serving',
  Down: 'Serving',
  Offline: 'Removing',
  Tombstone: 'Removed',
};

/** Returns PD's node state for a store. A leaving store may also be down. */
function nodeStateOf(state: RunningStoreState, running: RunningStore | undefined): NodeState {
  if (running === undefined || (state === 'Offline' && running.state !== state)) return nodeStates[state];
  return running.status.nodeState ?? nodeStates[running.state];
}

/**
 * Returns how long a store has been silent. The time since its heartbeat is clamped to the range that its dumped
 * state implies.
 */
function silentMs(
  state: RunningStoreState,
  heartbeatMs: number | undefined,
  nowMs: number,
  maxStoreDownMs: number,
): number {
  const stated = heartbeatMs === undefined ? undefined : nowMs - heartbeatMs;
  switch (state) {
    case 'Up':
      return Math.min(stated ?? 0, disconnectedAfterMs);
    case 'Disconnected':
      return Math.min(Math.max(stated ?? 0, disconnectedAfterMs + 1), maxStoreDownMs);
    case 'Down':
      return Math.max(stated ?? 0, maxStoreDownMs + 1);
    case 'Offline':
    case 'Tombstone':
      return stated ?? 0;
  }
}

function assumptionsOf(
  stores: readonly DescribedStore[],
  dumped: number,
  heartbeats: number,
  data: Data,
): readonly Message[] {
  const unknown = stores.filter(({ store }) => store.capacityBytes === 0).length;
  const disk = unknown === 0 ? [] : [message(messages.diskUnknown, { count: unknown, all: stores.length })];
  if (dumped > 0) {
    return [
      ...(heartbeats === 0 ? [message(messages.noHeartbeat)] : []),
      ...disk,
      message(messages.limitsOpen),
    ];
  }
  const states = message(stores.every(({ state }) => state === 'Up') ? messages.allUp : messages.othersUp);
  if (data.isAssumed) return [states, message(messages.fillUnknown)];
  const tikv = stores.find(({ node }) => node.role === 'tikv');
  const used = printBytes(tikv?.store.usedBytes ?? 0);
  return [states, ...disk, message(messages.evenFill, { used })];
}
