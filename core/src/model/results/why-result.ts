/**
 * Defines the JSON of the `why` command, which explains what PD does or cannot do. `Words` is text in the user's
 * language.  The file uses PD's terms: - An operator is a planned change to one Region. - A checker repairs Regions,
 * and a scheduler balances them. - A filter rejects stores for a move.
 */

import type { Words } from '../../base/messages/rendered';
import type { Figures } from '../../engines/placement/trace';
import type { BudgetPart } from './budget';
import type { NextStep } from './next-step';
import type { Warned } from './results';
import type { DiskContents } from './size/disk-contents';
import type { Remarked } from './statements/remark';
import type { ComparedStore, SymptomResult } from './symptom';

export interface WhyResult extends Warned, Remarked {
  readonly schema: 'regionwise/why/1';
  readonly cluster: string;
  readonly path: string;
  /** What was asked, in words. */
  readonly question: Words;
  /** The failure domains that the user asked to treat as lost. */
  readonly failed: readonly string[];
  /** `ok` is true if nothing prevents PD from doing its work. */
  readonly verdict: { readonly ok: boolean; readonly sentence: Words };
  /** What to do now, in order. Empty if nothing is wrong. */
  readonly next: readonly NextStep[];
  /** Exactly one of `overall`, `store` and `region` is present, unless the only input is a filtered list of stores. */
  readonly overall?: OverallWhy;
  /** The nodes that are not Up, the worst first. Absent if there are none, after a failure, and for a question about a Region. */
  readonly notUp?: readonly NodeStateResult[];
  /** What is odd, the worst first. Absent without a dump of the stores, after a failure, and for a question about a Region. */
  readonly symptoms?: readonly SymptomResult[];
  /** The stores that the symptoms compare. Absent without a symptom. */
  readonly compared?: readonly ComparedStore[];
  /** What fills the disks. Only present if a TiKV is low on space today. */
  readonly diskContents?: DiskContents;
  readonly store?: StoreWhy;
  readonly region?: RegionWhy;
  readonly assumptions: readonly Words[];
}

export type NodeStateName =
  | 'no-tidb'
  | 'pd-down'
  | 'store-down'
  | 'disconnected'
  | 'leaving-down'
  | 'server-down'
  | 'unknown-to-pd'
  | 'leaving-empty'
  | 'leaving'
  | 'down-empty'
  | 'failover-kept'
  | 'failover'
  | 'monitoring-down'
  | 'tombstone'
  | 'tombstone-record';

/** The nodes of one role that are in the same state. `text` names them, and says what the state means. */
export interface NodeStateResult {
  readonly what: NodeStateName;
  readonly nodes: readonly NodeNotUp[];
  /** The first sentence of `text`, which names the nodes and their state. */
  readonly listing: Words;
  /** The rest of `text`. Absent if an earlier entry says the same. */
  readonly meaning?: Words;
  readonly text: Words;
}

/** A node that is not Up. A field is absent if the input does not show it. */
export interface NodeNotUp {
  readonly address: string;
  readonly role?: string;
  /** The state as the input spells it, such as `Pending Offline`. */
  readonly state?: string;
  /** PD's id of the store. */
  readonly id?: number;
  readonly regions?: number;
}

/** The reason why a filter of PD rejects a store. */
export interface RefusalResult {
  readonly code: string;
  readonly sentence: Words;
  /** The values that the filter compared, by name. */
  readonly figures: Figures;
}

export interface StoreName {
  readonly id: number;
  /** `ADDR:PORT`, or the store's id if PD does not have the store. */
  readonly address: string;
}

/** The answer for the whole cluster: why PD creates operators, or creates none. */
export interface OverallWhy {
  readonly regions: RegionCounts;
  /** The reasons that keep Regions from meeting their rules, most frequent first. */
  readonly blockedBy: readonly BlockedBy[];
  /** The problems in settings, rules and stores, whether or not they affect a Region yet. */
  readonly obstacles: readonly Obstacle[];
  readonly schedulers: readonly SchedulerWhy[];
}

/** The Regions of the cluster, or of a partial dump. After a failure, the counts assume that PD has done all it can. */
export interface RegionCounts {
  /**
   * `dump`: the Regions come from a dump. `made`: they are generated, and placed as PD’s rules and balancing would
   * leave them.
   */
  readonly source: 'dump' | 'made';
  readonly count: number;
  /** The number of Regions that satisfy their rules. */
  readonly well: number;
  /**
   * The number of Regions for which PD creates an operator. After a failure, it is the number of Regions whose lost
   * copies are rebuilt.
   */
  readonly helped: number;
  /** The number of Regions that need a change that PD cannot make. */
  readonly stuck: number;
}

/** One reason that keeps Regions from meeting their rules. `regions` is their number. */
export interface BlockedBy {
  readonly reason: string;
  readonly regions: number;
  /** True if the cause ends by itself, such as a busy store or a limit. */
  readonly isTemporary: boolean;
  readonly rule?: string;
  /** The store that would receive the peer if this cause were removed. */
  readonly store?: StoreName;
  readonly sentence: Words;
  /** One affected Region: its id in the dump, or the stores of its peers, where `*` marks the leader's store. */
  readonly example: string;
}

export interface Obstacle {
  readonly code: string;
  readonly sentence: Words;
  readonly store?: StoreName;
  readonly rule?: string;
  /** The scheduler's name for `pd-ctl scheduler add` or `remove`. */
  readonly scheduler?: string;
}

export interface SchedulerWhy {
  readonly name: string;
  readonly isIdle: boolean;
  readonly sentence: Words;
  /** The equally valid moves from which the scheduler would choose its next one. */
  readonly moves: readonly OperatorWhy[];
}

export interface OperatorWhy {
  readonly description: string;
  readonly priority: string;
  readonly steps: readonly Words[];
}

/** What PD would move to or from a store, and what prevents it. */
export interface StoreWhy extends StoreName {
  /** True if no input gives PD's id, so that `id` only numbers the stores of this answer. */
  readonly isIdAssumed?: true;
  readonly role: string;
  readonly state: string;
  readonly labels: readonly string[];
  readonly capacityBytes: number;
  readonly availableBytes: number;
  /** The bytes that the file system is assumed to reserve. They are neither used nor available. Absent if there are none. */
  readonly reservedBytes?: number;
  readonly leaders: number;
  readonly peers: number;
  /** What PD gives a TiKV store that is up. Absent for other stores, and after a failure. */
  readonly share?: StoreShare;
  /** What fills the store's part of its disk today. Absent if the amount of data is unknown, and after a failure. */
  readonly diskParts?: readonly { readonly name: BudgetPart['name']; readonly bytes: number }[];
  /** The reasons why the store cannot take peers, or an empty list if it can. The next three fields work the same way. */
  readonly takesPeers: readonly RefusalResult[];
  readonly takesLeaders: readonly RefusalResult[];
  readonly givesPeers: readonly RefusalResult[];
  readonly givesLeaders: readonly RefusalResult[];
  readonly rules: readonly RuleOfStore[];
  /** How many peers a minute PD may add and remove, as `pd-ctl store limit` sets it. Null if there is no limit. */
  readonly limits: { readonly addPeer: number | null; readonly removePeer: number | null };
  readonly schedulers: readonly SchedulerWhy[];
  /** All stores that hold Regions, including this one, sorted by region score. */
  readonly scores: readonly StoreScores[];
}

/** A store's part of TiKV's copies and leaders. Each figure is a share of all of them, from 0 to 1. */
export interface StoreShare {
  readonly copies: number;
  readonly leaders: number;
  /** What each store would have if all had the same. */
  readonly even: number;
  /** True if the store gets next to no copies, and that will not change. */
  readonly isEmpty: boolean;
  /** Why the shares differ from `even`. Absent if they hardly do. */
  readonly cause?: Words;
}

export interface RuleOfStore {
  /** The rule's group and id, such as `pd/default`. */
  readonly rule: string;
  readonly role: string;
  readonly count: number;
  /** True if the store's labels meet the rule's constraints. */
  readonly matches: boolean;
  readonly sentence: Words;
}

export interface StoreScores extends StoreName {
  readonly leaderScore: number;
  readonly regionScore: number;
  readonly leaders: number;
  readonly peers: number;
  /** Null if the size of the disk is unknown. */
  readonly usedShare: number | null;
  /** The codes of the filters that keep the store from receiving a peer. */
  readonly refusedBy: readonly string[];
}

/** How well a Region fits its rules, and what PD would do. */
export interface RegionWhy {
  /** Null for a Region that the user described instead of naming its id. */
  readonly id: number | null;
  readonly peers: readonly PeerWhy[];
  /** The fit of each rule. If placement rules are off, only the replication settings are listed. */
  readonly rules: readonly RuleWhy[];
  /** The addresses of the peers that no rule needs. */
  readonly orphans: readonly string[];
  /** Equally valid operators, of which PD creates one. */
  readonly operators: readonly OperatorWhy[];
  /** Why the Region's repair has to wait: a temporary obstacle, or no suitable store. Null if no repair is waiting. */
  readonly waiting: 'temporary' | 'no-store' | null;
  /** What the checkers tried and why it failed, as a tree. */
  readonly tried: readonly TriedStep[];
}

export interface PeerWhy extends StoreName {
  readonly role: string;
  readonly isLeader: boolean;
  readonly isDown: boolean;
  readonly isPending: boolean;
  readonly storeState: string;
}

export interface RuleWhy {
  readonly rule: string;
  readonly role: string;
  readonly count: number;
  readonly peers: readonly string[];
  readonly sentence: Words;
  /** Every store, judged as a target for one more copy. */
  readonly stores: readonly TargetWhy[];
}

export interface TargetWhy extends StoreName {
  readonly refusals: readonly RefusalResult[];
  /** PD's score for how far the store is from the other copies. Higher is better. */
  readonly distinctScore: number;
  readonly regionScore: number;
}

export interface TriedStep {
  /** The part of PD that made the attempt, such as a checker. */
  readonly scope: string;
  readonly sentence: Words;
  readonly steps: readonly TriedStep[];
}
