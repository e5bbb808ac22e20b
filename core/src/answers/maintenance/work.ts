/** Defines planned work on machines, and decides which settings it changes meanwhile. */

import { booleanOf } from '../../base/text/tree/scalar';
import { textAt } from '../../base/text/tree/walk';
import type { PodSet } from '../../input/cluster/pod-set';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import { maxFailoverCountOf } from '../../model/description/settings/failover';
import { holdsRegions } from '../../model/description/stores';
import { longerDownTimeMs } from '../actions/planned-stop/down-time';
import type { MaintainedMachine } from './machines';

export interface PlannedWave {
  readonly machines: readonly MaintainedMachine[];
  /** True if the rules let no voter outside the wave lead some Regions, so that their leaders cannot move away. */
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
  /** True if TiDB Operator 1 would replace a stopped Pod. */
  readonly pausesFailover: boolean;
}

/** Returns true if the manifest has paused TiDB Operator for these Pods already. */
export function isPaused({ spec }: PodSet): boolean {
  return booleanOf(textAt(spec, 'paused') ?? '') === true;
}

export function precautionsOf({ described, forMs, waves }: MaintenanceWork): Precautions {
  const fromMs = described.view.config.schedule.maxStoreDownMs;
  const stopsStores = waves.some(({ machines }) => machines.some(({ nodes }) => nodes.some(holdsRegions)));
  const toMs = stopsStores ? longerDownTimeMs(forMs, fromMs) : undefined;
  const written = described.source.cluster;
  return {
    downTime: toMs === undefined ? undefined : { fromMs, toMs },
    pausesFailover:
      waves.length > 0 &&
      (written.kubernetes?.podSets ?? []).some(
        (set) => maxFailoverCountOf(written, set) > 0 && !isPaused(set),
      ),
  };
}
