// The library's types in 0.7.0, written by `npm run release:types`. Do not edit.
export declare const change: ((today: ReadonlyArray<InputFile_0>, wanted: ReadonlyArray<InputFile_0>, options?: undefined | ChangeOptions_200) => Object_201 | Object_29);
export declare const check: ((files: ReadonlyArray<InputFile_0>, options?: undefined | CheckOptions_14) => Object_15 | Object_29);
export declare const compare: ((today: ReadonlyArray<InputFile_0>, others?: undefined | ReadonlyArray<ReadonlyArray<InputFile_0>>, options?: undefined | CompareOptions_210) => Object_221 | Object_29);
export declare const design: ((files: ReadonlyArray<InputFile_0>, options?: undefined | DesignOptions_178) => Object_198 | Object_29);
export declare const simulate: ((files: ReadonlyArray<InputFile_0>, options: FailureOptions_52 | GrowthOptions_93 | ScenarioOptions_94) => Object_95 | Object_29);
export declare const size: ((files: ReadonlyArray<InputFile_0>, options?: undefined | SizeOptions_96) => Object_146 | Object_29);
export declare const survive: ((files: ReadonlyArray<InputFile_0>, options?: undefined | SurviveOptions_30) => Object_31 | Object_29);
export declare const why: ((files: ReadonlyArray<InputFile_0>, options?: undefined | WhyOptions_147) => Object_148 | Object_29);
export type ChangeOptions = unknown;
export type ChangeResult = unknown;
export type CheckOptions = unknown;
export type CheckResult = unknown;
export type ClusterOptions = unknown;
export type CommonOptions = unknown;
export type CompareOptions = unknown;
export type CompareResult = unknown;
export type DesignOptions = unknown;
export type DesignResult = unknown;
export type FailureOptions = unknown;
export type GrowthOptions = unknown;
export type InputFile = unknown;
export type Outcome = unknown;
export type PlayOptions = unknown;
export type ProgressOptions = unknown;
export type ScenarioOptions = unknown;
export type SetOptions = unknown;
export type SimulateOptions = unknown;
export type SimulateResult = unknown;
export type SizeOptions = unknown;
export type SizeResult = unknown;
export type SurviveOptions = unknown;
export type SurviveResult = unknown;
export type WhyOptions = unknown;
export type WhyResult = unknown;
export {};
interface IteratorReturnResult_3 { done: true; value: undefined }
interface IteratorYieldResult_4 { done?: false; value: string }
interface Iterator_2 { next: ((__0: any) => IteratorReturnResult_3 | IteratorYieldResult_4); return?: ((value?: undefined) => IteratorReturnResult_3 | IteratorYieldResult_4); throw?: ((e?: any) => IteratorReturnResult_3 | IteratorYieldResult_4) }
interface LongText_1 { from: ((offset: number) => Iterator_2) }
interface Readonly_6 { [key: string]: number }
interface PodOwner_7 { name: string; namespace: string }
interface Readonly_8 { [key: string]: string }
interface Object_9 { path: string; bytes: number }
interface ImportedNode_5 { component: "alertmanager" | "drainer" | "grafana" | "monitoring" | "other" | "pd" | "pump" | "scheduling" | "ticdc" | "tidb" | "tiflash" | "tikv" | "tiproxy" | "tso"; address: string; ports?: Readonly_6; alternativePorts?: Readonly_6; name?: string; isLeader?: true; tiflashMode?: "compute" | "write"; machine?: string; owner?: PodOwner_7; machineLocation?: Readonly_8; labels?: Readonly_8; state?: string; dumpedState?: "Disconnected" | "Down" | "Offline" | "Tombstone" | "Up"; dataDir?: string; deployDir?: string; physicalCores?: number; cores?: number; memoryBytes?: number; diskBytes?: number; disks?: ReadonlyArray<Object_9> }
interface Template_11 { en: string; context?: string; compose?: ((language: "en" | "zh-cn") => string); short?: Template_11 }
interface Arguments_12 { [key: string]: string | number | Message_10 }
interface Message_10 { template: Template_11; args: Arguments_12 }
interface Governed_13 { by: string; within: string }
interface InputFile_0 { path: string; text: string; whole?: LongText_1; companion?: true; inFolder?: true; inSubfolder?: true; state?: true; nodes?: ReadonlyArray<ImportedNode_5>; isFiltered?: true; encoding?: string; unreadable?: Message_10; governed?: ReadonlyArray<Governed_13>; copyOf?: string }
interface CheckOptions_14 { today?: undefined | string; nowMs?: undefined | (() => number); set?: undefined | ReadonlyArray<string>; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string }
interface Position_20 { line: number; character: number }
interface Range_19 { start: Position_20; end: Position_20 }
interface Object_22 { fingerprint: string; anchor?: string }
interface RelatedResult_21 { path: string; range: Range_19; message: string; repeat?: Object_22 }
interface Object_24 { path: string; range: Range_19; newText: string }
interface FixResult_23 { title: string; safe: boolean; edits: ReadonlyArray<Object_24> }
interface FindingResult_18 { code: string; severity: "error" | "hint" | "information" | "warning"; message: string; range: Range_19; related: ReadonlyArray<RelatedResult_21>; fixes: ReadonlyArray<FixResult_23>; fingerprint: string; anchor?: string; upstreamPath?: string; topic?: string; tags?: ReadonlyArray<"deprecated" | "unnecessary"> }
interface CheckedFile_17 { path: string; kind: "none" | "operator-v2" | "pd-json" | "plan" | "scenario" | "server-config" | "settings" | "sql" | "tidbcluster" | "tiup" | "tiup-meta" | "tiup-scale-out"; findings: ReadonlyArray<FindingResult_18>; ms: number }
interface CheckSummary_25 { files: number; errors: number; warnings: number; information: number; hints: number; silenced: number; ms: number }
interface FixedResult_26 { path: string; code: string; title: string; range: Range_19 }
interface BaselineEntry_28 { path: string; code: string; fingerprint: string; anchor?: string; count: number }
interface Object_27 { known: number; stale: ReadonlyArray<BaselineEntry_28> }
interface CheckResult_16 { schema: "regionwise/check/1"; files: ReadonlyArray<CheckedFile_17>; summary: CheckSummary_25; warnings?: ReadonlyArray<string>; notUnderstood?: ReadonlyArray<string>; fragments?: ReadonlyArray<string>; fixed?: ReadonlyArray<FixedResult_26>; baseline?: Object_27 }
interface Object_15 { ok: true; result: CheckResult_16 }
interface Object_29 { ok: false; problem: string }
interface SurviveOptions_30 { all?: undefined | boolean; top?: undefined | number; down?: undefined | ReadonlyArray<string>; require?: undefined | string; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined) => void) }
interface Object_34 { inReadersLanguage?: true }
interface Safety_33 { answer: "safe" | "unknown" | "unsafe"; sentence: string & Object_34; level: string; down: ReadonlyArray<string>; unsafe: ReadonlyArray<string>; unknown: ReadonlyArray<string> }
interface ShareRange_37 { low: number; high: number }
interface Service_38 { pd: "lost" | "quorum" | "unknown"; tidb: number; tidbUnknown?: number; tiflash?: number; tiproxy?: number; tiproxyUnknown?: number; needsTiproxy?: true; ok: boolean }
interface TiflashHealing_40 { outcome: "blocked" | "full" | "unknown"; reason: string & Object_34 }
interface Healing_39 { outcome: "blocked" | "full" | "isolation-lowered" | "no-quorum" | "not-needed" | "same-machine" | "unknown"; copies: number; lacking?: number; reason: string & Object_34; tiflash?: TiflashHealing_40 }
interface Overload_41 { scope: string; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; at: number }
interface BreachResult_42 { what: string; status: "failed" | "unknown" | "warning"; cause: "busy" | "data-lost" | "fills-disk" | "no-majority" | "no-room" | "no-tidb" | "no-tiflash" | "no-tiproxy" | "offline" | "overload" | "repair-off" | "unknown-cores" | "unknown-room" | "unwritable"; reason: string & Object_34 }
interface FailureResult_36 { domains: ReadonlyArray<string>; count: number; unavailable: number; lost: number; degraded: number; range: ShareRange_37; spread?: number; service: Service_38; heals: boolean; healing: Healing_39; overloaded: ReadonlyArray<Overload_41>; breaches: ReadonlyArray<BreachResult_42>; likely?: ReadonlyArray<BreachResult_42> }
interface LevelResult_35 { level: string; count: number; ofPods?: true; failures: ReadonlyArray<FailureResult_36> }
interface CutResult_43 { domains: ReadonlyArray<string>; count: number; unavailable: number; lost: number; service: Service_38 }
interface LoneResult_44 { members: ReadonlyArray<string>; domains: ReadonlyArray<string>; count: number; unavailable: number; lost: number; degraded: number; range: ShareRange_37; spread?: number; service: Service_38; heals: boolean; healing: Healing_39; overloaded: ReadonlyArray<Overload_41>; breaches: ReadonlyArray<BreachResult_42>; likely?: ReadonlyArray<BreachResult_42> }
interface DataClassResult_45 { names: ReadonlyArray<string>; rules: ReadonlyArray<string & Object_34>; replicas: number; verdict: string & Object_34; levels: ReadonlyArray<LevelResult_35>; cuts: ReadonlyArray<CutResult_43>; assumptions: ReadonlyArray<string & Object_34> }
interface YearlyCause_47 { what: string & Object_34; share: number; stops: "pd" | "quorums" | "tidb" | "tiproxy" }
interface Yearly_46 { outageMs: null | number; failoverMs: null | number; causes: ReadonlyArray<YearlyCause_47>; caveats: ReadonlyArray<string & Object_34> }
interface NextStep_48 { title: string & Object_34; commands: ReadonlyArray<string & Object_34>; setup?: ReadonlyArray<string & Object_34>; unless?: string & Object_34; keys?: ReadonlyArray<string>; isFallback?: true }
interface Condition_50 { what: "design" | "disk-speed" | "disks" | "expect" | "files" | "hot-region" | "lasts" | "least-machines" | "level" | "load" | "machines" | "memory" | "network" | "nodes" | "now" | "objectives.headroom" | "objectives.p99" | "objectives.restore" | "objectives.rpo" | "objectives.rto" | "objectives.survive" | "operations" | "order" | "patches" | "pd" | "pd-load" | "pd-regions" | "pods" | "production" | "query-load" | "quorums" | "repair" | "requests" | "require" | "risks" | "rollback" | "room" | "scheduling" | "service" | "settings" | "sources" | "states" | "symptoms" | "tidb" | "tidb-cpu" | "tiflash" | "tiflash-load" | "tiproxy" | "workload" | "writes" | "zones"; status: "failed" | "ok" | "unknown" | "warning"; rests: ReadonlyArray<string>; reason?: string & Object_34 }
interface AnswerOutcome_49 { conditions: ReadonlyArray<Condition_50>; assumes?: string & Object_34; status: "failed" | "ok" | "unknown" | "warning"; headline: string & Object_34; short?: string & Object_34; decidedBy?: "design" | "disk-speed" | "disks" | "expect" | "files" | "hot-region" | "lasts" | "least-machines" | "level" | "load" | "machines" | "memory" | "network" | "nodes" | "now" | "objectives.headroom" | "objectives.p99" | "objectives.restore" | "objectives.rpo" | "objectives.rto" | "objectives.survive" | "operations" | "order" | "patches" | "pd" | "pd-load" | "pd-regions" | "pods" | "production" | "query-load" | "quorums" | "repair" | "requests" | "require" | "risks" | "rollback" | "room" | "scheduling" | "service" | "settings" | "sources" | "states" | "symptoms" | "tidb" | "tidb-cpu" | "tiflash" | "tiflash-load" | "tiproxy" | "workload" | "writes" | "zones"; isUnlikely?: true; hasNoCount?: true }
interface OutageNowResult_51 { unavailable: number; basis: "counted" | "expected" | "possible"; isUpperBound?: true; lacksZones?: true; isPdLost: boolean; down: ReadonlyArray<string>; sentence: string & Object_34; next: ReadonlyArray<NextStep_48> }
interface SurviveResult_32 { schema: "regionwise/survive/1"; safety?: Safety_33; cluster: string; path: string; replicas: number; stores: number; down?: ReadonlyArray<string>; verdict: string & Object_34; levels: ReadonlyArray<LevelResult_35>; cuts: ReadonlyArray<CutResult_43>; alone?: ReadonlyArray<LoneResult_44>; classes?: ReadonlyArray<DataClassResult_45>; repairPrice?: string & Object_34; yearly?: Yearly_46; next: ReadonlyArray<NextStep_48>; assumptions: ReadonlyArray<string & Object_34>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number }
interface Object_31 { ok: true; result: SurviveResult_32 }
interface OutageResult_54 { what: "pd" | "quorums" | "tidb" | "tiproxy"; share: number; fromMs: number; toMs: null | number; sentence: string & Object_34 }
interface Object_56 { name: "headroom" | "p99" | "restore" | "rpo" | "rto" | "survive"; wanted: string & Object_34; got: string & Object_34; ok: boolean }
interface SimulateVerdict_55 { cause?: string & Object_34; ok: boolean; sentence: string & Object_34; objectives: ReadonlyArray<Object_56>; next: ReadonlyArray<NextStep_48> }
interface ExpectationResult_57 { text: string; title: string & Object_34; got: string & Object_34; ok: boolean; line: number }
interface OperationResult_58 { what: "apply" | "delete" | "drop" | "evictLeader" | "recover" | "restart" | "scaleIn" | "scaleOut" | "set" | "split" | "write"; subject: string; startsMs: null | number; endsMs: null | number; regions: number; bytes: number; leaders: number; bottleneck: null | string & Object_34; blockedBy: null | string & Object_34 }
interface Object_59 { p50: number; p99: number; max: number }
interface Object_60 { tMs: number; share: number }
interface TimeRange_62 { low: number; mid: number; high: number }
interface Object_63 { tMs: number; share: number }
interface ClientResult_61 { recoveredMs: null | TimeRange_62; longestMs: null | number; errors: ReadonlyArray<Object_63>; isWaiting?: true; isPdLeaderAssumed?: true }
interface LoadResult_64 { scope: string; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; before: number; peak: number; atMs: number }
interface Object_66 { reason: string; store?: string; regions: number; tiflash?: true }
interface Object_68 { low: null | number; high: null | number }
interface Object_69 { low: number; high: number }
interface Object_67 { endsMs: Object_68; bytes: Object_69 }
interface RepairResult_65 { startsMs: null | number; endsMs: null | number; bytes: number; regions: number; blockedBy: ReadonlyArray<Object_66>; together: number; pods?: "displaced" | "pending"; range?: Object_67 }
interface Object_71 { before: number; after: number }
interface StoreMoment_72 { state: "Disconnected" | "Down" | "Offline" | "Tombstone" | "Up"; leaders: number; peers: number; usedBytes: number }
interface CatchUp_73 { byLog: number; bySnapshot: number; endsMs: number }
interface SimulatedStore_70 { address: string; name?: string; location?: string; role: "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv"; capacityBytes: number; isCapacityAssumed?: true; otherBytes?: number; sharedDisk?: string; diskBytes?: Object_71; before: StoreMoment_72; after: StoreMoment_72; noQuorum?: number; fullAtMs: null | number; refusesAtMs?: number; catchUp?: CatchUp_73 }
interface Absence_74 { id: string; why: "clock" | "crash" | "cut" | "fullDisk" | "hang" | "leaving" | "notJoined" | "partition" | "pause" | "power" | "removed" | "restart" | "slowDisk"; fromMs: number; toMs: null | number }
interface SimulatedEvent_75 { tMs: number; what: string & Object_34; subject: string & Object_34; name: string & Object_34; line?: number }
interface SimulatedStep_76 { kind: "before" | "blocked" | "disk" | "end" | "failure" | "heal" | "leaders" | "operation" | "repair" | "repaired" | "served"; tMs: number; name: string & Object_34; sentence: string & Object_34; leaders: ReadonlyArray<number>; peers: ReadonlyArray<number> }
interface RegionPlacement_78 { leader: null | string; stores: ReadonlyArray<string> }
interface RegionState_79 { tMs: number; down: ReadonlyArray<string>; service: "electing" | "lost" | "offline" | "online"; leader: null | string; stores: ReadonlyArray<string> }
interface Object_81 { component: "pd" | "tikv"; key: string }
interface RegionLogEntry_80 { tMs: number; by: "failure" | "pd" | "raft"; text: string & Object_34; setting?: Object_81 }
interface ExampleRegion_77 { fate: "lost-all" | "lost-follower" | "lost-leader" | "lost-majority" | "unaffected"; share: number; before: RegionPlacement_78; after: RegionPlacement_78; states: ReadonlyArray<RegionState_79>; log: ReadonlyArray<RegionLogEntry_80> }
interface DrMoment_83 { tMs: number; state: "async" | "async_wait" | "sync" | "sync_recover"; mayLoseWrites: boolean; unsyncedSinceMs: null | number; loss: string & Object_34 }
interface DrAutoSyncResult_82 { states: ReadonlyArray<DrMoment_83>; primaryLost: null | DrMoment_83 }
interface Interval_85 { low: number; mid: number; high: number }
interface TiflashResult_84 { backMs: null | Interval_85; backlogBytes: null | Interval_85; fullMs: null | Interval_85; coldBytes: null | Interval_85; warmMs: null | Interval_85; notes: ReadonlyArray<string & Object_34> }
interface CompanionLoss_86 { role: "alertmanager" | "monitoring" | "ticdc"; takeOver: ReadonlyArray<string>; sentence: string & Object_34 }
interface Object_87 { forced: number; emptied: number }
interface CurvePoint_88 { tMs: number; underReplicated: number; usedShare: ReadonlyArray<number> }
interface SeriesPoint_89 { tMs: number; regions: number; usedBytes: number; fullest: number; offered: number; written: number; hottest: number; leads: ReadonlyArray<number>; backlogBytes: number }
interface Object_91 { table: string; store: string }
interface DecidingLimit_92 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; failure: null | string; limit: number; month: null | number; date: null | string; title: string & Object_34; sentence: string & Object_34 }
interface WritesResult_90 { offeredBytes: number; acceptedBytes: number; limit: null | "cpu" | "disk-bandwidth" | "disk-space" | "hot-region" | "network" | "timestamps" | "unavailable"; component?: "tidb"; lowSpaceMs: null | number; fullMs: null | number; hot: null | Object_91; notes?: ReadonlyArray<string & Object_34>; growth?: DecidingLimit_92 }
interface SimulateResult_53 { schema: "regionwise/simulate/1"; cluster: string; path: string; scenario?: string; seed: number; failure: string; failedNames: ReadonlyArray<string>; remarks?: ReadonlyArray<string & Object_34>; repairPrice?: string & Object_34; healsMs?: number; horizonMs: number; failed: ReadonlyArray<string>; perhapsFailed: ReadonlyArray<string>; unplaced: ReadonlyArray<string>; lost: number; outage?: OutageResult_54; verdict: SimulateVerdict_55; expect: ReadonlyArray<ExpectationResult_57>; operations: ReadonlyArray<OperationResult_58>; rtoMs: null | Object_59; unavailable: ReadonlyArray<Object_60>; client: ClientResult_61; load: ReadonlyArray<LoadResult_64>; repair: null | RepairResult_65; timeAssumes?: string & Object_34; stores: ReadonlyArray<SimulatedStore_70>; absences: ReadonlyArray<Absence_74>; events: ReadonlyArray<SimulatedEvent_75>; steps: ReadonlyArray<SimulatedStep_76>; examples?: ReadonlyArray<ExampleRegion_77>; drAutoSync?: DrAutoSyncResult_82; tiflash?: TiflashResult_84; companions?: ReadonlyArray<CompanionLoss_86>; recovery?: Object_87; curve: ReadonlyArray<CurvePoint_88>; lowSpaceRatio?: number; assumptions: ReadonlyArray<string & Object_34>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number; series?: ReadonlyArray<SeriesPoint_89>; writes?: WritesResult_90; splits?: number; merges?: number }
interface FailureOptions_52 { fail: string; how?: undefined | "crash" | "full-disk" | "hang" | "partition" | "pause" | "power" | "slow-disk"; healsMs?: undefined | number; scenario?: undefined; seed?: undefined | number; untilMs?: undefined | number; writes?: undefined | boolean; regions?: undefined | boolean; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SimulateResult_53) => void) }
interface GrowthOptions_93 { writes: true; fail?: undefined; scenario?: undefined; seed?: undefined | number; untilMs?: undefined | number; regions?: undefined | boolean; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SimulateResult_53) => void) }
interface ScenarioOptions_94 { scenario: string; fail?: undefined; seed?: undefined | number; untilMs?: undefined | number; writes?: undefined | boolean; regions?: undefined | boolean; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SimulateResult_53) => void) }
interface Object_95 { ok: true; result: SimulateResult_53 }
interface Omit_97 { set?: undefined | ReadonlyArray<string>; data?: undefined | string; "data-kind"?: undefined | string; "export-size"?: undefined | string; growth?: undefined | string; "innodb-size"?: undefined | string; qps?: undefined | string; "qps-growth"?: undefined | string; "size-on-disk"?: undefined | string; survive?: undefined | string }
interface OutOfService_100 { zones?: ReadonlyArray<string>; count: number; down: number; month: null | number }
interface Object_102 { count: number; use: number }
interface Object_103 { count: number; allUp: number; use: number; leavesNoNode?: true }
interface Basis_101 { resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; month: number; total: number; use: number; limit: number; fewer: Object_102; title: string & Object_34; sum: string & Object_34; headings: ReadonlyArray<string & Object_34>; rows: ReadonlyArray<Object_103>; note?: string & Object_34 }
interface NodeMachine_104 { cores: number; memoryBytes: number; diskBytes: number }
interface NewNodes_105 { labels: Readonly_8; count: number; machines: number; like: null | string }
interface Object_106 { month: number; allUp: boolean; only?: "fills-disk"; lost?: string }
interface Object_107 { cores: number }
interface Object_108 { month: number; count: number }
interface Need_99 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; present: number; outOfService?: OutOfService_100; count: Interval_85; raisedFrom?: number; costsQuorum?: true; isEstimated?: true; fewerFillDisk?: true; basis: null | Basis_101; safeCount: number; each: NodeMachine_104; machineType?: string; add: ReadonlyArray<NewNodes_105>; because: null | "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "failures" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; short: null | Object_106; larger: null | Object_107; costPerMonth: null | number; byMonth: ReadonlyArray<Object_108>; sentence: string & Object_34 }
interface BillLine_109 { what: "backups" | "monitoring" | "other" | "pd" | "s3" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy" | "traffic"; costPerMonth: Interval_85 }
interface Object_110 { total: number; estimated: number }
interface Addition_111 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; month: number; date: null | string; more: number; count: number; costPerMonth: null | number; sentence: string & Object_34 }
interface Measurement_112 { key: string; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; before: Interval_85; after: Interval_85; estimated?: string & Object_34; sentence: string & Object_34; commands?: ReadonlyArray<string> }
interface Bottleneck_113 { date: null | string; figure: string; share: number; sentence: string & Object_34; scope: string; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; use: number; limit: number; month: null | number; isEstimated?: true }
interface Use_114 { scope: string; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; use: number; limit: number; month: null | number; isEstimated?: true }
interface BudgetPart_116 { name: "block-cache" | "cache" | "caches" | "connections" | "data" | "memtables" | "metrics" | "old-versions" | "other" | "placeholder" | "queries" | "raft" | "raft-log" | "regions" | "repair" | "reserve" | "system" | "temporary"; of?: string; bytes: Interval_85 }
interface Budget_115 { resource: "disk" | "memory" | "s3"; scope: string; count: number; components: ReadonlyArray<"monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy">; totalBytes: null | number; limitBytes: null | number; neededBytes: Interval_85; leastBytes?: number; advisedBytes?: number; isAdvisedByNeed?: true; requestedBytes?: number; status: "failed" | "ok" | "unknown" | "warning"; parts: ReadonlyArray<BudgetPart_116> }
interface HeadroomLimit_118 { most: Interval_85; today: null | number; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; fill?: number }
interface Headroom_117 { data: null | HeadroomLimit_118; qps: null | HeadroomLimit_118 }
interface Object_121 { repair: "anywhere" | "in-place" | "replace"; fill: number; usedBytes: number; isPlanned: boolean; effect: string & Object_34 }
interface FillLimits_120 { title: string & Object_34; rows: ReadonlyArray<Object_121>; note: string & Object_34 }
interface Object_122 { key: string; value: string | number }
interface Holds_119 { data: null | Interval_85; usedBytes: null | number; fill: null | number; usedBytesInPlace: null | number; usedBytesWithoutRepair: null | number; innodbSize: null | Interval_85; innodbSizeWithoutRepair: null | Interval_85; diskBytes: null | number; limit: null | string & Object_34; fills: null | FillLimits_120; qps: null | Interval_85; assumed: ReadonlyArray<Object_122> }
interface Object_124 { resource: "cpu" | "disk"; node: string }
interface Holding_123 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; of: "data" | "qps"; amount?: string & Object_34; estimate?: string & Object_34; advice?: string & Object_34; tooltip?: string & Object_34; titles: ReadonlyArray<string & Object_34>; assumed: ReadonlyArray<string & Object_34>; unknown?: Object_124; arithmetic: ReadonlyArray<string & Object_34> }
interface DataUnit_125 { kind: "data" | "exportSize" | "innodbSize" | "sizeOnDisk"; factor: number; fixedBytes?: number; family: "binary" | "decimal"; measuredCopies?: number }
interface Object_127 { key: string; value: string | number; role?: string }
interface Purchase_128 { item: string & Object_34; count: number; places?: string & Object_34; month: number; date: null | string; costPerMonth: null | number }
interface Object_130 { cells: ReadonlyArray<string & Object_34>; isEnough: boolean }
interface Reason_129 { title: string & Object_34; sum: string & Object_34; headings: ReadonlyArray<string & Object_34>; rows: ReadonlyArray<Object_130>; notes: ReadonlyArray<string & Object_34> }
interface Remedy_126 { kind: "machines" | "nodes" | "objective" | "setting"; title: string & Object_34; changes: ReadonlyArray<Object_127>; settings?: string & Object_34; costPerMonth: null | number; costOnce?: number; untilMonth: null | number; until: string & Object_34; status: "ok" | "unknown"; drawback: string & Object_34; remains: ReadonlyArray<string & Object_34>; purchases: ReadonlyArray<Purchase_128>; reasons?: ReadonlyArray<Reason_129> }
interface Object_132 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number }
interface Object_133 { keys: ReadonlyArray<string>; sentence: string & Object_34 }
interface Saving_131 { edits: ReadonlyArray<string>; nodes: ReadonlyArray<Object_132>; costPerMonth: null | number; sentence: string & Object_34; measureFirst: null | Object_133 }
interface UnreadValue_134 { key: string; line: number; isAmbiguous: boolean }
interface MemoryUse_135 { role: "alertmanager" | "drainer" | "grafana" | "monitoring" | "other" | "pd" | "pump" | "scheduling" | "ticdc" | "tidb" | "tiflash" | "tikv" | "tiproxy" | "tso"; observedBytes: number; expectedBytes: Interval_85; limitBytes: null | number; standing: "above" | "below" | "unknown" | "within"; setting: null | string; sentence: string & Object_34; details: ReadonlyArray<string & Object_34> }
interface MemorySize_136 { memoryBytes: number; cacheBytes: number; cachedShare: number; diskReads: null | Interval_85; status: "failed" | "ok" | "unknown" | "warning" }
interface MemoryBasis_137 { memory: "recommended" | "requested" | "stated"; hasHotData: boolean; hitRate: null | number; readsSetLimit: boolean }
interface Duration_138 { what: "backup" | "import" | "restore"; ms: Interval_85 }
interface Derivation_140 { name: string; title: string; unit: string; expression: string; source: string; explanation: string; children: ReadonlyArray<Derivation_140>; low: number; mid: number; high: number }
interface Figure_139 { name: string; scope: string; title: string; value: number; unit: string; low: number; high: number; text: string; family?: "binary"; derivation: Derivation_140 }
interface GrowthLimit_141 { limit: "headroom" | "lowSpace" | "regions"; month: number; reached: boolean; date: null | string; low: number; high: null | number; bytes: number; lowBytes: number; highBytes: number; sentence: string & Object_34 }
interface ForecastPoint_142 { month: number; bytes: number; low: number; high: number }
interface Object_144 { month: number; date: null | string; use: Interval_85; ordered?: number }
interface Object_145 { month: number; use: number }
interface LimitCurve_143 { orderMonth: null | number; points: ReadonlyArray<Object_144>; sequel?: ReadonlyArray<Object_145>; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; failure: null | string; limit: number; month: null | number; date: null | string; title: string & Object_34; sentence: string & Object_34 }
interface SizeResult_98 { schema: "regionwise/size/1"; cluster: string; path: string; profile: "physical" | "textbook"; answer: string & Object_34; needs: ReadonlyArray<Need_99>; lasts: null | number; bill: ReadonlyArray<BillLine_109>; currency?: string; costPerMonth: null | number; oneTimeCost?: number; billToday?: Object_110; priceSource?: string & Object_34; additions: ReadonlyArray<Addition_111>; measureNext: ReadonlyArray<Measurement_112>; bottleneck: null | Bottleneck_113; uses: ReadonlyArray<Use_114>; latency: null | string & Object_34; budgets: ReadonlyArray<Budget_115>; budgetsToday: ReadonlyArray<Budget_115>; headroom: Headroom_117; holds: Holds_119; holdings?: ReadonlyArray<Holding_123>; dataUnit: DataUnit_125; workload: string & Object_34; remedies: ReadonlyArray<Remedy_126>; saving: null | Saving_131; noRemedy?: string & Object_34; costsQuorum?: boolean; ifFaster?: string & Object_34; dataGrowth: number; storageGrowth: number; unread?: UnreadValue_134; memoryUse: ReadonlyArray<MemoryUse_135>; memorySizes: ReadonlyArray<MemorySize_136>; memoryBasis?: MemoryBasis_137; durations: ReadonlyArray<Duration_138>; figures: ReadonlyArray<Figure_139>; growth: ReadonlyArray<GrowthLimit_141>; forecast: ReadonlyArray<ForecastPoint_142>; curve: null | LimitCurve_143; isNew?: true; manyRegions?: string & Object_34; notes?: ReadonlyArray<string & Object_34>; measuredNotes?: ReadonlyArray<string & Object_34>; repairPrice?: string & Object_34; assumptions: ReadonlyArray<string & Object_34>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number }
interface SizeOptions_96 { skipsFigures?: undefined | boolean; skipsFutures?: undefined | boolean; flags?: undefined | Omit_97; horizon?: undefined | number; today?: undefined | string; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SizeResult_98) => void) }
interface Object_146 { ok: true; result: SizeResult_98 }
interface WhyOptions_147 { store?: undefined | string; region?: undefined | string; fail?: undefined | string; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string }
interface Object_150 { ok: boolean; sentence: string & Object_34 }
interface RegionCounts_152 { source: "dump" | "made"; count: number; well: number; helped: number; stuck: number }
interface StoreName_154 { id: number; address: string }
interface BlockedBy_153 { reason: string; regions: number; isTemporary: boolean; rule?: string; store?: StoreName_154; sentence: string & Object_34; example: string }
interface Obstacle_155 { code: string; sentence: string & Object_34; store?: StoreName_154; rule?: string; scheduler?: string }
interface OperatorWhy_157 { regionId: number; description: string; priority: string; steps: ReadonlyArray<string & Object_34> }
interface SchedulerWhy_156 { name: string; isIdle: boolean; sentence: string & Object_34; moves: ReadonlyArray<OperatorWhy_157> }
interface OverallWhy_151 { regions: RegionCounts_152; blockedBy: ReadonlyArray<BlockedBy_153>; obstacles: ReadonlyArray<Obstacle_155>; schedulers: ReadonlyArray<SchedulerWhy_156> }
interface NodeNotUp_159 { address: string; role?: string; state?: string; id?: number; regions?: number }
interface NodeStateResult_158 { what: "disconnected" | "down-empty" | "leaving" | "leaving-down" | "leaving-empty" | "monitoring-down" | "no-tidb" | "pd-down" | "server-down" | "store-down" | "tombstone" | "tombstone-record" | "unknown-to-pd"; nodes: ReadonlyArray<NodeNotUp_159>; text: string & Object_34 }
interface CauseResult_161 { id: string; name: string & Object_34; status: "found" | "ruled-out" | "unseen"; harmless: boolean; text: string & Object_34; next: ReadonlyArray<NextStep_48> }
interface Object_163 { name: "block-cache" | "cache" | "caches" | "connections" | "data" | "memtables" | "metrics" | "old-versions" | "other" | "placeholder" | "queries" | "raft" | "raft-log" | "regions" | "repair" | "reserve" | "system" | "temporary"; bytes: number }
interface DiskAccount_162 { address: string; sizeBytes: number; parts: ReadonlyArray<Object_163> }
interface SymptomResult_160 { what: "disk-use" | "few-leaders" | "few-regions" | "fuller" | "many-leaders" | "many-regions" | "not-leaving" | "not-repaired"; subject: string; text: string & Object_34; causes: ReadonlyArray<CauseResult_161>; disk?: DiskAccount_162 }
interface ComparedStore_164 { address: string; place: string; leaders: number; regions: number; lacksLeaders?: true; lacksRegions?: true; fill: null | number }
interface StoreShare_166 { copies: number; leaders: number; even: number; isMeasured: boolean; isEmpty: boolean; cause?: string & Object_34 }
interface Object_167 { name: "block-cache" | "cache" | "caches" | "connections" | "data" | "memtables" | "metrics" | "old-versions" | "other" | "placeholder" | "queries" | "raft" | "raft-log" | "regions" | "repair" | "reserve" | "system" | "temporary"; bytes: number }
interface Readonly_169 { [key: string]: null | string | number | boolean }
interface RefusalResult_168 { code: string; filter: string; sentence: string & Object_34; figures: Readonly_169 }
interface RuleOfStore_170 { rule: string; role: string; count: number; matches: boolean; sentence: string & Object_34 }
interface Object_171 { addPeer: null | number; removePeer: null | number }
interface StoreScores_172 { leaderScore: number; regionScore: number; leaders: number; peers: number; usedShare: null | number; refusedBy: ReadonlyArray<string>; id: number; address: string }
interface StoreWhy_165 { isIdAssumed?: true; role: string; state: string; labels: ReadonlyArray<string>; capacityBytes: number; availableBytes: number; leaders: number; peers: number; share?: StoreShare_166; diskParts?: ReadonlyArray<Object_167>; takesPeers: ReadonlyArray<RefusalResult_168>; takesLeaders: ReadonlyArray<RefusalResult_168>; givesPeers: ReadonlyArray<RefusalResult_168>; givesLeaders: ReadonlyArray<RefusalResult_168>; rules: ReadonlyArray<RuleOfStore_170>; limits: Object_171; schedulers: ReadonlyArray<SchedulerWhy_156>; scores: ReadonlyArray<StoreScores_172>; id: number; address: string }
interface PeerWhy_174 { role: string; isLeader: boolean; isDown: boolean; isPending: boolean; storeState: string; id: number; address: string }
interface TargetWhy_176 { refusals: ReadonlyArray<RefusalResult_168>; distinctScore: number; regionScore: number; id: number; address: string }
interface RuleWhy_175 { rule: string; role: string; count: number; peers: ReadonlyArray<string>; wrongRole: ReadonlyArray<string>; isolationScore: number; sentence: string & Object_34; stores: ReadonlyArray<TargetWhy_176> }
interface TriedStep_177 { scope: string; sentence: string & Object_34; steps: ReadonlyArray<TriedStep_177> }
interface RegionWhy_173 { id: null | number; peers: ReadonlyArray<PeerWhy_174>; satisfied: boolean; rules: ReadonlyArray<RuleWhy_175>; orphans: ReadonlyArray<string>; operators: ReadonlyArray<OperatorWhy_157>; waiting: null | "no-store" | "temporary"; tried: ReadonlyArray<TriedStep_177> }
interface WhyResult_149 { schema: "regionwise/why/1"; cluster: string; path: string; question: string & Object_34; failed: ReadonlyArray<string>; verdict: Object_150; next: ReadonlyArray<NextStep_48>; overall?: OverallWhy_151; notUp?: ReadonlyArray<NodeStateResult_158>; symptoms?: ReadonlyArray<SymptomResult_160>; compared?: ReadonlyArray<ComparedStore_164>; store?: StoreWhy_165; region?: RegionWhy_173; assumptions: ReadonlyArray<string & Object_34>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number }
interface Object_148 { ok: true; result: WhyResult_149 }
interface DesignNodes_181 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; machine: string; each: NodeMachine_104; node?: NodeMachine_104; count: number; needed: number; machines?: number; added: number; byZone: Readonly_6; costPerMonth: number }
interface Omit_183 { cores: number; memoryBytes: number }
interface NodePool_182 { components: ReadonlyArray<"monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy">; labels: Readonly_8; count: number; added?: number; byZone: Readonly_6; node: Omit_183; requests: Omit_183 }
interface Pick_185 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number; added: number }
interface Purchase_184 { month: number; untilMonth: number; nodes: ReadonlyArray<Pick_185>; machineCostPerMonth: number; holds: number }
interface Object_186 { share: number; hotShare: null | number }
interface Object_187 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; share: number }
interface Object_188 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; month: number; failure: null | string }
interface Object_189 { zone: string; p99Ms: null | number; spreadP99Ms: null | number }
interface Object_190 { failure: string; downtimeMs: number; usualMs: number }
interface Design_180 { name: "cheapest" | "least-regret" | "safer"; replicas: number; costPerMonth: number; bill: ReadonlyArray<BillLine_109>; costUnit: "USD" | "relative"; s3CostPerMonth?: number; nodes: ReadonlyArray<DesignNodes_181>; pools?: ReadonlyArray<NodePool_182>; purchases: ReadonlyArray<Purchase_184>; computeCache?: Object_186; survives: string; holds: number; yearly?: Yearly_46; shortages: ReadonlyArray<Object_187>; isForProduction: boolean; risks: ReadonlyArray<string>; runsOut: null | Object_188; durations: ReadonlyArray<Duration_138>; limit: null | Bottleneck_113; leaders?: null | Object_189; simulated: null | Object_190 }
interface Object_191 { name: "cheapest" | "least-regret" | "safer"; outcome: AnswerOutcome_49; doubts: ReadonlyArray<string>; notes: ReadonlyArray<string>; assumptions: ReadonlyArray<string> }
interface Object_193 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number }
interface ObjectiveCost_192 { objective: "p99" | "restore" | "rto" | "survive"; nodes: ReadonlyArray<Object_193>; costPerMonth: number; share: number; text: string }
interface PriceSource_194 { what: string; terms: string; source: string; date: string }
interface Object_195 { what: string; reason: string }
interface Object_197 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; factor: number }
interface Guess_196 { key: string; loads: ReadonlyArray<Object_197>; costPerMonth: number; savesPerMonth?: number; commands?: ReadonlyArray<string>; sentence: string }
interface DesignResult_179 { schema: "regionwise/design/1"; ok: boolean; summary: string; horizon: number; designs: ReadonlyArray<Design_180>; recommended: null | "cheapest" | "least-regret"; written?: Object_191; workload?: string; data?: string; objectiveCosts: ReadonlyArray<ObjectiveCost_192>; priceSources: ReadonlyArray<PriceSource_194>; rejected: ReadonlyArray<Object_195>; instead: ReadonlyArray<string>; doubts: ReadonlyArray<string>; notes: ReadonlyArray<string>; guesses: ReadonlyArray<Guess_196>; assumptions: ReadonlyArray<string>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number }
interface DesignOptions_178 { data?: undefined | string; dataKind?: undefined | "disk" | "export" | "mysql" | "raw"; growth?: undefined | string; qps?: undefined | string; survive?: undefined | string; catalogue?: undefined | string; environment?: undefined | string; platform?: undefined | "kubernetes" | "tiup"; horizon?: undefined | number; from?: undefined | ReadonlyArray<InputFile_0>; language?: undefined | "en" | "zh-cn"; onStep?: undefined | ((share?: undefined | number, preview?: undefined | DesignResult_179) => void) }
interface Object_199 { schema: "regionwise/design/1"; ok: boolean; summary: string; horizon: number; designs: ReadonlyArray<Design_180>; recommended: null | "cheapest" | "least-regret"; written?: Object_191; workload?: string; data?: string; objectiveCosts: ReadonlyArray<ObjectiveCost_192>; priceSources: ReadonlyArray<PriceSource_194>; rejected: ReadonlyArray<Object_195>; instead: ReadonlyArray<string>; doubts: ReadonlyArray<string>; notes: ReadonlyArray<string>; guesses: ReadonlyArray<Guess_196>; assumptions: ReadonlyArray<string>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number; files: ReadonlyArray<ReadonlyArray<InputFile_0>> }
interface Object_198 { ok: true; result: Object_199 }
interface ChangeOptions_200 { set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined) => void) }
interface DiffLine_203 { sign: "+" | "-" | "~"; subject: string; from?: null | string; to?: null | string }
interface Object_204 { n: number; commands: ReadonlyArray<string & Object_34> }
interface Object_205 { n: number; reason: string & Object_34 }
interface StepEffect_207 { unavailable: number; degraded: number; leadersMoved: number; bytesMoved: number; fill: null | number; stopsService: boolean; sentence: string & Object_34 }
interface ChangedLine_208 { path: string; line: number }
interface ChangeStep_206 { n: number; title: string & Object_34; commands: ReadonlyArray<string & Object_34>; before: ReadonlyArray<string & Object_34>; waitFor: string & Object_34; minutes: Interval_85; timeAssumes?: string & Object_34; bottleneck: string & Object_34; effect: StepEffect_207; ifSkipped: string & Object_34; undo: string & Object_34; destroys: ReadonlyArray<string & Object_34>; deletesData: boolean; isFinal: boolean; lines: ReadonlyArray<ChangedLine_208> }
interface RefusedChange_209 { reason: string & Object_34; subject: string & Object_34; instead: string & Object_34; lines: ReadonlyArray<ChangedLine_208> }
interface ChangeResult_202 { schema: "regionwise/change/1"; cluster: string; from: string; to: string; ok: boolean; summary: string & Object_34; diff: ReadonlyArray<DiffLine_203>; minutes: null | Interval_85; setup: ReadonlyArray<string & Object_34>; rollback: ReadonlyArray<Object_204>; noRollback: ReadonlyArray<Object_205>; steps: ReadonlyArray<ChangeStep_206>; refused: ReadonlyArray<RefusedChange_209>; risks: ReadonlyArray<string & Object_34>; assumptions: ReadonlyArray<string & Object_34>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number }
interface Object_201 { ok: true; result: ChangeResult_202 }
interface Headline_212 { status: "failed" | "ok" | "unknown" | "warning"; headline: string & Object_34; short?: string & Object_34; decidedBy?: "design" | "disk-speed" | "disks" | "expect" | "files" | "hot-region" | "lasts" | "least-machines" | "level" | "load" | "machines" | "memory" | "network" | "nodes" | "now" | "objectives.headroom" | "objectives.p99" | "objectives.restore" | "objectives.rpo" | "objectives.rto" | "objectives.survive" | "operations" | "order" | "patches" | "pd" | "pd-load" | "pd-regions" | "pods" | "production" | "query-load" | "quorums" | "repair" | "requests" | "require" | "risks" | "rollback" | "room" | "scheduling" | "service" | "settings" | "sources" | "states" | "symptoms" | "tidb" | "tidb-cpu" | "tiflash" | "tiflash-load" | "tiproxy" | "workload" | "writes" | "zones"; isUnlikely?: true; hasNoCount?: true }
interface Object_215 { level: string; count: 1 | 2; harm: "destroys-data" | "no-repair" | "repairs-itself" | "stops-service" }
interface OptionDifference_214 { what: "capacity" | "component" | "cost" | "latency" | "survival"; text: string; short?: string; loss?: Object_215 }
interface Object_216 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number; byZone: Readonly_6 }
interface Object_217 { level: string; status: "failed" | "ok" | "unknown" }
interface Object_219 { name: string; status: "failed" | "ok" | "unknown" | "warning" }
interface Object_218 { level: string; count: 1 | 2; status: "failed" | "ok" | "unknown" | "warning"; effect: string; likely?: "failed" | "ok"; domains?: ReadonlyArray<Object_219>; isPlanned?: true }
interface Object_220 { ok: boolean; steps: number; minutes: null | Interval_85; timeAssumes?: string; outcome: Headline_212 }
interface ComparedOption_213 { name: string; edits?: ReadonlyArray<string>; notes?: ReadonlyArray<string>; caveats?: ReadonlyArray<string>; isPending?: true; outcome: Headline_212; problem?: string; warnings?: ReadonlyArray<string>; replicas: null | number; machines: null | number; added: number; removed: number; gains: ReadonlyArray<OptionDifference_214>; drawbacks: ReadonlyArray<OptionDifference_214>; nodes: ReadonlyArray<Object_216>; survives: ReadonlyArray<Object_217>; losses: ReadonlyArray<Object_218>; canRepair?: boolean; downtimeMs: null | Interval_85; writeMs: null | Interval_85; readMs: null | Interval_85; revealsDistances?: true; mostQps: null | number; holds?: Holds_119; byteFamily?: "binary" | "decimal"; yearlyOutageMs?: number; differsOnlyIn?: "objectives" | "workload"; untilMonth: null | number; until: string; costPerMonth: null | number; currency: string; errors: null | number; change: null | Object_220; noChange?: string }
interface CompareResult_211 { schema: "regionwise/compare/1"; outcome: Headline_212; data?: string; options: ReadonlyArray<ComparedOption_213> }
interface CompareOptions_210 { names?: undefined | ReadonlyArray<string>; edits?: undefined | ReadonlyArray<string>; today?: undefined | string; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | CompareResult_211) => void) }
interface Object_221 { ok: true; result: CompareResult_211 }
