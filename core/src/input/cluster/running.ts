/** Defines the state of a running cluster, as it is read from dumps. */

import type { Message } from '../../base/messages/message';
import type { LongText } from '../../base/text/tree/long-text';
import type { MapNode, Place } from '../../base/text/tree/node';
import type { StoreLifeStage } from '../../engines/placement/model/store';
import type { Label } from './label';
import type { Sourced } from './source';

/** PD's state of a store. It is `Disconnected` after 20 s without a heartbeat, and `Down` after `max-store-down-time`. */
export type RunningStoreState = 'Up' | 'Offline' | 'Tombstone' | 'Disconnected' | 'Down';

/** Details of a store, as `pd-ctl store` prints them. Dumps of old versions lack some of them. */
export interface RunningStatus {
  readonly nodeState?: StoreLifeStage;
  /** The time of the last heartbeat, in milliseconds since 1970. */
  readonly heartbeatMs?: number;
  /** Set if that time had no time zone, as in SQL. It is read as UTC, so only differences within one table are valid. */
  readonly isLocalTime?: true;
  readonly leaderSizeMib?: number;
  readonly regionSizeMib?: number;
  readonly leaderWeight?: number;
  readonly regionWeight?: number;
  readonly learners?: number;
  readonly witnesses?: number;
  readonly pendingPeers?: number;
  readonly sendingSnapshots?: number;
  readonly receivingSnapshots?: number;
  readonly slowScore?: number;
  /** The time since the store's process started. */
  readonly uptimeMs?: number;
  readonly isBusy?: boolean;
}

/** A store as PD reports it. Sizes are in bytes. A field that the input lacks is absent. */
export interface RunningStore {
  readonly id: number;
  readonly address: string;
  readonly isTiFlash: boolean;
  readonly state?: RunningStoreState;
  readonly labels?: readonly Label[];
  readonly version?: string;
  readonly capacityBytes?: Sourced<number>;
  readonly availableBytes?: Sourced<number>;
  readonly usedBytes?: Sourced<number>;
  /** The number of leaders on the store. `regions` is the number of its Regions. */
  readonly leaders?: number;
  readonly regions?: number;
  readonly status: RunningStatus;
  /** The place of the store's address in the dump. `stateAt` is the place of its state. */
  readonly at: Place;
  readonly stateAt: Place;
}

/**
 * Returns the bytes of a store's data, for sizing. SQL and old versions of PD do not print them, and then all that is
 * not free counts. That estimate includes other files, so it proves nothing about the store.
 */
export function estimatedUsedBytes({ usedBytes, capacityBytes, availableBytes }: RunningStore): number {
  if (usedBytes !== undefined) return usedBytes.value;
  return capacityBytes && availableBytes ? Math.max(0, capacityBytes.value - availableBytes.value) : 0;
}

/** The roles of a peer. `incoming` and `demoting` peers vote in only one of the two configurations of a joint consensus. */
export const peerRoles = ['voter', 'learner', 'incoming', 'demoting', 'witness'] as const;
export type DumpedPeerRole = (typeof peerRoles)[number];

/** The Regions of a dump. There may be millions, so each field is an array with one element for each Region or peer. */
export interface RunningRegions {
  readonly count: number;
  readonly ids: Float64Array;
  /** The text of the dump and the offset of each Region's object in it, for reading fields that are not stored here. */
  readonly text: LongText;
  readonly offsets: Float64Array;
  /**
   * The peers of the Region with the index `r` have the indexes from `starts[r]` up to, but not including,
   * `starts[r + 1]`.
   */
  readonly starts: Uint32Array;
  /** The store id of each peer. */
  readonly stores: Float64Array;
  /** The role of each peer, as an index into `peerRoles`. */
  readonly roles: Uint8Array;
  readonly place: Place;
}

/** A PD member as PD reports it. */
export interface RunningMember {
  readonly name: string;
  /** The host and port of the member's first client URL, such as `10.0.1.1:2379`. */
  readonly address: string;
  /** Whether the member is healthy. Undefined without a dump of `pd-ctl health`. */
  readonly isHealthy?: boolean;
  /** Set for the PD leader, if there is a dump of `pd-ctl member`. */
  readonly isLeader?: true;
  /** Its `leader_priority`. PD leaves a priority of 0 out. */
  readonly priority?: number;
  readonly at: Place;
}

/** What `pd-ctl scheduler describe` says of a balancer. Source: tikv/pd, schedulers/diagnostic_recorder.go. */
export interface BalancerReport {
  /**
   * The result of its last round: `scheduling` (it made operators), `normal` (none is needed), `pending` (it cannot make
   * one), `paused`, `halted` or `disabled`.
   */
  readonly status: string;
  /** PD's reasons, such as `2 store(s) StoreAddLimitThrottled; `. It may be empty. */
  readonly summary: string;
  /** True if its schedule limit allows no further operator. The limit is 0, perhaps only for a time, or is used up. */
  readonly isAtLimit: boolean;
}

/** A list of stores, none of which is a node of the cluster. */
export interface UnmatchedOutput {
  readonly path: string;
  /** The address of one of its stores. */
  readonly address: string;
  readonly areAllUp: boolean;
}

/** The combined content of the dumps. A field is undefined if no dump provides it. */
export interface RunningState {
  readonly stores?: readonly RunningStore[];
  /** The stores of filtered lists or of `pd-ctl store ID`, if there is no whole list. They say nothing of the others. */
  readonly singleStores?: readonly RunningStore[];
  /** Says which entries count, if several lists of stores differ. */
  readonly mergeNote?: Message;
  /** The output of `config show`, as a map of sections. */
  readonly config?: MapNode;
  readonly members?: readonly RunningMember[];
  /** The name of the PD leader. */
  readonly leader?: string;
  /** The `leader_priority` of the members by their names, if there is a dump of `pd-ctl member`. */
  readonly priorities?: ReadonlyMap<string, number>;
  readonly regions?: RunningRegions;
  /** The names that `scheduler show` lists. It is empty while a new PD leader has not started its schedulers. */
  readonly schedulerNames?: readonly string[];
  /** The names of the paused schedulers, such as `balance-leader-scheduler`. */
  readonly pausedSchedulers?: readonly string[];
  /** The store ids that each scheduler is configured with. The key is the scheduler's type, such as `evict-leader`. */
  readonly schedulerStores?: Readonly<Record<string, readonly number[] | undefined>>;
  /** PD's report on each balancer, by its type, such as `balance-region`. There is none if PD's diagnostics are off. */
  readonly balancerReports?: Readonly<Record<string, BalancerReport | undefined>>;
  /** The place in a dump where PD says that placement rules are disabled. */
  readonly rulesOff?: Place;
  /** The place for findings about the dumps as a whole. */
  readonly place: Place;
}
