/** Defines planned work on machines, and decides which settings it changes meanwhile. */

import { booleanOf } from '../../base/text/tree/scalar';
import { textAt } from '../../base/text/tree/walk';
import type { PodSet } from '../../input/cluster/pod-set';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import { maxFailoverCountOf } from '../../model/description/settings/failover';
import { pdConfigOf } from '../../model/description/settings/pd-config';
import { holdsRegions } from '../../model/description/stores';
import { longerDownTimeMs } from '../actions/planned-stop/down-time';
import type { MaintainedMachine } from './machines';

export interface PlannedWave {
  readonly machines: readonly MaintainedMachine[];
  /** True if some leaders cannot move away from the wave's stores. */
  readonly pinsLeaders: boolean;
}

/** The waves in their order, with what their commands need to know. */
export interface MaintenanceWork {
  readonly described: Description;
  /** The nodes that are down already. */
  readonly down: ReadonlySet<Node>;
  /** The time that each machine stays off. */
  readonly forMs: number;
  readonly waves: readonly PlannedWave[];
}

/** What the first wave changes and the last one undoes. */
export interface Precautions {
  /** The values of `max-store-down-time` before and during the work. */
  readonly downTime: { readonly fromMs: number; readonly toMs: number } | undefined;
  /** The value that the work needs, if that of the files is too short. PD may have it already. */
  readonly neededDownTimeMs: number | undefined;
  /** True if TiDB Operator 1 would replace a stopped Pod, unless it is paused. */
  readonly needsPause: boolean;
  /** True if it is not paused yet. */
  readonly pausesFailover: boolean;
}

function isPaused({ spec }: PodSet): boolean {
  return booleanOf(textAt(spec, 'paused') ?? '', 'kubernetes') === true;
}

/** Returns `max-store-down-time` as the cluster's own files have it, whatever the running PD has. */
export function writtenDownTimeMs({ source }: Description): number {
  const { running: _, ...written } = source.cluster;
  return pdConfigOf(written).schedule.maxStoreDownMs;
}

export function precautionsOf({ described, forMs, waves }: MaintenanceWork): Precautions {
  const fromMs = described.view.config.schedule.maxStoreDownMs;
  const stopsStores = waves.some(({ machines }) => machines.some(({ nodes }) => nodes.some(holdsRegions)));
  const toMs = stopsStores ? longerDownTimeMs(forMs, fromMs) : undefined;
  const written = described.source.cluster;
  const isRaised = stopsStores && longerDownTimeMs(forMs, writtenDownTimeMs(described)) !== undefined;
  const replaced = (waves.length > 0 ? (written.kubernetes?.podSets ?? []) : []).filter(
    (set) => maxFailoverCountOf(written, set) > 0,
  );
  return {
    downTime: toMs === undefined ? undefined : { fromMs, toMs },
    neededDownTimeMs: toMs ?? (isRaised ? fromMs : undefined),
    needsPause: replaced.length > 0,
    pausesFailover: !replaced.every(isPaused),
  };
}
