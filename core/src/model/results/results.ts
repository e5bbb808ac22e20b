/** The JSON that the commands print: plain data, keys may be added and never renamed within a version. */

import type { Severity } from '../../base/findings/finding';
import type { Words } from '../../base/messages/rendered';
import type { Range } from '../../base/text/tree/lines';
import type { DocumentKind } from '../../input/cluster/cluster';
import type { Absence } from './absences';
import type { BreachResult } from './breach-result';
import type { NextStep } from './next-step';
import type { OperationResult } from './operation-result';
import type { AnswerOutcome, OutageNowResult } from './outcome';
import type { Overload } from './overload';
import type { RelatedResult } from './related-result';
import type { Resource } from './resource';
import type { Safety } from './safety';
import type { Service } from './service';
import type { SimulatedEvent } from './simulation/event';
import type { OutageResult } from './simulation/lasting';
import type { DrAutoSyncResult } from './simulation/replication-result';
import type { SimulatedStore } from './simulation/store-result';
import type { TiflashResult } from './simulation/tiflash-result';
import type { WrittenResult } from './writes-result';

export interface CheckResult {
  readonly schema: 'regionwise/check/1';
  readonly files: readonly CheckedFile[];
  readonly summary: CheckSummary;
  /** Of pasted output: what it does not say. Absent without any. */
  readonly warnings?: readonly string[];
  /** The files that the command line named and that are of no known kind: nothing in them was checked. */
  readonly notUnderstood?: readonly string[];
  /** Of `check --fix`: what was fixed; `files` has what is left. */
  readonly fixed?: readonly FixedResult[];
  /** Of `check --baseline`: how many findings it knew, and its entries that are no longer met. */
  readonly baseline?: { readonly known: number; readonly stale: readonly BaselineEntry[] };
}

/** Findings that a project knows of, in `report/baseline.ts`. */
export interface BaselineEntry {
  /** Relative to the folder of the baseline, with `/`. */
  readonly path: string;
  readonly code: string;
  readonly fingerprint: string;
  /** Older baselines have none. */
  readonly anchor?: string;
  /** How many of them the file has, from 1. */
  readonly count: number;
}

export interface FixedResult {
  readonly path: string;
  readonly code: string;
  readonly title: string;
  /** Where the finding stood before. */
  readonly range: Range;
}

export interface CheckSummary {
  readonly files: number;
  readonly errors: number;
  readonly warnings: number;
  readonly information: number;
  readonly hints: number;
  /** Known findings that are not told: comments, settings and the baseline silence them. */
  readonly silenced: number;
  /** Filled in by the caller that has a clock. */
  readonly ms: number;
}

export interface CheckedFile {
  readonly path: string;
  readonly kind: DocumentKind;
  readonly findings: readonly FindingResult[];
  /** Milliseconds for this file: reading it, and the rules over its clusters; 0 where nobody has a clock. */
  readonly ms: number;
}

export interface FindingResult {
  readonly code: string;
  readonly severity: Severity;
  readonly message: string;
  readonly range: Range;
  readonly related: readonly RelatedResult[];
  readonly fixes: readonly FixResult[];
  /** The same for the same fault, on whatever line it stands: `findings/fingerprint.ts`. */
  readonly fingerprint: string;
  /** In `check`: a hash of what it points at, whatever its message says. */
  readonly anchor?: string;
  readonly upstreamPath?: string;
  readonly topic?: string;
  readonly tags?: readonly ('deprecated' | 'unnecessary')[];
}

export interface FixResult {
  readonly title: string;
  readonly safe: boolean;
  /** Empty in the result of `check` if the new text has a secret. */
  readonly edits: readonly { readonly path: string; readonly range: Range; readonly newText: string }[];
}

export interface ShareRange {
  readonly low: number;
  readonly high: number;
}

export interface FailureResult {
  /** An example: one domain, or two; paths coarse to fine, `zone=z1/rack=r1`, `machine=10.0.0.1`. */
  readonly domains: readonly string[];
  /** How many failures are equivalent to this one, itself included. */
  readonly count: number;
  /** Expected shares of Regions, 0..1. Lost is part of unavailable. */
  readonly unavailable: number;
  readonly lost: number;
  readonly degraded: number;
  /** Attainable shares of unavailable Regions. */
  readonly range: ShareRange;
  /** Give or take, of an unavailable share that comes of a sample of Regions; absent where it is exact. */
  readonly spread?: number;
  readonly service: Service;
  /** For certain: PD is there and finds room to restore every copy, also in TiFlash, no two of them on one machine. */
  readonly heals: boolean;
  /** What PD does with the missing copies, and why not where it does not. */
  readonly healing: Healing;
  /** Resources at 80 % or more, the busiest first. */
  readonly overloaded: readonly Overload[];
  /** The conditions that do not hold after this failure, the worst first. */
  readonly breaches: readonly BreachResult[];
  /** Where the zones by subnet decide an unknown breach: the worst breach with them, or none. */
  readonly likely?: readonly BreachResult[];
}

export interface Healing {
  readonly outcome:
    | 'not-needed'
    | 'full'
    | 'same-machine'
    | 'isolation-lowered'
    | 'blocked'
    | 'no-quorum'
    | 'unknown';
  /** Copies of a degraded Region once PD is done, of `replicas`. */
  readonly copies: number;
  /** Where full disks block the repair: the share of the Regions that stay a copy short. */
  readonly lacking?: number;
  readonly reason: Words;
  /** The other keys are about TiKV. Absent where the failure takes no TiFlash replica. */
  readonly tiflash?: TiflashHealing;
}

export interface TiflashHealing {
  /** `unknown`: it is blocked if the failure hits TiFlash nodes of unknown location. */
  readonly outcome: 'full' | 'blocked' | 'unknown';
  readonly reason: Words;
}

export interface LevelResult {
  readonly level: string;
  readonly count: number;
  /** Its domains are Pods, of which nobody knows whether two share a Node. */
  readonly ofPods?: true;
  readonly failures: readonly FailureResult[];
}

/** What one place or one process takes along when it fails alone. */
export interface LoneResult extends FailureResult {
  /** The ids of the stores, PD members and TiDB servers that fall, or `s3`. */
  readonly members: readonly string[];
}

export interface CutResult {
  /** An example: one domain, or two, perhaps of different levels. */
  readonly domains: readonly string[];
  /** How many cuts are equivalent to this one, itself included. */
  readonly count: number;
  readonly unavailable: number;
  readonly lost: number;
  readonly service: Service;
}

/** An answer on one cluster. */
export interface Warned {
  readonly outcome: AnswerOutcome;
  /** Absent unless data is offline already. */
  readonly now?: OutageNowResult;
  /** What it leaves out, since the cluster's files have errors; absent where all could be read. */
  readonly warnings?: readonly string[];
  /** How many errors `check` finds in them; absent without any. */
  readonly errors?: number;
}

export interface SurviveResult extends Warned {
  readonly schema: 'regionwise/survive/1';
  /** With `--down` or `--require`. */
  readonly safety?: Safety;
  readonly cluster: string;
  readonly path: string;
  readonly replicas: number;
  readonly stores: number;
  /** The ids of the nodes that a file shows as down. Every failure comes on top of theirs. Absent without any. */
  readonly down?: readonly string[];
  /** `outcome` as whole sentences, and the placement rules that PD does not follow. */
  readonly verdict: Words;
  readonly levels: readonly LevelResult[];
  readonly cuts: readonly CutResult[];
  /** Every place and process by itself, for a drawing; only where it is asked for. */
  readonly alone?: readonly LoneResult[];
  /** The same for data that policies or ranges of placement rules set apart; absent where there is none. */
  readonly classes?: readonly DataClassResult[];
  /** What to tell Regionwise where the answer is not known. */
  readonly next: readonly NextStep[];
  readonly assumptions: readonly Words[];
}

/** What data under placement rules of its own survives, as if all data were under them. */
export interface DataClassResult {
  /** Policies, or groups of rules. */
  readonly names: readonly string[];
  /** The rules in words: `2 voters with zone=z1`. */
  readonly rules: readonly Words[];
  readonly replicas: number;
  readonly verdict: Words;
  readonly levels: readonly LevelResult[];
  readonly cuts: readonly CutResult[];
  /** What is assumed of where these copies are. */
  readonly assumptions: readonly Words[];
}

export interface SimulateResult extends Warned, Partial<WrittenResult> {
  readonly schema: 'regionwise/simulate/1';
  readonly cluster: string;
  readonly path: string;
  /** The path of the scenario file, where one was played. All times count from its first event. */
  readonly scenario?: string;
  readonly seed: number;
  /** What failed, as given; empty where nothing did. */
  readonly failure: string;
  /** The same as people say it: `z2`, `h7`. */
  readonly failedNames: readonly string[];
  /** When the last failure is over; absent where one is for good. */
  readonly healsMs?: number;
  readonly horizonMs: number;
  /** The ids of all processes that fail, and of those that may, since nothing says where they stand. */
  readonly failed: readonly string[];
  readonly perhapsFailed: readonly string[];
  /** The components whose unknown location decides the answer, such as `PD`. The figures assume that they stay up. */
  readonly unplaced: readonly string[];
  /** Share of Regions without any copy left. */
  readonly lost: number;
  /** The worst one. Absent where none lasts. */
  readonly outage?: OutageResult;
  readonly verdict: SimulateVerdict;
  /** One for each expectation of the scenario, and for each of its `do` events. */
  readonly expect: readonly ExpectationResult[];
  readonly operations: readonly OperationResult[];
  /** Over the Regions that lost their leader and keep a quorum; null where none did. For each from its loss. */
  readonly rtoMs: { readonly p50: number; readonly p99: number; readonly max: number } | null;
  /** Share of Regions without a quorum or a leader. Whether applications are served is in `client`. */
  readonly unavailable: readonly { readonly tMs: number; readonly share: number }[];
  readonly client: ClientResult;
  readonly load: readonly LoadResult[];
  /** Null where PD was not there to repair anything. */
  readonly repair: RepairResult | null;
  readonly stores: readonly SimulatedStore[];
  readonly absences: readonly Absence[];
  readonly events: readonly SimulatedEvent[];
  readonly drAutoSync?: DrAutoSyncResult;
  /** Only with TiFlash on S3. */
  readonly tiflash?: TiflashResult;
  /** What becomes of TiCDC and monitoring. Absent where there is nothing to say. */
  readonly companions?: readonly CompanionLoss[];
  /** After `do: recover`: the shares of the Regions that may lack confirmed writes, and that came back empty. */
  readonly recovery?: { readonly forced: number; readonly emptied: number };
  /** Fill and missing copies over time, for the curves of the report. */
  readonly curve: readonly CurvePoint[];
  /** The share of a disk from which on PD puts nothing more there; absent where the amount of data is assumed, and so its fill. */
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
  /** As the scenario has it: `rto < 30 s`. */
  readonly text: string;
  /** For people: `time without a leader < 30 s`. */
  readonly title: Words;
  /** The worst value, for people. */
  readonly got: Words;
  readonly ok: boolean;
  /** In the scenario file, from 0. */
  readonly line: number;
}

/** Shares of what the nodes of a component that serve have together. */
export interface LoadResult {
  readonly scope: string;
  readonly resource: Resource;
  readonly before: number;
  readonly peak: number;
  readonly atMs: number;
}

/** What an application sees. */
export interface ClientResult {
  /** When requests succeed again as before; null where they do not. */
  readonly recoveredMs: TimeRange | null;
  /** The longest single interruption at the high end, which `objectives.rto` limits. After one failure it is `recoveredMs.high`. */
  readonly longestMs: number | null;
  /** The share of requests that wait for more than a second, or fail: at the failure, and from each change on. */
  readonly errors: readonly { readonly tMs: number; readonly share: number }[];
  /** These requests only wait: TiDB's retries outlast the interruption, at the middle of its range. */
  readonly isWaiting?: true;
  /** PD members fail, and nothing says which one leads. `errors` and the middle show the case in which the leader fails. */
  readonly isPdLeaderAssumed?: true;
}

/** Milliseconds from the failure; 80 % of comparable clusters lie between `low` and `high`. */
export interface TimeRange {
  readonly low: number;
  readonly mid: number;
  readonly high: number;
}

export interface SimulateVerdict {
  /** The part of `sentence` that names a restart as the cause of an outage, if it is one. */
  readonly cause?: Words;
  /** Service returns and carries the load, every operation ends, and all objectives and expectations are met. */
  readonly ok: boolean;
  readonly sentence: Words;
  readonly objectives: readonly {
    readonly name: string;
    readonly wanted: Words;
    readonly got: Words;
    readonly ok: boolean;
  }[];
  /** What to do now, in order. */
  readonly next: readonly NextStep[];
}

export interface RepairResult {
  /** Null where PD never starts. */
  readonly startsMs: number | null;
  /** Null where it does not end within the horizon, or never. */
  readonly endsMs: number | null;
  readonly bytes: number;
  readonly regions: number;
  readonly blockedBy: readonly {
    readonly reason: string;
    readonly store?: string;
    readonly regions: number;
    /** The missing copies are TiFlash's. */
    readonly tiflash?: true;
  }[];
  /** The share of the Regions that the repair leaves with two copies on one machine. */
  readonly together: number;
  /** Where the amount of data is assumed, or labels that decide are not known: what else can be. */
  readonly range?: {
    readonly endsMs: { readonly low: number | null; readonly high: number | null };
    readonly bytes: { readonly low: number; readonly high: number };
  };
}

export interface CurvePoint {
  readonly tMs: number;
  /** Share of Regions that miss a copy, also one on a store that was down before. */
  readonly underReplicated: number;
  /** Share of each store's disk in use, in the order of `stores`. */
  readonly usedShare: readonly number[];
}
