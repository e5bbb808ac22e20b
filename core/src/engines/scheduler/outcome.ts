/** Defines the Pods to place, and what holds for them in every placement. */

import type { Pod, SchedulingRefusal } from './model';

/** Equal Pods that are created one after another. */
export interface PodBatch {
  readonly pod: Pod;
  /** The number of Pods that have no Node yet. */
  readonly count: number;
  /** The name of the Node of each further Pod. */
  readonly runsOn: readonly string[];
}

export interface CountRange {
  readonly least: number;
  readonly most: number;
}

export interface ZoneCount extends CountRange {
  /** The count in the most even of the allowed placements. */
  readonly even: number;
}

export interface SchedulingOutcome {
  readonly pending: CountRange;
  /** Why a Pod stays Pending: the refusal of the Node that passes the most filters. */
  readonly refusal?: SchedulingRefusal | undefined;
  /** The Pods in each zone that may take one. Nodes without a zone have the empty name. */
  readonly zones: ReadonlyMap<string, ZoneCount>;
  /** No Node runs more of these Pods. */
  readonly mostOnNode: number;
  /** In every placement, some Node runs at least so many of these Pods. Above 1, they must share a Node. */
  readonly leastOnFullestNode: number;
  /** False if the search reached its limit. More Pods may then stay Pending, and the other figures hold only if none does. */
  readonly isComplete: boolean;
}
