/** Defines the JSON of the `survive` and `simulate` commands. The type `Words` is text in the user's language. */

import type { Words } from '../../base/messages/rendered';
import type { Absence } from './absences';
import type { BreachResult } from './breach-result';
import type { BySite, WithCut } from './network/cut-result';
import type { WithLinks } from './network/link-survival';
import type { NextStep } from './next-step';
import type { OperationResult } from './operation-result';
import type { AnswerOutcome, ObjectiveName, OutageNowResult } from './outcome';
import type { GuessedOverload, LoadScope, Overload } from './overload';
import type { Resource } from './resource';
import type { Safety } from './safety';
import type { Service } from './service';
import type { ClientResult, TimeRange } from './simulation/client-result';
import type { CrowdedRegion, ExampleRegion, SimulatedStep } from './simulation/course';
import type { SimulatedEvent } from './simulation/event';
import type { LastingOutages } from './simulation/lasting';
import type { WithLikely } from './simulation/likely';
import type { DrAutoSyncResult } from './simulation/replication-result';
import type { SimulatedStore } from './simulation/store-result';
import type { TiflashResult } from './simulation/tiflash-result';
import type { WrittenResult } from './simulation/writes-result';
import type { FigureDays } from './size/figure-days';
import type { Remarked } from './statements/remark';
import type { UncountedValue } from './statements/uncounted';

export interface ShareRange {
  readonly low: number;
  readonly high: number;
}

export interface FailureResult {
  /** The one or two domains that fail, as paths from coarse to fine: `zone=z1/rack=r1`, `machine=10.0.0.1`. */
  readonly domains: readonly string[];
  /** The number of equivalent failures. `domains` is one example of them. */
  readonly count: number;
  /**
   * Expected fractions of the Regions: `unavailable` have no quorum, `lost` have no copy left and also count as
   * unavailable, and `degraded` lack a copy.
   */
  readonly unavailable: number;
  readonly lost: number;
  readonly degraded: number;
  /** The lowest and highest possible fractions of unavailable Regions. */
  readonly range: ShareRange;
  /** The margin of error if `unavailable` comes from a sample of Regions. Absent if it is exact. */
  readonly spread?: number;
  readonly service: Service;
  /** True if PD certainly survives and has room to restore every copy, also in TiFlash, with no two on one machine. */
  readonly heals: boolean;
  /** How PD repairs the missing copies, or why it does not. */
  readonly healing: Healing;
  /** Resources at 80 % or more, the busiest first. A component's disk space is the mean of its remaining disks. */
  readonly overloaded: readonly Overload[];
  /** The conditions that do not hold after this failure, the worst first. */
  readonly breaches: readonly BreachResult[];
  /**
   * A guess for a result that missing labels leave unknown. It assumes that each unlabelled machine is in the zone of
   * its subnet. Holds the worst breach in that case, or is empty if there is none. Absent if the guess does not help.
   */
  readonly likely?: readonly BreachResult[];
}

/** What a failure does before any repair. */
export type FailureEffect = Omit<FailureResult, 'heals' | 'healing'>;

/** The part of a `SurviveResult` that lists the failures of each level. */
export interface FailureTable<Failure = FailureEffect> {
  readonly stores: number;
  readonly levels: readonly LevelResult<Failure>[];
  readonly classes?: readonly {
    readonly names: readonly string[];
    readonly levels: readonly LevelResult<Failure>[];
  }[];
}

export interface Healing {
  /** `same-machine`: two copies may share a machine. `isolation-lowered`: copies end up closer together than before. */
  readonly outcome:
    | 'not-needed'
    | 'full'
    | 'same-machine'
    | 'isolation-lowered'
    | 'blocked'
    | 'no-quorum'
    | 'unknown';
  /** The number of copies that a degraded Region has once PD is done, out of `replicas`. */
  readonly copies: number;
  /** If full disks block the repair: the fraction of the Regions that remain one copy short. */
  readonly lacking?: number;
  readonly reason: Words;
  /** The repair in TiFlash; the other keys describe TiKV. Absent if the failure takes no TiFlash replica. */
  readonly tiflash?: TiflashHealing;
}

export interface TiflashHealing {
  /** `unknown`: the location of some TiFlash nodes is unknown, and the repair is blocked if they fail too. */
  readonly outcome: 'full' | 'blocked' | 'unknown';
  readonly reason: Words;
}

export interface LevelResult<Failure = FailureResult> {
  readonly level: string;
  readonly count: number;
  /** True if the domains are Pods, and it is unknown whether two of them share a Node. */
  readonly ofPods?: true;
  readonly failures: readonly Failure[];
}

/** The effect of losing only one failure domain or one process. */
export interface LoneResult extends FailureResult {
  /** The ids of the stores, PD members and TiDB servers that fail, or `s3`. */
  readonly members: readonly string[];
}

/** A cut: a minimal set of one or two domains whose failure breaks a quorum or stops the service. */
export interface FatalLossResult {
  /** An example of one or two domains, possibly of different levels. */
  readonly domains: readonly string[];
  /** The number of equivalent cuts, including this one. */
  readonly count: number;
  readonly unavailable: number;
  readonly lost: number;
  readonly service: Service;
}

/** The fields that all answers on one cluster share. */
export interface Warned extends FigureDays {
  /** What the answer leaves out because the cluster's files have errors. Absent if everything could be read. */
  readonly warnings?: readonly string[];
  readonly outcome: AnswerOutcome;
  /** Absent unless data is offline already. */
  readonly now?: OutageNowResult;
  /** The number of errors that `check` finds in the cluster's files. Absent if there are none. */
  readonly errors?: number;
  /** Each file that could bear on the answer, and what became of it. */
  readonly inputFiles?: readonly InputFileResult[];
  /** The stated values that bear on the answer, and that nothing counts. `size`, `survive`, `simulate`, `network` and `maintenance` have it. */
  readonly uncounted?: readonly UncountedValue[];
}

/**
 * What became of a file:
 * - `used`: the answer rests on it.
 * - `outranked`: another file with the same facts counts instead.
 * - `other`: it is of another kind, or belongs to another cluster.
 * - `left-out`: it was read and may concern the cluster, but it is not applied.
 * - `not-understood`: all or a part of it could not be read.
 */
export type FileUse = 'used' | 'outranked' | 'other' | 'left-out' | 'not-understood';

/** One file that could bear on an answer. */
export interface InputFileResult {
  readonly path: string;
  readonly use: FileUse;
  /** Why the file is not used, or what it leaves open. */
  readonly reason?: Words;
}

export interface SurviveResult extends Warned, WithLinks {
  readonly schema: 'regionwise/survive/1';
  /** Present with `--down` or `--require`. */
  readonly safety?: Safety;
  readonly cluster: string;
  readonly path: string;
  readonly replicas: number;
  readonly stores: number;
  /** The ids of the nodes that a file shows as down. They count as down in every failure. Absent if there are none. */
  readonly down?: readonly string[];
  /**
   * A few sentences: what the cluster survives, whether it repairs itself, and what it does not survive. They also name
   * any placement rules that PD does not follow.
   */
  readonly verdict: Words;
  readonly levels: readonly LevelResult[];
  readonly cuts: readonly FatalLossResult[];
  /** The effect of each single domain and process, for the diagram. Present only on request. */
  readonly alone?: readonly LoneResult[];
  /** The results for data under its own policies or placement rules. Absent if there is no such data. */
  readonly classes?: readonly DataClassResult[];
  /** The price of a repair that needs other zones. Absent if the replicas stay as far apart as before. */
  readonly repairPrice?: Words;
  /** Says that a zone which stays down fills the other disks, if the plan keeps no room to rebuild one. */
  readonly unaskedRepair?: Words;
  /** Present if the plan states rates of failures. */
  readonly yearly?: Yearly;
  /** The steps that supply the missing facts, if the answer is unknown. */
  readonly next: readonly NextStep[];
  readonly assumptions: readonly Words[];
}

/** The means of a year of independent failures. A time is null if it is unknown, and `caveats` then says why. */
export interface Yearly {
  /** The time in which some data, PD or all TiDB are unavailable until something is repaired. */
  readonly outageMs: number | null;
  /** The sum of the short interruptions in which new leaders are elected. */
  readonly failoverMs: number | null;
  /** The causes of the outage, the largest first. */
  readonly causes: readonly YearlyCause[];
  readonly caveats: readonly Words[];
}

export interface YearlyCause {
  readonly what: Words;
  /** The fraction of the outage, from 0 to 1. */
  readonly share: number;
  /** The condition that fails. */
  readonly stops: 'quorums' | 'pd' | 'tidb' | 'tiproxy';
}

/** The failures that one data class survives, computed as if all data were under that class's placement rules. */
export interface DataClassResult {
  /** The names of the policies or rule groups. */
  readonly names: readonly string[];
  /** The rules in words: `2 voters with zone=z1`. */
  readonly rules: readonly Words[];
  readonly replicas: number;
  readonly verdict: Words;
  readonly levels: readonly LevelResult[];
  readonly cuts: readonly FatalLossResult[];
  /** The assumptions on where these copies are. */
  readonly assumptions: readonly Words[];
}

export interface SimulateResult
  extends LastingOutages,
    Remarked,
    Warned,
    WithCut,
    WithLikely,
    Partial<WrittenResult> {
  readonly schema: 'regionwise/simulate/1';
  readonly cluster: string;
  readonly path: string;
  /** The path of the scenario file, if one was simulated. All times count from its first event. */
  readonly scenario?: string;
  readonly seed: number;
  /** The failure as given. Empty if nothing failed. */
  readonly failure: string;
  /** The readable names of the failed domains, such as `z2` or `h7`. */
  readonly failedNames: readonly string[];
  /** The price of a repair that needs other zones. Absent if the replicas stay as far apart as before. */
  readonly repairPrice?: Words;
  /** With `repairPrice`: a setting that makes PD wait instead. It is a choice, so `verdict.next` does not have it. */
  readonly cure?: NextStep;
  /** The time at which the last failure ends. Absent if a failure is permanent. */
  readonly healsMs?: number;
  readonly horizonMs: number;
  /** The ids of the processes that fail, and of those that may fail because their location is unknown. */
  readonly failed: readonly string[];
  readonly perhapsFailed: readonly string[];
  /** The components whose unknown location decides the answer, such as `PD`. The figures assume that they stay up. */
  readonly unplaced: readonly string[];
  /** The fraction of the Regions without any copy left. */
  readonly lost: number;
  readonly verdict: SimulateVerdict;
  /** One result for each expectation of the scenario, and one for each of its `do` events. */
  readonly expect: readonly ExpectationResult[];
  readonly operations: readonly OperationResult[];
  /**
   * The time from losing a leader to having a new one, over the Regions that keep a quorum. Null if no Region lost
   * its leader.
   */
  readonly rtoMs: { readonly p50: number; readonly p99: number; readonly max: number } | null;
  /** The fraction of the Regions without a quorum or a leader, over time. `client` says whether applications are served. */
  readonly unavailable: readonly { readonly tMs: number; readonly share: number }[];
  readonly client: ClientResult & BySite;
  readonly load: readonly LoadResult[];
  /** Null if PD was not available to repair anything. */
  readonly repair: RepairResult | null;
  /** The amount of data that the times of moves rest on, such as `assuming 5.4 TB on TiKV`. Absent unless it is assumed. */
  readonly timeAssumes?: Words;
  readonly stores: readonly SimulatedStore[];
  readonly absences: readonly Absence[];
  readonly events: readonly SimulatedEvent[];
  /** The run in at most seven steps. */
  readonly steps: readonly SimulatedStep[];
  /** One Region for each fate, the worst first. Present only on request. */
  readonly examples?: readonly ExampleRegion[];
  /** Present with `examples` if the repair puts two replicas of some Regions in one zone or rack. */
  readonly crowdedExample?: CrowdedRegion;
  readonly drAutoSync?: DrAutoSyncResult;
  /** Present only with TiFlash on S3. */
  readonly tiflash?: TiflashResult;
  /** The effects on TiCDC and monitoring. Absent if there are none. */
  readonly companions?: readonly CompanionLoss[];
  /**
   * After an unsafe recovery: the fractions of the Regions that may lack confirmed writes, and that were recreated
   * empty.
   */
  readonly recovery?: { readonly forced: number; readonly emptied: number };
  /** The disk use and the missing copies over time, for the curves of the report. */
  readonly curve: readonly CurvePoint[];
  /** The used fraction of a disk above which PD puts nothing more on it. Absent if the amount of data is only assumed. */
  readonly lowSpaceRatio?: number;
  readonly assumptions: readonly Words[];
}

export interface CompanionLoss {
  readonly role: 'ticdc' | 'monitoring' | 'alertmanager';
  /** The ids of the nodes that take over the work. */
  readonly takeOver: readonly string[];
  readonly sentence: Words;
}

export interface ExpectationResult {
  /** The expectation as the scenario writes it, such as `rto < 30 s`. */
  readonly text: string;
  /** The expectation for people, such as `time without a leader < 30 s`. */
  readonly title: Words;
  /** The worst value that occurred, for people. */
  readonly got: Words;
  readonly ok: boolean;
  /** The line in the scenario file, counted from 0. */
  readonly line: number;
}

/** The use of a resource, as fractions of the serving nodes' capacity: `before` the failure, and at its `peak` at `atMs`. */
export interface LoadResult extends LoadScope, Pick<Overload, 'dueTo'> {
  readonly resource: Resource;
  readonly before: number;
  readonly peak: number;
  readonly atMs: number;
  /** Set if the peak is a shortage only by a guess. */
  readonly guess?: GuessedOverload;
}

export type { ClientResult, TimeRange };

export interface SimulateVerdict {
  /** The part of `sentence` that names a restart as the cause of an outage. Absent if no restart causes an outage. */
  readonly cause?: Words;
  /** True if service returns and carries the load, every operation ends, and all objectives and expectations are met. */
  readonly ok: boolean;
  readonly sentence: Words;
  readonly objectives: readonly {
    readonly name: ObjectiveName;
    readonly wanted: Words;
    readonly got: Words;
    readonly ok: boolean;
  }[];
  /** What to do now, in order. */
  readonly next: readonly NextStep[];
}

export interface RepairResult {
  /** Null if PD never starts the repair. */
  readonly startsMs: number | null;
  /** Null if the repair does not end within `horizonMs`, the simulated time. */
  readonly endsMs: number | null;
  /** True if the repair ends because the stores return with the replicas that are still missing. */
  readonly endsByReturn?: true;
  readonly bytes: number;
  readonly regions: number;
  readonly blockedBy: readonly {
    readonly reason: string;
    readonly store?: string;
    readonly regions: number;
    /** True if the missing copies are TiFlash's. */
    readonly tiflash?: true;
  }[];
  /** The share of the Regions that the repair leaves with two copies on one machine. */
  readonly together: number;
  /** On Kubernetes: failover Pods of a store stay `pending`, or a zone's Pods may be `displaced` once it has returned. */
  readonly pods?: 'pending' | 'displaced';
  /** The possible range of the result, if the amount of data is assumed or labels that affect it are unknown. */
  readonly range?: {
    readonly endsMs: { readonly low: number | null; readonly high: number | null };
    readonly bytes: { readonly low: number; readonly high: number };
  };
}

export interface CurvePoint {
  readonly tMs: number;
  /** The fraction of the Regions that lack a copy, including copies on a store that was already down. */
  readonly underReplicated: number;
  /** The used fraction of each store's disk, in the order of `stores`. */
  readonly usedShare: readonly number[];
}
