/** Defines how a simulation is told: its named steps, and its example Regions. Times are in ms from the first event. */

import type { Words } from '../../../base/messages/rendered';

/** The time that stands for the cluster before the first event. */
export const beforeMs = -1;

/** One of the few moments that tell a simulation. */
export interface SimulatedStep {
  /** `served` is the end of an interruption without elections, such as that by a lost TiDB. */
  readonly kind:
    | 'before'
    | 'failure'
    | 'heal'
    | 'operation'
    | 'leaders'
    | 'served'
    | 'repair'
    | 'repaired'
    | 'blocked'
    | 'disk'
    | 'end';
  /** The first step has -1. */
  readonly tMs: number;
  /** A few words, such as `h4 fails`. */
  readonly name: Words;
  readonly sentence: Words;
  /** The leaders and the replicas of each store, in the order of `stores`. A store that is down keeps its replicas until PD replaces them. */
  readonly leaders: readonly number[];
  readonly peers: readonly number[];
}

/** What a failure can do to the voters of a Region, the worst first. `lost-all` means that no voter is up. */
export const fates = ['lost-all', 'lost-majority', 'lost-leader', 'lost-follower', 'unaffected'] as const;
export type Fate = (typeof fates)[number];

export interface RegionPlacement {
  readonly leader: string | null;
  /** The addresses of the voters that are up. */
  readonly stores: readonly string[];
}

/** A Region from `tMs` until its next state. */
export interface RegionState extends RegionPlacement {
  readonly tMs: number;
  /** The addresses of the voters that are down. */
  readonly down: readonly string[];
  /** `electing` has a majority but no leader yet. `lost` means that the disks of all voters are gone. */
  readonly service: 'online' | 'electing' | 'offline' | 'lost';
}

export interface RegionLogEntry {
  readonly tMs: number;
  readonly by: 'failure' | 'raft' | 'pd';
  readonly text: Words;
  /** The setting that decides this entry. `text` has the last part of its key. */
  readonly setting?: { readonly component: 'pd' | 'tikv'; readonly key: string };
}

/** One Region that stands for all with the same fate. */
export interface ExampleRegion {
  /** The worst that happens to the Region in the run. */
  readonly fate: Fate;
  /** The fraction of all Regions with this fate. */
  readonly share: number;
  readonly before: RegionPlacement;
  readonly after: RegionPlacement;
  /** Each state of the Region, from `before` to `after`. */
  readonly states: readonly RegionState[];
  readonly log: readonly RegionLogEntry[];
}

/** One Region that ends with more replicas in one zone or rack than it had. Its `share` is a part of the fates' shares. */
export interface CrowdedRegion extends ExampleRegion {
  /** The widest level on which that happens, such as `zone`, and the Region's replicas in one domain of it. */
  readonly level: string;
  readonly replicas: number;
}
