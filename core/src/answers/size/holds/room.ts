/** Works out how much of TiKV's disks the most data takes, and which disks are then full. No guess of compression enters. */

import { rememberedPair } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import type { Interval } from '../../../base/units/quantity';
import { dataPerByteOf, dataPerDiskByte } from '../../../input/formats/plan/other-sizes';
import type { RepairWay } from '../../../input/formats/plan/plan';
import { fleetInService } from '../../../model/capacity/in-service';
import { placedAllUp, situationAllUp, situationBehind, usagesAllUp } from '../../../model/capacity/judge';
import { type Disks, disksIn, replicasOn } from '../../../model/capacity/limit/tikv-disks';
import type { Description } from '../../../model/description/describe';
import { diskWorkOf } from '../../../model/sizing/demand';
import { type IntervalEnd, lazyInterval } from '../../../model/sizing/intervals';
import { dataLimitOf } from '../headroom';
import type { FoundLimit } from './limit-search';

/** TiKV's disks at the most data that the cluster can take. */
export interface Room {
  readonly found: FoundLimit;
  /** The used space of all TiKV, and the size of all their disks, in bytes. */
  readonly usedBytes: number;
  readonly diskBytes: number;
  /** The used fraction of the fullest disk, with all nodes up. */
  readonly fill: number;
  /** All disks, with all nodes up. */
  readonly allUp: readonly Disks[];
  /** The disks that are left after the failure that sets the limit. Empty unless TiKV's disk space sets it. */
  readonly serving: readonly Disks[];
  /** Those of `serving` that are at their limit. */
  readonly fullest: readonly Disks[];
}

const today = { month: 0, end: 'mid' } as const;

/** Returns the room under a value of `objectives.repair`, by default the plan's. It is null if the disks are unknown. */
export function roomOf(described: Description, wanted?: RepairWay): Room | null {
  const found = dataLimitOf(described, wanted);
  return found && roomAt(described, found);
}

const roomAt = rememberedPair((described: Description, found: FoundLimit): Room => {
  const { usage, demand, scale, slack } = found;
  const fleet = fleetInService(described);
  const allUp = disksIn(situationAllUp(fleet));
  const usedBytes = usedBytesAt(described, found);
  const replicas = replicasOn(allUp);
  const isOfDisks = usage.component === 'tikv' && usage.resource === 'disk-space';
  const serving = isOfDisks ? disksIn(situationBehind(fleet, demand, today, usage, found.way)) : [];
  const fillOf = ({ held, bytes, otherBytes }: Disks) => ((held * usedBytes) / replicas + otherBytes) / bytes;
  const highest = Math.max(...serving.map(fillOf));
  // PD's placement is uneven, but it counts the Raft logs as data, which is too little where replicas are missing.
  const uses = [...placedAllUp(fleet, demand, today, false), ...usagesAllUp(fleet, demand, today)].flatMap(
    ({ component, resource, use }) => (component === 'tikv' && resource === 'disk-space' ? use : []),
  );
  return {
    ...{ found, usedBytes, allUp, serving },
    diskBytes: sum(allUp.map(({ count, bytes }) => count * bytes)),
    fill: Number((Math.max(0, ...uses) * scale * slack).toPrecision(4)),
    fullest: serving.filter((disks) => fillOf(disks) >= 0.99 * highest),
  };
});

/** Returns the used space of all TiKV at a limit on the data, in bytes. */
export function usedBytesAt(described: Description, { demand, scale, slack }: FoundLimit): number {
  const work = diskWorkOf(demand, 'tikv');
  if (work === undefined || scale === 0) return 0;
  const disks = disksIn(situationAllUp(fleetInService(described)));
  const stores = sum(disks.map(({ count }) => count));
  // A cluster with fewer stores than replicas does not have all replicas.
  const replicaBytes = (scale * work.amount(today, stores) * replicasOn(disks)) / work.copies;
  return Number((slack * (replicaBytes + stores * (work.perNode?.mid ?? 0))).toPrecision(6));
}

/**
 * Returns the size that the data at a limit has in MySQL, in bytes. A measurement of the disks fits only the measure that
 * it was made with. Unless that is the size in MySQL, the estimate then starts from the space of one replica.
 */
export function inMysql({ limit: { most }, demand, scale }: FoundLimit): Interval {
  const { plan, measured } = demand.subject;
  const { dataFrom, tables = [] } = plan?.workload ?? {};
  const isMeasured =
    measured.usedBytes !== undefined ||
    dataFrom === 'sizeOnDisk' ||
    (plan?.formulas.some(({ name }) => name === 'compression_ratio') && tables.length > 0);
  const work = diskWorkOf(demand, 'tikv');
  const dataAt = (end: IntervalEnd) =>
    work && isMeasured && dataFrom !== 'innodbSize'
      ? ((scale * work.amount(today, demand.subject.stores)) / work.copies) * dataPerDiskByte[end]
      : most[end];
  return lazyInterval((end) => Number((dataAt(end) / dataPerByteOf('innodbSize')).toPrecision(4)));
}
