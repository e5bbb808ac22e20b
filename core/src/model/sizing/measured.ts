/**
 * What was measured of the data: PD's own counts where dumps have them, before what the plan observed. Every command
 * starts from it.
 */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { exactly, type Interval } from '../../base/units/quantity';
import type { Cluster } from '../../input/cluster/cluster';
import { peerRoles, type RunningRegions, type RunningStore } from '../../input/cluster/running';
import type { Plan } from '../../input/formats/plan/plan';
import { componentOf } from './components';
import { scaled } from './intervals';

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
  /** On the disks of all TiFlash stores together, as they report it to PD. Bytes. */
  readonly tiflashBytes?: number;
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

/** Returns what TiFlash's stores hold. Write Nodes are left out: they report their own disks, and not their data in S3. */
export function measuredTiflash({ instances, running }: Cluster): Measured {
  const tiflashBytes = sum(
    instances.map((instance) => {
      const store = componentOf(instance) === 'tiflash' ? running?.storeOf.get(instance) : undefined;
      return store?.regions ? (store.usedBytes?.value ?? 0) : 0;
    }),
  );
  return tiflashBytes > 0 ? { tiflashBytes } : {};
}

/** Returns the measurements of the same data with `factor` times as many copies on TiKV, and `tiflashFactor` times as many on TiFlash. */
export function withMoreCopies(measured: Measured, factor: number, tiflashFactor: number): Measured {
  const { peers, usedBytes, tiflashBytes } = measured;
  return {
    ...measured,
    ...(peers !== undefined && { peers: peers * factor }),
    ...(tiflashBytes !== undefined &&
      Number.isFinite(tiflashFactor) && { tiflashBytes: tiflashBytes * tiflashFactor }),
    ...(usedBytes && { usedBytes: { ...usedBytes, value: scaled(usedBytes.value, factor) } }),
  };
}

function observed(value: Interval, factor: number): Measurement {
  return { value: scaled(value, factor), isCounted: false };
}

/** Nothing where PD has counted no Regions, or not what they take. */
function countedOf({ instances, running }: Cluster, copies: number): Measured {
  if (running === undefined) return {};
  const stores = instances.flatMap((instance) =>
    instance.role === 'tikv' ? (running.storeOf.get(instance) ?? []) : [],
  );
  const peers = sum(stores.map((store) => store.regions ?? 0));
  const usedBytes = sum(stores.map((store) => store.usedBytes?.value ?? 0));
  if (peers === 0 || usedBytes === 0) return {};
  const { regions, stores: all = [] } = running.state;
  const isListed = regions !== undefined && regions.count > 0 && isWholeDump(regions, all);
  const count = isListed ? regions.count : Math.max(1, Math.round(peers / Math.max(1, copies)));
  const dataBytes = (sum(stores.map(({ status }) => status.regionSizeMib ?? 0)) * mib * count) / peers;
  return {
    regions: { value: exactly(count), isCounted: true },
    peers,
    usedBytes: { value: exactly(usedBytes), isCounted: true },
    ...(dataBytes > 0 ? { dataBytes } : {}),
  };
}

/** Below this part of the copies that the stores count a dump of Regions is one of some alone. */
const wholeShare = 0.9;

/** Returns the copies that a dump of Regions lists. There may be millions. */
const listedCopies = remembered(({ roles }: RunningRegions) =>
  roles.reduce((count, role) => count + (peerRoles[role] === undefined ? 0 : 1), 0),
);

/** Whether a dump lists all Regions: `pd-ctl region topsize 10` lists the largest, and PD counts many more. */
export function isWholeDump(regions: RunningRegions, stores: readonly RunningStore[]): boolean {
  return listedCopies(regions) >= sum(stores.map((store) => store.regions ?? 0)) * wholeShare;
}
