/**
 * What was measured of the data: PD's own counts where dumps have them, before what the plan observed. Every command
 * starts from it.
 */

import { exactly, type Interval } from '../../base/units/quantity';
import type { Cluster } from '../../input/cluster/cluster';
import { peerRoles, type RunningRegions, type RunningStore } from '../../input/cluster/running';
import type { Plan } from '../../input/formats/plan/plan';

export interface Measurement {
  readonly value: Interval;
  /** PD has counted it; else the plan observed it. */
  readonly isCounted: boolean;
}

export interface Measured {
  /** Regions of the cluster. */
  readonly regions?: Measurement;
  /** Copies of Regions on all TiKV stores together; PD alone counts them. */
  readonly peers?: number;
  /** On the disks of all TiKV stores together. Bytes. */
  readonly usedBytes?: Measurement;
  /** One copy of all data before compression, as PD counts it. Bytes. */
  readonly dataBytes?: number;
}

const mib = 1024 ** 2;

/** `stores`: of TiKV; `copies`: of a Region on them, the mean. */
export function measuredOf(
  cluster: Cluster,
  plan: Plan | undefined,
  stores: number,
  copies: number,
): Measured {
  const counted = countedOf(cluster, copies);
  const { regions, storeUsed } = plan?.observed ?? {};
  return {
    ...(regions === undefined ? {} : { regions: observed(regions.value, 1) }),
    ...(storeUsed === undefined ? {} : { usedBytes: observed(storeUsed.value, stores) }),
    ...counted,
  };
}

function observed({ low, mid, high }: Interval, times: number): Measurement {
  return { value: { low: low * times, mid: mid * times, high: high * times }, isCounted: false };
}

/** Nothing where PD has counted no Regions, or not what they take. */
function countedOf({ instances, running }: Cluster, copies: number): Measured {
  if (running === undefined) return {};
  const stores = instances.flatMap((instance) =>
    instance.role === 'tikv' ? (running.storeOf.get(instance) ?? []) : [],
  );
  const sum = (figure: (store: RunningStore) => number | undefined) =>
    stores.reduce((total, store) => total + (figure(store) ?? 0), 0);
  const peers = sum((store) => store.regions);
  const usedBytes = sum((store) => store.usedBytes?.value);
  if (peers === 0 || usedBytes === 0) return {};
  const { regions, stores: all = [] } = running.state;
  const isListed = regions !== undefined && regions.count > 0 && isWholeDump(regions, all);
  const count = isListed ? regions.count : Math.max(1, Math.round(peers / Math.max(1, copies)));
  const dataBytes = (sum(({ status }) => status.regionSizeMib) * mib * count) / peers;
  return {
    regions: { value: exactly(count), isCounted: true },
    peers,
    usedBytes: { value: exactly(usedBytes), isCounted: true },
    ...(dataBytes > 0 ? { dataBytes } : {}),
  };
}

/** Below this part of the copies that the stores count a dump of Regions is one of some alone. */
const wholeShare = 0.9;

/** Copies that a dump of Regions lists; there may be millions. */
const listed = new WeakMap<RunningRegions, number>();

/** Whether a dump lists all Regions: `pd-ctl region topsize 10` lists the largest, and PD counts many more. */
export function isWholeDump(regions: RunningRegions, stores: readonly RunningStore[]): boolean {
  const counted = stores.reduce((sum, store) => sum + (store.regions ?? 0), 0);
  const known = listed.get(regions);
  const copies =
    known ?? regions.roles.reduce((sum, role) => sum + (peerRoles[role] === undefined ? 0 : 1), 0);
  if (known === undefined) listed.set(regions, copies);
  return copies >= counted * wholeShare;
}
