// The library's types in 0.6.0, written by `npm run release:types`. Do not edit.
export declare const change: ((today: ReadonlyArray<InputFile_0>, wanted: ReadonlyArray<InputFile_0>, options?: undefined | ChangeOptions_188) => Object_189 | Object_29);
export declare const check: ((files: ReadonlyArray<InputFile_0>, options?: undefined | CheckOptions_14) => Object_15 | Object_29);
export declare const compare: ((today: ReadonlyArray<InputFile_0>, others?: undefined | ReadonlyArray<ReadonlyArray<InputFile_0>>, options?: undefined | CompareOptions_198) => Object_208 | Object_29);
export declare const design: ((files: ReadonlyArray<InputFile_0>, options?: undefined | DesignOptions_168) => Object_186 | Object_29);
export declare const simulate: ((files: ReadonlyArray<InputFile_0>, options: FailureOptions_52 | GrowthOptions_87 | ScenarioOptions_88) => Object_89 | Object_29);
export declare const size: ((files: ReadonlyArray<InputFile_0>, options?: undefined | SizeOptions_90) => Object_138 | Object_29);
export declare const survive: ((files: ReadonlyArray<InputFile_0>, options?: undefined | SurviveOptions_30) => Object_31 | Object_29);
export declare const why: ((files: ReadonlyArray<InputFile_0>, options?: undefined | WhyOptions_139) => Object_140 | Object_29);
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
interface InputFile_0 { path: string; text: string; whole?: LongText_1; companion?: true; inFolder?: true; state?: true; nodes?: ReadonlyArray<ImportedNode_5>; encoding?: string; unreadable?: Message_10; governed?: ReadonlyArray<Governed_13>; copyOf?: string }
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
interface BreachResult_42 { what: string; status: "failed" | "unknown" | "warning"; cause: "busy" | "data-lost" | "fills-disk" | "no-majority" | "no-room" | "no-tidb" | "no-tiflash" | "no-tiproxy" | "offline" | "overload" | "repair-off" | "unknown-cores" | "unwritable"; reason: string & Object_34 }
interface FailureResult_36 { domains: ReadonlyArray<string>; count: number; unavailable: number; lost: number; degraded: number; range: ShareRange_37; spread?: number; service: Service_38; heals: boolean; healing: Healing_39; overloaded: ReadonlyArray<Overload_41>; breaches: ReadonlyArray<BreachResult_42>; likely?: ReadonlyArray<BreachResult_42> }
interface LevelResult_35 { level: string; count: number; ofPods?: true; failures: ReadonlyArray<FailureResult_36> }
interface CutResult_43 { domains: ReadonlyArray<string>; count: number; unavailable: number; lost: number; service: Service_38 }
interface LoneResult_44 { members: ReadonlyArray<string>; domains: ReadonlyArray<string>; count: number; unavailable: number; lost: number; degraded: number; range: ShareRange_37; spread?: number; service: Service_38; heals: boolean; healing: Healing_39; overloaded: ReadonlyArray<Overload_41>; breaches: ReadonlyArray<BreachResult_42>; likely?: ReadonlyArray<BreachResult_42> }
interface DataClassResult_45 { names: ReadonlyArray<string>; rules: ReadonlyArray<string & Object_34>; replicas: number; verdict: string & Object_34; levels: ReadonlyArray<LevelResult_35>; cuts: ReadonlyArray<CutResult_43>; assumptions: ReadonlyArray<string & Object_34> }
interface YearlyCause_47 { what: string & Object_34; share: number; stops: "pd" | "quorums" | "tidb" | "tiproxy" }
interface Yearly_46 { outageMs: null | number; failoverMs: null | number; causes: ReadonlyArray<YearlyCause_47>; caveats: ReadonlyArray<string & Object_34> }
interface NextStep_48 { title: string & Object_34; commands: ReadonlyArray<string & Object_34>; setup?: ReadonlyArray<string & Object_34>; unless?: string & Object_34; keys?: ReadonlyArray<string>; isFallback?: true }
interface Condition_50 { what: "design" | "disk-speed" | "disks" | "expect" | "files" | "hot-region" | "lasts" | "least-machines" | "level" | "load" | "machines" | "memory" | "network" | "nodes" | "now" | "objectives.headroom" | "objectives.p99" | "objectives.restore" | "objectives.rpo" | "objectives.rto" | "objectives.survive" | "operations" | "order" | "pd" | "pd-load" | "pd-regions" | "production" | "query-load" | "quorums" | "repair" | "requests" | "require" | "risks" | "rollback" | "room" | "scheduling" | "service" | "settings" | "sources" | "states" | "symptoms" | "tidb" | "tidb-cpu" | "tiflash" | "tiflash-load" | "tiproxy" | "workload" | "writes" | "zones"; status: "failed" | "ok" | "unknown" | "warning"; rests: ReadonlyArray<string>; reason?: string & Object_34 }
interface AnswerOutcome_49 { conditions: ReadonlyArray<Condition_50>; assumes?: string & Object_34; status: "failed" | "ok" | "unknown" | "warning"; headline: string & Object_34; short?: string & Object_34; decidedBy?: "design" | "disk-speed" | "disks" | "expect" | "files" | "hot-region" | "lasts" | "least-machines" | "level" | "load" | "machines" | "memory" | "network" | "nodes" | "now" | "objectives.headroom" | "objectives.p99" | "objectives.restore" | "objectives.rpo" | "objectives.rto" | "objectives.survive" | "operations" | "order" | "pd" | "pd-load" | "pd-regions" | "production" | "query-load" | "quorums" | "repair" | "requests" | "require" | "risks" | "rollback" | "room" | "scheduling" | "service" | "settings" | "sources" | "states" | "symptoms" | "tidb" | "tidb-cpu" | "tiflash" | "tiflash-load" | "tiproxy" | "workload" | "writes" | "zones"; isUnlikely?: true; hasNoCount?: true }
interface OutageNowResult_51 { unavailable: number; basis: "counted" | "expected" | "possible"; isUpperBound?: true; isPdLost: boolean; down: ReadonlyArray<string>; sentence: string & Object_34; next: ReadonlyArray<NextStep_48> }
interface SurviveResult_32 { schema: "regionwise/survive/1"; safety?: Safety_33; cluster: string; path: string; replicas: number; stores: number; down?: ReadonlyArray<string>; verdict: string & Object_34; levels: ReadonlyArray<LevelResult_35>; cuts: ReadonlyArray<CutResult_43>; alone?: ReadonlyArray<LoneResult_44>; classes?: ReadonlyArray<DataClassResult_45>; yearly?: Yearly_46; next: ReadonlyArray<NextStep_48>; assumptions: ReadonlyArray<string & Object_34>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number }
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
interface RepairResult_65 { startsMs: null | number; endsMs: null | number; bytes: number; regions: number; blockedBy: ReadonlyArray<Object_66>; together: number; range?: Object_67 }
interface Object_71 { before: number; after: number }
interface StoreMoment_72 { state: "Disconnected" | "Down" | "Offline" | "Tombstone" | "Up"; leaders: number; peers: number; usedBytes: number }
interface CatchUp_73 { byLog: number; bySnapshot: number; endsMs: number }
interface SimulatedStore_70 { address: string; role: "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv"; capacityBytes: number; isCapacityAssumed?: true; otherBytes?: number; sharedDisk?: string; diskBytes?: Object_71; before: StoreMoment_72; after: StoreMoment_72; noQuorum?: number; fullAtMs: null | number; refusesAtMs?: number; catchUp?: CatchUp_73 }
interface Absence_74 { id: string; why: "clock" | "crash" | "cut" | "fullDisk" | "hang" | "leaving" | "notJoined" | "partition" | "pause" | "power" | "removed" | "restart" | "slowDisk"; fromMs: number; toMs: null | number }
interface SimulatedEvent_75 { tMs: number; what: string & Object_34; subject: string & Object_34; name: string & Object_34; line?: number }
interface DrMoment_77 { tMs: number; state: "async" | "async_wait" | "sync" | "sync_recover"; mayLoseWrites: boolean; unsyncedSinceMs: null | number; loss: string & Object_34 }
interface DrAutoSyncResult_76 { states: ReadonlyArray<DrMoment_77>; primaryLost: null | DrMoment_77 }
interface Interval_79 { low: number; mid: number; high: number }
interface TiflashResult_78 { backMs: null | Interval_79; backlogBytes: null | Interval_79; fullMs: null | Interval_79; coldBytes: null | Interval_79; warmMs: null | Interval_79; notes: ReadonlyArray<string & Object_34> }
interface CompanionLoss_80 { role: "alertmanager" | "monitoring" | "ticdc"; takeOver: ReadonlyArray<string>; sentence: string & Object_34 }
interface Object_81 { forced: number; emptied: number }
interface CurvePoint_82 { tMs: number; underReplicated: number; usedShare: ReadonlyArray<number> }
interface SeriesPoint_83 { tMs: number; regions: number; usedBytes: number; fullest: number; offered: number; written: number; hottest: number; leads: ReadonlyArray<number>; backlogBytes: number }
interface Object_85 { table: string; store: string }
interface DecidingLimit_86 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; failure: null | string; limit: number; month: null | number; date: null | string; title: string & Object_34; sentence: string & Object_34 }
interface WritesResult_84 { offeredBytes: number; acceptedBytes: number; limit: null | "cpu" | "disk-bandwidth" | "disk-space" | "hot-region" | "network" | "timestamps" | "unavailable"; component?: "tidb"; lowSpaceMs: null | number; fullMs: null | number; hot: null | Object_85; notes?: ReadonlyArray<string & Object_34>; growth?: DecidingLimit_86 }
interface SimulateResult_53 { schema: "regionwise/simulate/1"; cluster: string; path: string; scenario?: string; seed: number; failure: string; failedNames: ReadonlyArray<string>; remarks?: ReadonlyArray<string & Object_34>; healsMs?: number; horizonMs: number; failed: ReadonlyArray<string>; perhapsFailed: ReadonlyArray<string>; unplaced: ReadonlyArray<string>; lost: number; outage?: OutageResult_54; verdict: SimulateVerdict_55; expect: ReadonlyArray<ExpectationResult_57>; operations: ReadonlyArray<OperationResult_58>; rtoMs: null | Object_59; unavailable: ReadonlyArray<Object_60>; client: ClientResult_61; load: ReadonlyArray<LoadResult_64>; repair: null | RepairResult_65; timeAssumes?: string & Object_34; stores: ReadonlyArray<SimulatedStore_70>; absences: ReadonlyArray<Absence_74>; events: ReadonlyArray<SimulatedEvent_75>; drAutoSync?: DrAutoSyncResult_76; tiflash?: TiflashResult_78; companions?: ReadonlyArray<CompanionLoss_80>; recovery?: Object_81; curve: ReadonlyArray<CurvePoint_82>; lowSpaceRatio?: number; assumptions: ReadonlyArray<string & Object_34>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number; series?: ReadonlyArray<SeriesPoint_83>; writes?: WritesResult_84; splits?: number; merges?: number }
interface FailureOptions_52 { fail: string; how?: undefined | "crash" | "full-disk" | "hang" | "partition" | "pause" | "power" | "slow-disk"; healsMs?: undefined | number; scenario?: undefined; seed?: undefined | number; untilMs?: undefined | number; writes?: undefined | boolean; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SimulateResult_53) => void) }
interface GrowthOptions_87 { writes: true; fail?: undefined; scenario?: undefined; seed?: undefined | number; untilMs?: undefined | number; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SimulateResult_53) => void) }
interface ScenarioOptions_88 { scenario: string; fail?: undefined; seed?: undefined | number; untilMs?: undefined | number; writes?: undefined | boolean; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SimulateResult_53) => void) }
interface Object_89 { ok: true; result: SimulateResult_53 }
interface Omit_91 { set?: undefined | ReadonlyArray<string>; data?: undefined | string; "data-kind"?: undefined | string; "export-size"?: undefined | string; growth?: undefined | string; "innodb-size"?: undefined | string; qps?: undefined | string; "qps-growth"?: undefined | string; "size-on-disk"?: undefined | string; survive?: undefined | string }
interface OutOfService_94 { count: number; down: number; month: null | number }
interface Object_96 { count: number; use: number }
interface Object_97 { count: number; allUp: number; use: number; leavesNoNode?: true }
interface Basis_95 { resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; month: number; total: number; use: number; limit: number; fewer: Object_96; title: string & Object_34; sum: string & Object_34; headings: ReadonlyArray<string & Object_34>; rows: ReadonlyArray<Object_97>; note?: string & Object_34 }
interface NodeMachine_98 { cores: number; memoryBytes: number; diskBytes: number }
interface NewNodes_99 { labels: Readonly_8; count: number; machines: number; like: null | string }
interface Object_100 { month: number; allUp: boolean; only?: "fills-disk"; lost?: string }
interface Object_101 { cores: number }
interface Object_102 { month: number; count: number }
interface Need_93 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; present: number; outOfService?: OutOfService_94; count: Interval_79; raisedFrom?: number; costsQuorum?: true; isEstimated?: true; basis: null | Basis_95; safeCount: number; each: NodeMachine_98; machineType?: string; add: ReadonlyArray<NewNodes_99>; because: null | "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "failures" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; short: null | Object_100; larger: null | Object_101; costPerMonth: null | number; byMonth: ReadonlyArray<Object_102>; sentence: string & Object_34 }
interface BillLine_103 { what: "backups" | "monitoring" | "other" | "pd" | "s3" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy" | "traffic"; costPerMonth: Interval_79 }
interface Object_104 { total: number; estimated: number }
interface Addition_105 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; month: number; date: null | string; more: number; count: number; costPerMonth: null | number; sentence: string & Object_34 }
interface Measurement_106 { key: string; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; before: Interval_79; after: Interval_79; estimated?: string & Object_34; sentence: string & Object_34; commands?: ReadonlyArray<string> }
interface Bottleneck_107 { date: null | string; figure: string; share: number; sentence: string & Object_34; scope: string; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; use: number; limit: number; month: null | number; isEstimated?: true }
interface Use_108 { scope: string; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; use: number; limit: number; month: null | number; isEstimated?: true }
interface BudgetPart_110 { name: "block-cache" | "cache" | "caches" | "connections" | "data" | "memtables" | "metrics" | "old-versions" | "other" | "placeholder" | "queries" | "raft" | "raft-log" | "regions" | "repair" | "reserve" | "system" | "temporary"; of?: string; bytes: Interval_79 }
interface Budget_109 { resource: "disk" | "memory" | "s3"; scope: string; count: number; components: ReadonlyArray<"monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy">; totalBytes: null | number; limitBytes: null | number; neededBytes: Interval_79; leastBytes?: number; advisedBytes?: number; isAdvisedByNeed?: true; requestedBytes?: number; status: "failed" | "ok" | "unknown" | "warning"; parts: ReadonlyArray<BudgetPart_110> }
interface HeadroomLimit_112 { most: Interval_79; today: null | number; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; fill?: number }
interface Headroom_111 { data: null | HeadroomLimit_112; qps: null | HeadroomLimit_112 }
interface Object_114 { key: string; value: string | number }
interface Holds_113 { data: null | Interval_79; usedBytes: null | number; fill: null | number; usedBytesWithoutRepair: null | number; innodbSize: null | Interval_79; innodbSizeWithoutRepair: null | Interval_79; diskBytes: null | number; limit: null | string & Object_34; qps: null | Interval_79; assumed: ReadonlyArray<Object_114> }
interface Object_116 { resource: "cpu" | "disk"; node: string }
interface Holding_115 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; of: "data" | "qps"; amount?: string & Object_34; estimate?: string & Object_34; titles: ReadonlyArray<string & Object_34>; assumed: ReadonlyArray<string & Object_34>; unknown?: Object_116; arithmetic: ReadonlyArray<string & Object_34> }
interface DataUnit_117 { kind: "data" | "exportSize" | "innodbSize" | "sizeOnDisk"; factor: number; fixedBytes?: number; family: "binary" | "decimal"; measuredCopies?: number }
interface Object_119 { key: string; value: string | number; role?: string }
interface Purchase_120 { item: string & Object_34; count: number; places?: string & Object_34; month: number; date: null | string; costPerMonth: null | number }
interface Object_122 { cells: ReadonlyArray<string & Object_34>; isEnough: boolean }
interface Reason_121 { title: string & Object_34; sum: string & Object_34; headings: ReadonlyArray<string & Object_34>; rows: ReadonlyArray<Object_122>; notes: ReadonlyArray<string & Object_34> }
interface Remedy_118 { kind: "machines" | "nodes" | "objective" | "setting"; title: string & Object_34; changes: ReadonlyArray<Object_119>; settings?: string & Object_34; costPerMonth: null | number; costOnce?: number; untilMonth: null | number; until: string & Object_34; status: "ok" | "unknown"; drawback: string & Object_34; remains: ReadonlyArray<string & Object_34>; purchases: ReadonlyArray<Purchase_120>; reasons?: ReadonlyArray<Reason_121> }
interface Object_124 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number }
interface Object_125 { keys: ReadonlyArray<string>; sentence: string & Object_34 }
interface Saving_123 { edits: ReadonlyArray<string>; nodes: ReadonlyArray<Object_124>; costPerMonth: null | number; sentence: string & Object_34; measureFirst: null | Object_125 }
interface UnreadValue_126 { key: string; line: number; isAmbiguous: boolean }
interface MemoryUse_127 { role: "alertmanager" | "drainer" | "grafana" | "monitoring" | "other" | "pd" | "pump" | "scheduling" | "ticdc" | "tidb" | "tiflash" | "tikv" | "tiproxy" | "tso"; observedBytes: number; expectedBytes: Interval_79; limitBytes: null | number; standing: "above" | "below" | "unknown" | "within"; setting: null | string; sentence: string & Object_34; details: ReadonlyArray<string & Object_34> }
interface MemorySize_128 { memoryBytes: number; cacheBytes: number; cachedShare: number; diskReads: null | Interval_79; status: "failed" | "ok" | "unknown" | "warning" }
interface MemoryBasis_129 { memory: "recommended" | "requested" | "stated"; hasHotData: boolean; hitRate: null | number; readsSetLimit: boolean }
interface Duration_130 { what: "backup" | "import" | "restore"; ms: Interval_79 }
interface Derivation_132 { name: string; title: string; unit: string; expression: string; source: string; explanation: string; children: ReadonlyArray<Derivation_132>; low: number; mid: number; high: number }
interface Figure_131 { name: string; scope: string; title: string; value: number; unit: string; low: number; high: number; text: string; family?: "binary"; derivation: Derivation_132 }
interface GrowthLimit_133 { limit: "headroom" | "lowSpace" | "regions"; month: number; reached: boolean; date: null | string; low: number; high: null | number; bytes: number; lowBytes: number; highBytes: number; sentence: string & Object_34 }
interface ForecastPoint_134 { month: number; bytes: number; low: number; high: number }
interface Object_136 { month: number; date: null | string; use: Interval_79; ordered?: number }
interface Object_137 { month: number; use: number }
interface LimitCurve_135 { orderMonth: null | number; points: ReadonlyArray<Object_136>; sequel?: ReadonlyArray<Object_137>; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; failure: null | string; limit: number; month: null | number; date: null | string; title: string & Object_34; sentence: string & Object_34 }
interface SizeResult_92 { schema: "regionwise/size/1"; cluster: string; path: string; profile: "physical" | "textbook"; answer: string & Object_34; needs: ReadonlyArray<Need_93>; lasts: null | number; bill: ReadonlyArray<BillLine_103>; currency?: string; costPerMonth: null | number; oneTimeCost?: number; billToday?: Object_104; priceSource?: string & Object_34; additions: ReadonlyArray<Addition_105>; measureNext: ReadonlyArray<Measurement_106>; bottleneck: null | Bottleneck_107; uses: ReadonlyArray<Use_108>; latency: null | string & Object_34; budgets: ReadonlyArray<Budget_109>; budgetsToday: ReadonlyArray<Budget_109>; headroom: Headroom_111; holds: Holds_113; holdings?: ReadonlyArray<Holding_115>; dataUnit: DataUnit_117; workload: string & Object_34; remedies: ReadonlyArray<Remedy_118>; saving: null | Saving_123; noRemedy?: string & Object_34; costsQuorum?: boolean; ifFaster?: string & Object_34; dataGrowth: number; storageGrowth: number; unread?: UnreadValue_126; memoryUse: ReadonlyArray<MemoryUse_127>; memorySizes: ReadonlyArray<MemorySize_128>; memoryBasis?: MemoryBasis_129; durations: ReadonlyArray<Duration_130>; figures: ReadonlyArray<Figure_131>; growth: ReadonlyArray<GrowthLimit_133>; forecast: ReadonlyArray<ForecastPoint_134>; curve: null | LimitCurve_135; isNew?: true; manyRegions?: string & Object_34; notes?: ReadonlyArray<string & Object_34>; measuredNotes?: ReadonlyArray<string & Object_34>; assumptions: ReadonlyArray<string & Object_34>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number }
interface SizeOptions_90 { skipsFigures?: undefined | boolean; skipsFutures?: undefined | boolean; flags?: undefined | Omit_91; horizon?: undefined | number; today?: undefined | string; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SizeResult_92) => void) }
interface Object_138 { ok: true; result: SizeResult_92 }
interface WhyOptions_139 { store?: undefined | string; region?: undefined | string; fail?: undefined | string; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string }
interface Object_142 { ok: boolean; sentence: string & Object_34 }
interface RegionCounts_144 { source: "dump" | "made"; count: number; well: number; helped: number; stuck: number }
interface StoreName_146 { id: number; address: string }
interface BlockedBy_145 { reason: string; regions: number; isTemporary: boolean; rule?: string; store?: StoreName_146; sentence: string & Object_34; example: string }
interface Obstacle_147 { code: string; sentence: string & Object_34; store?: StoreName_146; rule?: string; scheduler?: string }
interface OperatorWhy_149 { regionId: number; description: string; priority: string; steps: ReadonlyArray<string & Object_34> }
interface SchedulerWhy_148 { name: string; isIdle: boolean; sentence: string & Object_34; moves: ReadonlyArray<OperatorWhy_149> }
interface OverallWhy_143 { regions: RegionCounts_144; blockedBy: ReadonlyArray<BlockedBy_145>; obstacles: ReadonlyArray<Obstacle_147>; schedulers: ReadonlyArray<SchedulerWhy_148> }
interface CauseResult_151 { id: string; name: string & Object_34; status: "found" | "ruled-out" | "unseen"; harmless: boolean; text: string & Object_34; next: ReadonlyArray<NextStep_48> }
interface Object_153 { name: "block-cache" | "cache" | "caches" | "connections" | "data" | "memtables" | "metrics" | "old-versions" | "other" | "placeholder" | "queries" | "raft" | "raft-log" | "regions" | "repair" | "reserve" | "system" | "temporary"; bytes: number }
interface DiskAccount_152 { address: string; sizeBytes: number; parts: ReadonlyArray<Object_153> }
interface SymptomResult_150 { what: "disk-use" | "few-leaders" | "few-regions" | "fuller" | "many-leaders" | "many-regions" | "not-leaving" | "not-repaired"; subject: string; text: string & Object_34; causes: ReadonlyArray<CauseResult_151>; disk?: DiskAccount_152 }
interface ComparedStore_154 { address: string; place: string; leaders: number; regions: number; fill: null | number }
interface StoreShare_156 { copies: number; leaders: number; even: number; isMeasured: boolean; isEmpty: boolean; cause?: string & Object_34 }
interface Object_157 { name: "block-cache" | "cache" | "caches" | "connections" | "data" | "memtables" | "metrics" | "old-versions" | "other" | "placeholder" | "queries" | "raft" | "raft-log" | "regions" | "repair" | "reserve" | "system" | "temporary"; bytes: number }
interface Readonly_159 { [key: string]: null | string | number | boolean }
interface RefusalResult_158 { code: string; filter: string; sentence: string & Object_34; figures: Readonly_159 }
interface RuleOfStore_160 { rule: string; role: string; count: number; matches: boolean; sentence: string & Object_34 }
interface Object_161 { addPeer: null | number; removePeer: null | number }
interface StoreScores_162 { leaderScore: number; regionScore: number; leaders: number; peers: number; usedShare: null | number; refusedBy: ReadonlyArray<string>; id: number; address: string }
interface StoreWhy_155 { role: string; state: string; labels: ReadonlyArray<string>; capacityBytes: number; availableBytes: number; leaders: number; peers: number; share?: StoreShare_156; diskParts?: ReadonlyArray<Object_157>; takesPeers: ReadonlyArray<RefusalResult_158>; takesLeaders: ReadonlyArray<RefusalResult_158>; givesPeers: ReadonlyArray<RefusalResult_158>; givesLeaders: ReadonlyArray<RefusalResult_158>; rules: ReadonlyArray<RuleOfStore_160>; limits: Object_161; schedulers: ReadonlyArray<SchedulerWhy_148>; scores: ReadonlyArray<StoreScores_162>; id: number; address: string }
interface PeerWhy_164 { role: string; isLeader: boolean; isDown: boolean; isPending: boolean; storeState: string; id: number; address: string }
interface TargetWhy_166 { refusals: ReadonlyArray<RefusalResult_158>; distinctScore: number; regionScore: number; id: number; address: string }
interface RuleWhy_165 { rule: string; role: string; count: number; peers: ReadonlyArray<string>; wrongRole: ReadonlyArray<string>; isolationScore: number; sentence: string & Object_34; stores: ReadonlyArray<TargetWhy_166> }
interface TriedStep_167 { scope: string; sentence: string & Object_34; steps: ReadonlyArray<TriedStep_167> }
interface RegionWhy_163 { id: null | number; peers: ReadonlyArray<PeerWhy_164>; satisfied: boolean; rules: ReadonlyArray<RuleWhy_165>; orphans: ReadonlyArray<string>; operators: ReadonlyArray<OperatorWhy_149>; waiting: null | "no-store" | "temporary"; tried: ReadonlyArray<TriedStep_167> }
interface WhyResult_141 { schema: "regionwise/why/1"; cluster: string; path: string; question: string & Object_34; failed: ReadonlyArray<string>; verdict: Object_142; next: ReadonlyArray<NextStep_48>; overall?: OverallWhy_143; symptoms?: ReadonlyArray<SymptomResult_150>; compared?: ReadonlyArray<ComparedStore_154>; store?: StoreWhy_155; region?: RegionWhy_163; assumptions: ReadonlyArray<string & Object_34>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number }
interface Object_140 { ok: true; result: WhyResult_141 }
interface DesignNodes_171 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; machine: string; each: NodeMachine_98; node?: NodeMachine_98; count: number; needed: number; machines?: number; added: number; byZone: Readonly_6; costPerMonth: number }
interface Pick_173 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number; added: number }
interface Purchase_172 { month: number; untilMonth: number; nodes: ReadonlyArray<Pick_173>; machineCostPerMonth: number; holds: number }
interface Object_174 { share: number; hotShare: null | number }
interface Object_175 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; share: number }
interface Object_176 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; month: number; failure: null | string }
interface Object_177 { zone: string; p99Ms: null | number; spreadP99Ms: null | number }
interface Object_178 { failure: string; downtimeMs: number; usualMs: number }
interface Design_170 { name: "cheapest" | "least-regret" | "safer"; replicas: number; costPerMonth: number; bill: ReadonlyArray<BillLine_103>; costUnit: "USD" | "relative"; s3CostPerMonth?: number; nodes: ReadonlyArray<DesignNodes_171>; purchases: ReadonlyArray<Purchase_172>; computeCache?: Object_174; survives: string; holds: number; yearly?: Yearly_46; shortages: ReadonlyArray<Object_175>; isForProduction: boolean; risks: ReadonlyArray<string>; runsOut: null | Object_176; durations: ReadonlyArray<Duration_130>; limit: null | Bottleneck_107; leaders?: null | Object_177; simulated: null | Object_178 }
interface Object_179 { name: "cheapest" | "least-regret" | "safer"; outcome: AnswerOutcome_49; doubts: ReadonlyArray<string>; notes: ReadonlyArray<string>; assumptions: ReadonlyArray<string> }
interface Object_181 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number }
interface ObjectiveCost_180 { objective: "p99" | "restore" | "rto" | "survive"; nodes: ReadonlyArray<Object_181>; costPerMonth: number; share: number; text: string }
interface PriceSource_182 { what: string; terms: string; source: string; date: string }
interface Object_183 { what: string; reason: string }
interface Object_185 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; factor: number }
interface Guess_184 { key: string; loads: ReadonlyArray<Object_185>; costPerMonth: number; savesPerMonth?: number; commands?: ReadonlyArray<string>; sentence: string }
interface DesignResult_169 { schema: "regionwise/design/1"; ok: boolean; summary: string; horizon: number; designs: ReadonlyArray<Design_170>; recommended: null | "cheapest" | "least-regret"; written?: Object_179; workload?: string; data?: string; objectiveCosts: ReadonlyArray<ObjectiveCost_180>; priceSources: ReadonlyArray<PriceSource_182>; rejected: ReadonlyArray<Object_183>; instead: ReadonlyArray<string>; doubts: ReadonlyArray<string>; notes: ReadonlyArray<string>; guesses: ReadonlyArray<Guess_184>; assumptions: ReadonlyArray<string>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number }
interface DesignOptions_168 { data?: undefined | string; dataKind?: undefined | "disk" | "export" | "mysql" | "raw"; growth?: undefined | string; qps?: undefined | string; survive?: undefined | string; catalogue?: undefined | string; environment?: undefined | string; platform?: undefined | "kubernetes" | "tiup"; horizon?: undefined | number; from?: undefined | ReadonlyArray<InputFile_0>; language?: undefined | "en" | "zh-cn"; onStep?: undefined | ((share?: undefined | number, preview?: undefined | DesignResult_169) => void) }
interface Object_187 { schema: "regionwise/design/1"; ok: boolean; summary: string; horizon: number; designs: ReadonlyArray<Design_170>; recommended: null | "cheapest" | "least-regret"; written?: Object_179; workload?: string; data?: string; objectiveCosts: ReadonlyArray<ObjectiveCost_180>; priceSources: ReadonlyArray<PriceSource_182>; rejected: ReadonlyArray<Object_183>; instead: ReadonlyArray<string>; doubts: ReadonlyArray<string>; notes: ReadonlyArray<string>; guesses: ReadonlyArray<Guess_184>; assumptions: ReadonlyArray<string>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number; files: ReadonlyArray<ReadonlyArray<InputFile_0>> }
interface Object_186 { ok: true; result: Object_187 }
interface ChangeOptions_188 { set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined) => void) }
interface DiffLine_191 { sign: "+" | "-" | "~"; subject: string; from?: null | string; to?: null | string }
interface Object_192 { n: number; commands: ReadonlyArray<string & Object_34> }
interface Object_193 { n: number; reason: string & Object_34 }
interface StepEffect_195 { unavailable: number; degraded: number; leadersMoved: number; bytesMoved: number; fill: null | number; stopsService: boolean; sentence: string & Object_34 }
interface ChangedLine_196 { path: string; line: number }
interface ChangeStep_194 { n: number; title: string & Object_34; commands: ReadonlyArray<string & Object_34>; before: ReadonlyArray<string & Object_34>; waitFor: string & Object_34; minutes: Interval_79; timeAssumes?: string & Object_34; bottleneck: string & Object_34; effect: StepEffect_195; ifSkipped: string & Object_34; undo: string & Object_34; destroys: ReadonlyArray<string & Object_34>; deletesData: boolean; isFinal: boolean; lines: ReadonlyArray<ChangedLine_196> }
interface RefusedChange_197 { reason: string & Object_34; subject: string & Object_34; instead: string & Object_34; lines: ReadonlyArray<ChangedLine_196> }
interface ChangeResult_190 { schema: "regionwise/change/1"; cluster: string; from: string; to: string; ok: boolean; summary: string & Object_34; diff: ReadonlyArray<DiffLine_191>; minutes: null | Interval_79; setup: ReadonlyArray<string & Object_34>; rollback: ReadonlyArray<Object_192>; noRollback: ReadonlyArray<Object_193>; steps: ReadonlyArray<ChangeStep_194>; refused: ReadonlyArray<RefusedChange_197>; risks: ReadonlyArray<string & Object_34>; assumptions: ReadonlyArray<string & Object_34>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number }
interface Object_189 { ok: true; result: ChangeResult_190 }
interface Headline_200 { status: "failed" | "ok" | "unknown" | "warning"; headline: string & Object_34; short?: string & Object_34; decidedBy?: "design" | "disk-speed" | "disks" | "expect" | "files" | "hot-region" | "lasts" | "least-machines" | "level" | "load" | "machines" | "memory" | "network" | "nodes" | "now" | "objectives.headroom" | "objectives.p99" | "objectives.restore" | "objectives.rpo" | "objectives.rto" | "objectives.survive" | "operations" | "order" | "pd" | "pd-load" | "pd-regions" | "production" | "query-load" | "quorums" | "repair" | "requests" | "require" | "risks" | "rollback" | "room" | "scheduling" | "service" | "settings" | "sources" | "states" | "symptoms" | "tidb" | "tidb-cpu" | "tiflash" | "tiflash-load" | "tiproxy" | "workload" | "writes" | "zones"; isUnlikely?: true; hasNoCount?: true }
interface OptionDifference_202 { what: "capacity" | "component" | "cost" | "latency" | "survival"; text: string }
interface Object_203 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number; byZone: Readonly_6 }
interface Object_204 { level: string; status: "failed" | "ok" | "unknown" }
interface Object_206 { name: string; status: "failed" | "ok" | "unknown" | "warning" }
interface Object_205 { level: string; count: 1 | 2; status: "failed" | "ok" | "unknown" | "warning"; effect: string; likely?: "failed" | "ok"; domains?: ReadonlyArray<Object_206>; isPlanned?: true }
interface Object_207 { ok: boolean; steps: number; minutes: null | Interval_79; timeAssumes?: string; outcome: Headline_200 }
interface ComparedOption_201 { name: string; edits?: ReadonlyArray<string>; notes?: ReadonlyArray<string>; caveats?: ReadonlyArray<string>; isPending?: true; outcome: Headline_200; problem?: string; warnings?: ReadonlyArray<string>; replicas: null | number; machines: null | number; added: number; removed: number; gains: ReadonlyArray<OptionDifference_202>; drawbacks: ReadonlyArray<OptionDifference_202>; nodes: ReadonlyArray<Object_203>; survives: ReadonlyArray<Object_204>; losses: ReadonlyArray<Object_205>; downtimeMs: null | Interval_79; writeMs: null | Interval_79; readMs: null | Interval_79; revealsDistances?: true; mostQps: null | number; holds?: Holds_113; byteFamily?: "binary" | "decimal"; yearlyOutageMs?: number; differsOnlyIn?: "objectives" | "workload"; untilMonth: null | number; until: string; costPerMonth: null | number; currency: string; errors: null | number; change: null | Object_207; noChange?: string }
interface CompareResult_199 { schema: "regionwise/compare/1"; outcome: Headline_200; data?: string; options: ReadonlyArray<ComparedOption_201> }
interface CompareOptions_198 { names?: undefined | ReadonlyArray<string>; edits?: undefined | ReadonlyArray<string>; today?: undefined | string; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | CompareResult_199) => void) }
interface Object_208 { ok: true; result: CompareResult_199 }
