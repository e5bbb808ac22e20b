// The library's types in 0.4.0, written by `npm run release:types`. Do not edit.
export declare const change: ((today: ReadonlyArray<InputFile_0>, wanted: ReadonlyArray<InputFile_0>, options?: undefined | ChangeOptions_170) => Object_171 | Object_29);
export declare const check: ((files: ReadonlyArray<InputFile_0>, options?: undefined | CheckOptions_14) => Object_15 | Object_29);
export declare const compare: ((today: ReadonlyArray<InputFile_0>, others?: undefined | ReadonlyArray<ReadonlyArray<InputFile_0>>, options?: undefined | CompareOptions_180) => Object_181 | Object_29);
export declare const design: ((files: ReadonlyArray<InputFile_0>, options?: undefined | DesignOptions_150) => Object_168 | Object_29);
export declare const simulate: ((files: ReadonlyArray<InputFile_0>, options: FailureOptions_52 | GrowthOptions_87 | ScenarioOptions_88) => Object_89 | Object_29);
export declare const size: ((files: ReadonlyArray<InputFile_0>, options?: undefined | SizeOptions_90) => Object_126 | Object_29);
export declare const survive: ((files: ReadonlyArray<InputFile_0>, options?: undefined | SurviveOptions_30) => Object_31 | Object_29);
export declare const why: ((files: ReadonlyArray<InputFile_0>, options?: undefined | WhyOptions_127) => Object_128 | Object_29);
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
interface InputFile_0 { path: string; text: string; whole?: LongText_1; companion?: true; inFolder?: true; state?: true; nodes?: ReadonlyArray<ImportedNode_5>; encoding?: string; unreadable?: Message_10; governed?: ReadonlyArray<Governed_13> }
interface CheckOptions_14 { today?: undefined | string; nowMs?: undefined | (() => number); language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string }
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
interface SurviveOptions_30 { all?: undefined | boolean; top?: undefined | number; down?: undefined | ReadonlyArray<string>; require?: undefined | string; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined) => void) }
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
interface NextStep_48 { title: string & Object_34; commands: ReadonlyArray<string>; setup?: ReadonlyArray<string & Object_34>; unless?: string & Object_34; keys?: ReadonlyArray<string>; isFallback?: true }
interface Condition_50 { what: "design" | "disk-speed" | "disks" | "expect" | "files" | "hot-region" | "lasts" | "least-machines" | "level" | "load" | "machines" | "memory" | "network" | "nodes" | "now" | "objectives.headroom" | "objectives.p99" | "objectives.restore" | "objectives.rpo" | "objectives.rto" | "objectives.survive" | "operations" | "order" | "pd" | "pd-load" | "pd-regions" | "production" | "query-load" | "quorums" | "repair" | "requests" | "require" | "risks" | "rollback" | "room" | "scheduling" | "service" | "settings" | "sources" | "states" | "tidb" | "tidb-cpu" | "tiflash" | "tiflash-load" | "tiproxy" | "workload" | "writes" | "zones"; status: "failed" | "ok" | "unknown" | "warning"; rests: ReadonlyArray<string>; reason?: string & Object_34 }
interface AnswerOutcome_49 { conditions: ReadonlyArray<Condition_50>; assumes?: string & Object_34; status: "failed" | "ok" | "unknown" | "warning"; headline: string & Object_34; short?: string & Object_34; decidedBy?: "design" | "disk-speed" | "disks" | "expect" | "files" | "hot-region" | "lasts" | "least-machines" | "level" | "load" | "machines" | "memory" | "network" | "nodes" | "now" | "objectives.headroom" | "objectives.p99" | "objectives.restore" | "objectives.rpo" | "objectives.rto" | "objectives.survive" | "operations" | "order" | "pd" | "pd-load" | "pd-regions" | "production" | "query-load" | "quorums" | "repair" | "requests" | "require" | "risks" | "rollback" | "room" | "scheduling" | "service" | "settings" | "sources" | "states" | "tidb" | "tidb-cpu" | "tiflash" | "tiflash-load" | "tiproxy" | "workload" | "writes" | "zones" }
interface OutageNowResult_51 { unavailable: number; basis: "counted" | "expected" | "possible"; isPdLost: boolean; down: ReadonlyArray<string>; sentence: string & Object_34; next: ReadonlyArray<NextStep_48> }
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
interface SimulateResult_53 { schema: "regionwise/simulate/1"; cluster: string; path: string; scenario?: string; seed: number; failure: string; failedNames: ReadonlyArray<string>; remarks?: ReadonlyArray<string & Object_34>; healsMs?: number; horizonMs: number; failed: ReadonlyArray<string>; perhapsFailed: ReadonlyArray<string>; unplaced: ReadonlyArray<string>; lost: number; outage?: OutageResult_54; verdict: SimulateVerdict_55; expect: ReadonlyArray<ExpectationResult_57>; operations: ReadonlyArray<OperationResult_58>; rtoMs: null | Object_59; unavailable: ReadonlyArray<Object_60>; client: ClientResult_61; load: ReadonlyArray<LoadResult_64>; repair: null | RepairResult_65; stores: ReadonlyArray<SimulatedStore_70>; absences: ReadonlyArray<Absence_74>; events: ReadonlyArray<SimulatedEvent_75>; drAutoSync?: DrAutoSyncResult_76; tiflash?: TiflashResult_78; companions?: ReadonlyArray<CompanionLoss_80>; recovery?: Object_81; curve: ReadonlyArray<CurvePoint_82>; lowSpaceRatio?: number; assumptions: ReadonlyArray<string & Object_34>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number; series?: ReadonlyArray<SeriesPoint_83>; writes?: WritesResult_84; splits?: number; merges?: number }
interface FailureOptions_52 { fail: string; how?: undefined | "crash" | "full-disk" | "hang" | "partition" | "pause" | "power" | "slow-disk"; healsMs?: undefined | number; scenario?: undefined; seed?: undefined | number; untilMs?: undefined | number; writes?: undefined | boolean; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SimulateResult_53) => void) }
interface GrowthOptions_87 { writes: true; fail?: undefined; scenario?: undefined; seed?: undefined | number; untilMs?: undefined | number; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SimulateResult_53) => void) }
interface ScenarioOptions_88 { scenario: string; fail?: undefined; seed?: undefined | number; untilMs?: undefined | number; writes?: undefined | boolean; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SimulateResult_53) => void) }
interface Object_89 { ok: true; result: SimulateResult_53 }
interface Omit_91 { set?: undefined | ReadonlyArray<string>; data?: undefined | string; "export-size"?: undefined | string; growth?: undefined | string; "innodb-size"?: undefined | string; qps?: undefined | string; "qps-growth"?: undefined | string; "size-on-disk"?: undefined | string; survive?: undefined | string }
interface OutOfService_94 { count: number; down: number; month: null | number }
interface Object_96 { count: number; use: number }
interface Object_97 { count: number; allUp: number; use: number }
interface Basis_95 { resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; month: number; total: number; use: number; limit: number; fewer: Object_96; title: string & Object_34; sum: string & Object_34; headings: ReadonlyArray<string & Object_34>; rows: ReadonlyArray<Object_97>; note?: string & Object_34 }
interface NodeMachine_98 { cores: number; memoryBytes: number; diskBytes: number }
interface NewNodes_99 { labels: Readonly_8; count: number; machines: number; like: null | string }
interface Object_100 { month: number; allUp: boolean; only?: "fills-disk"; lost?: string }
interface Object_101 { cores: number }
interface Object_102 { month: number; count: number }
interface Need_93 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; present: number; outOfService?: OutOfService_94; count: Interval_79; raisedFrom?: null | number; costsQuorum?: true; isEstimated?: true; basis: null | Basis_95; safeCount: number; each: NodeMachine_98; machineType?: string; add: ReadonlyArray<NewNodes_99>; because: null | "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "failures" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; short: null | Object_100; larger: null | Object_101; costPerMonth: null | number; byMonth: ReadonlyArray<Object_102>; sentence: string & Object_34 }
interface BillLine_103 { what: "backups" | "monitoring" | "other" | "pd" | "s3" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy" | "traffic"; costPerMonth: Interval_79 }
interface Addition_104 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; month: number; date: null | string; more: number; count: number; costPerMonth: null | number; sentence: string & Object_34 }
interface Measurement_105 { key: string; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; before: Interval_79; after: Interval_79; sentence: string & Object_34; commands?: ReadonlyArray<string> }
interface Bottleneck_106 { date: null | string; figure: string; share: number; sentence: string & Object_34; scope: string; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; use: number; limit: number; month: null | number; isEstimated?: true }
interface Use_107 { scope: string; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; use: number; limit: number; month: null | number; isEstimated?: true }
interface BudgetPart_109 { name: "block-cache" | "cache" | "caches" | "connections" | "data" | "memtables" | "metrics" | "old-versions" | "other" | "queries" | "raft" | "raft-log" | "regions" | "repair" | "reserve" | "system" | "temporary"; of?: string; bytes: Interval_79 }
interface Budget_108 { resource: "disk" | "memory" | "s3"; scope: string; count: number; components: ReadonlyArray<"monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy">; totalBytes: null | number; limitBytes: null | number; neededBytes: Interval_79; leastBytes?: number; advisedBytes?: number; requestedBytes?: number; status: "failed" | "ok" | "unknown" | "warning"; parts: ReadonlyArray<BudgetPart_109> }
interface HeadroomLimit_111 { most: Interval_79; today: null | number; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps" }
interface Headroom_110 { data: null | HeadroomLimit_111; qps: null | HeadroomLimit_111 }
interface DataUnit_112 { kind: "data" | "exportSize" | "innodbSize" | "sizeOnDisk"; factor: number; family: "binary" | "decimal"; measuredCopies?: number }
interface Object_114 { key: string; value: string | number; role?: string }
interface Purchase_115 { item: string & Object_34; count: number; places?: string & Object_34; month: number; date: null | string; costPerMonth: null | number }
interface Remedy_113 { kind: "machines" | "nodes" | "objective" | "setting"; title: string & Object_34; changes: ReadonlyArray<Object_114>; settings?: string & Object_34; costPerMonth: null | number; costOnce?: number; untilMonth: null | number; until: string & Object_34; status: "ok" | "unknown"; drawback: string & Object_34; remains: ReadonlyArray<string & Object_34>; purchases: ReadonlyArray<Purchase_115> }
interface UnreadValue_116 { key: string; line: number; isAmbiguous: boolean }
interface MemoryUse_117 { role: "alertmanager" | "drainer" | "grafana" | "monitoring" | "other" | "pd" | "pump" | "scheduling" | "ticdc" | "tidb" | "tiflash" | "tikv" | "tiproxy" | "tso"; observedBytes: number; expectedBytes: Interval_79; limitBytes: null | number; standing: "above" | "below" | "unknown" | "within"; setting: null | string; sentence: string & Object_34; details: ReadonlyArray<string & Object_34> }
interface Duration_118 { what: "backup" | "import" | "restore"; ms: Interval_79 }
interface Derivation_120 { name: string; title: string; unit: string; expression: string; source: string; explanation: string; children: ReadonlyArray<Derivation_120>; low: number; mid: number; high: number }
interface Figure_119 { name: string; scope: string; title: string; value: number; unit: string; low: number; high: number; text: string; family?: "binary"; derivation: Derivation_120 }
interface GrowthLimit_121 { limit: "headroom" | "lowSpace" | "regions"; month: number; reached: boolean; date: null | string; low: number; high: null | number; bytes: number; lowBytes: number; highBytes: number; sentence: string & Object_34 }
interface ForecastPoint_122 { month: number; bytes: number; low: number; high: number }
interface Object_124 { month: number; date: null | string; use: Interval_79; ordered?: number }
interface Object_125 { month: number; use: number }
interface LimitCurve_123 { orderMonth: null | number; points: ReadonlyArray<Object_124>; sequel?: ReadonlyArray<Object_125>; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; failure: null | string; limit: number; month: null | number; date: null | string; title: string & Object_34; sentence: string & Object_34 }
interface SizeResult_92 { schema: "regionwise/size/1"; cluster: string; path: string; profile: "physical" | "textbook"; answer: string & Object_34; needs: ReadonlyArray<Need_93>; lasts: null | number; bill: ReadonlyArray<BillLine_103>; currency?: string; costPerMonth: null | number; oneTimeCost?: number; priceSource?: string & Object_34; additions: ReadonlyArray<Addition_104>; measureNext: ReadonlyArray<Measurement_105>; bottleneck: null | Bottleneck_106; uses: ReadonlyArray<Use_107>; latency: null | string & Object_34; budgets: ReadonlyArray<Budget_108>; budgetsToday: ReadonlyArray<Budget_108>; headroom: Headroom_110; dataUnit: DataUnit_112; workload: string & Object_34; remedies: ReadonlyArray<Remedy_113>; noRemedy?: string & Object_34; costsQuorum?: boolean; ifFaster?: string & Object_34; dataGrowth: number; storageGrowth: number; unread?: UnreadValue_116; memoryUse: ReadonlyArray<MemoryUse_117>; durations: ReadonlyArray<Duration_118>; figures: ReadonlyArray<Figure_119>; growth: ReadonlyArray<GrowthLimit_121>; forecast: ReadonlyArray<ForecastPoint_122>; curve: null | LimitCurve_123; isNew?: true; notes?: ReadonlyArray<string & Object_34>; measuredNotes?: ReadonlyArray<string & Object_34>; assumptions: ReadonlyArray<string & Object_34>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number }
interface SizeOptions_90 { skipsFigures?: undefined | boolean; skipsFutures?: undefined | boolean; flags?: undefined | Omit_91; horizon?: undefined | number; today?: undefined | string; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SizeResult_92) => void) }
interface Object_126 { ok: true; result: SizeResult_92 }
interface WhyOptions_127 { store?: undefined | string; region?: undefined | string; fail?: undefined | string; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string }
interface Object_130 { ok: boolean; sentence: string & Object_34 }
interface RegionCounts_132 { source: "dump" | "made"; count: number; well: number; helped: number; stuck: number }
interface StoreName_134 { id: number; address: string }
interface BlockedBy_133 { reason: string; regions: number; isTemporary: boolean; rule?: string; store?: StoreName_134; sentence: string & Object_34; example: string }
interface Obstacle_135 { code: string; sentence: string & Object_34; store?: StoreName_134; rule?: string; scheduler?: string }
interface OperatorWhy_137 { regionId: number; description: string; priority: string; steps: ReadonlyArray<string & Object_34> }
interface SchedulerWhy_136 { name: string; isIdle: boolean; sentence: string & Object_34; moves: ReadonlyArray<OperatorWhy_137> }
interface OverallWhy_131 { regions: RegionCounts_132; blockedBy: ReadonlyArray<BlockedBy_133>; obstacles: ReadonlyArray<Obstacle_135>; schedulers: ReadonlyArray<SchedulerWhy_136> }
interface StoreShare_139 { copies: number; leaders: number; even: number; isMeasured: boolean; isEmpty: boolean; cause?: string & Object_34 }
interface Readonly_141 { [key: string]: null | string | number | boolean }
interface RefusalResult_140 { code: string; filter: string; sentence: string & Object_34; figures: Readonly_141 }
interface RuleOfStore_142 { rule: string; role: string; count: number; matches: boolean; sentence: string & Object_34 }
interface Object_143 { addPeer: null | number; removePeer: null | number }
interface StoreScores_144 { leaderScore: number; regionScore: number; leaders: number; peers: number; usedShare: null | number; refusedBy: ReadonlyArray<string>; id: number; address: string }
interface StoreWhy_138 { role: string; state: string; labels: ReadonlyArray<string>; capacityBytes: number; availableBytes: number; leaders: number; peers: number; share?: StoreShare_139; takesPeers: ReadonlyArray<RefusalResult_140>; takesLeaders: ReadonlyArray<RefusalResult_140>; givesPeers: ReadonlyArray<RefusalResult_140>; givesLeaders: ReadonlyArray<RefusalResult_140>; rules: ReadonlyArray<RuleOfStore_142>; limits: Object_143; schedulers: ReadonlyArray<SchedulerWhy_136>; scores: ReadonlyArray<StoreScores_144>; id: number; address: string }
interface PeerWhy_146 { role: string; isLeader: boolean; isDown: boolean; isPending: boolean; storeState: string; id: number; address: string }
interface TargetWhy_148 { refusals: ReadonlyArray<RefusalResult_140>; distinctScore: number; regionScore: number; id: number; address: string }
interface RuleWhy_147 { rule: string; role: string; count: number; peers: ReadonlyArray<string>; wrongRole: ReadonlyArray<string>; isolationScore: number; sentence: string & Object_34; stores: ReadonlyArray<TargetWhy_148> }
interface TriedStep_149 { scope: string; sentence: string & Object_34; steps: ReadonlyArray<TriedStep_149> }
interface RegionWhy_145 { id: null | number; peers: ReadonlyArray<PeerWhy_146>; satisfied: boolean; rules: ReadonlyArray<RuleWhy_147>; orphans: ReadonlyArray<string>; operators: ReadonlyArray<OperatorWhy_137>; waiting: null | "no-store" | "temporary"; tried: ReadonlyArray<TriedStep_149> }
interface WhyResult_129 { schema: "regionwise/why/1"; cluster: string; path: string; question: string & Object_34; failed: ReadonlyArray<string>; verdict: Object_130; next: ReadonlyArray<NextStep_48>; overall?: OverallWhy_131; store?: StoreWhy_138; region?: RegionWhy_145; assumptions: ReadonlyArray<string & Object_34>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number }
interface Object_128 { ok: true; result: WhyResult_129 }
interface DesignNodes_153 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; machine: string; each: NodeMachine_98; node?: NodeMachine_98; count: number; needed: number; machines?: number; added: number; byZone: Readonly_6; costPerMonth: number }
interface Pick_155 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number; added: number }
interface Purchase_154 { month: number; untilMonth: number; nodes: ReadonlyArray<Pick_155>; machineCostPerMonth: number; holds: number }
interface Object_156 { share: number; hotShare: null | number }
interface Object_157 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; share: number }
interface Object_158 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; month: number; failure: null | string }
interface Object_159 { zone: string; p99Ms: null | number; spreadP99Ms: null | number }
interface Object_160 { failure: string; downtimeMs: number; usualMs: number }
interface Design_152 { name: "cheapest" | "least-regret" | "safer"; replicas: number; costPerMonth: number; bill: ReadonlyArray<BillLine_103>; costUnit: "USD" | "relative"; s3CostPerMonth?: number; nodes: ReadonlyArray<DesignNodes_153>; purchases: ReadonlyArray<Purchase_154>; computeCache?: Object_156; survives: string; holds: number; yearly?: Yearly_46; shortages: ReadonlyArray<Object_157>; isForProduction: boolean; risks: ReadonlyArray<string>; runsOut: null | Object_158; durations: ReadonlyArray<Duration_118>; limit: null | Bottleneck_106; leaders?: null | Object_159; simulated: null | Object_160 }
interface Object_161 { name: "cheapest" | "least-regret" | "safer"; outcome: AnswerOutcome_49; doubts: ReadonlyArray<string>; notes: ReadonlyArray<string>; assumptions: ReadonlyArray<string> }
interface Object_163 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number }
interface ObjectiveCost_162 { objective: "p99" | "restore" | "rto" | "survive"; nodes: ReadonlyArray<Object_163>; costPerMonth: number; share: number; text: string }
interface PriceSource_164 { what: string; terms: string; source: string; date: string }
interface Object_165 { what: string; reason: string }
interface Object_167 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; factor: number }
interface Guess_166 { key: string; loads: ReadonlyArray<Object_167>; costPerMonth: number; savesPerMonth?: number; commands?: ReadonlyArray<string>; sentence: string }
interface DesignResult_151 { schema: "regionwise/design/1"; ok: boolean; summary: string; horizon: number; designs: ReadonlyArray<Design_152>; recommended: null | "cheapest" | "least-regret"; written?: Object_161; workload?: string; objectiveCosts: ReadonlyArray<ObjectiveCost_162>; priceSources: ReadonlyArray<PriceSource_164>; rejected: ReadonlyArray<Object_165>; instead: ReadonlyArray<string>; doubts: ReadonlyArray<string>; notes: ReadonlyArray<string>; guesses: ReadonlyArray<Guess_166>; assumptions: ReadonlyArray<string>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number }
interface DesignOptions_150 { data?: undefined | string; growth?: undefined | string; qps?: undefined | string; survive?: undefined | string; catalogue?: undefined | string; environment?: undefined | string; platform?: undefined | "kubernetes" | "tiup"; horizon?: undefined | number; from?: undefined | ReadonlyArray<InputFile_0>; language?: undefined | "en" | "zh-cn"; onStep?: undefined | ((share?: undefined | number, preview?: undefined | DesignResult_151) => void) }
interface Object_169 { schema: "regionwise/design/1"; ok: boolean; summary: string; horizon: number; designs: ReadonlyArray<Design_152>; recommended: null | "cheapest" | "least-regret"; written?: Object_161; workload?: string; objectiveCosts: ReadonlyArray<ObjectiveCost_162>; priceSources: ReadonlyArray<PriceSource_164>; rejected: ReadonlyArray<Object_165>; instead: ReadonlyArray<string>; doubts: ReadonlyArray<string>; notes: ReadonlyArray<string>; guesses: ReadonlyArray<Guess_166>; assumptions: ReadonlyArray<string>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number; files: ReadonlyArray<ReadonlyArray<InputFile_0>> }
interface Object_168 { ok: true; result: Object_169 }
interface ChangeOptions_170 { cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined) => void) }
interface DiffLine_173 { sign: "+" | "-" | "~"; subject: string; from?: null | string; to?: null | string }
interface Object_174 { n: number; commands: ReadonlyArray<string & Object_34> }
interface Object_175 { n: number; reason: string & Object_34 }
interface StepEffect_177 { unavailable: number; degraded: number; leadersMoved: number; bytesMoved: number; fill: null | number; stopsService: boolean; sentence: string & Object_34 }
interface ChangedLine_178 { path: string; line: number }
interface ChangeStep_176 { n: number; title: string & Object_34; commands: ReadonlyArray<string & Object_34>; before: ReadonlyArray<string & Object_34>; waitFor: string & Object_34; minutes: Interval_79; bottleneck: string & Object_34; effect: StepEffect_177; ifSkipped: string & Object_34; undo: string & Object_34; destroys: ReadonlyArray<string & Object_34>; deletesData: boolean; isFinal: boolean; lines: ReadonlyArray<ChangedLine_178> }
interface RefusedChange_179 { reason: string & Object_34; subject: string & Object_34; instead: string & Object_34; lines: ReadonlyArray<ChangedLine_178> }
interface ChangeResult_172 { schema: "regionwise/change/1"; cluster: string; from: string; to: string; ok: boolean; summary: string & Object_34; diff: ReadonlyArray<DiffLine_173>; minutes: null | Interval_79; setup: ReadonlyArray<string & Object_34>; rollback: ReadonlyArray<Object_174>; noRollback: ReadonlyArray<Object_175>; steps: ReadonlyArray<ChangeStep_176>; refused: ReadonlyArray<RefusedChange_179>; risks: ReadonlyArray<string & Object_34>; assumptions: ReadonlyArray<string & Object_34>; outcome: AnswerOutcome_49; now?: OutageNowResult_51; warnings?: ReadonlyArray<string>; errors?: number }
interface Object_171 { ok: true; result: ChangeResult_172 }
interface CompareOptions_180 { names?: undefined | ReadonlyArray<string>; edits?: undefined | ReadonlyArray<string>; today?: undefined | string; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined) => void) }
interface Headline_183 { status: "failed" | "ok" | "unknown" | "warning"; headline: string & Object_34; short?: string & Object_34; decidedBy?: "design" | "disk-speed" | "disks" | "expect" | "files" | "hot-region" | "lasts" | "least-machines" | "level" | "load" | "machines" | "memory" | "network" | "nodes" | "now" | "objectives.headroom" | "objectives.p99" | "objectives.restore" | "objectives.rpo" | "objectives.rto" | "objectives.survive" | "operations" | "order" | "pd" | "pd-load" | "pd-regions" | "production" | "query-load" | "quorums" | "repair" | "requests" | "require" | "risks" | "rollback" | "room" | "scheduling" | "service" | "settings" | "sources" | "states" | "tidb" | "tidb-cpu" | "tiflash" | "tiflash-load" | "tiproxy" | "workload" | "writes" | "zones" }
interface Object_185 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number; byZone: Readonly_6 }
interface Object_186 { level: string; status: "failed" | "ok" | "unknown" }
interface Object_188 { name: string; status: "failed" | "ok" | "unknown" | "warning" }
interface Object_187 { level: string; count: 1 | 2; status: "failed" | "ok" | "unknown" | "warning"; effect: string; domains?: ReadonlyArray<Object_188>; isPlanned?: true }
interface Object_189 { ok: boolean; steps: number; minutes: null | Interval_79; outcome: Headline_183 }
interface ComparedOption_184 { name: string; edits?: ReadonlyArray<string>; notes?: ReadonlyArray<string>; isPending?: true; outcome: Headline_183; problem?: string; warnings?: ReadonlyArray<string>; replicas: null | number; machines: null | number; nodes: ReadonlyArray<Object_185>; survives: ReadonlyArray<Object_186>; losses: ReadonlyArray<Object_187>; downtimeMs: null | Interval_79; writeMs: null | Interval_79; untilMonth: null | number; until: string; costPerMonth: null | number; currency: string; errors: null | number; change: null | Object_189; noChange?: string }
interface CompareResult_182 { schema: "regionwise/compare/1"; outcome: Headline_183; options: ReadonlyArray<ComparedOption_184> }
interface Object_181 { ok: true; result: CompareResult_182 }
