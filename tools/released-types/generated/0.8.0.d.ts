// The library's types in 0.8.0, written by `npm run release:types`. Do not edit.
export declare const alerts: ((files: ReadonlyArray<InputFile_0>, options?: undefined | AlertsOptions_162) => Object_163 | Object_31);
export declare const change: ((today: ReadonlyArray<InputFile_0>, wanted: ReadonlyArray<InputFile_0>, options?: undefined | ChangeOptions_221) => Object_222 | Object_31);
export declare const check: ((files: ReadonlyArray<InputFile_0>, options?: undefined | CheckOptions_15) => Object_16 | Object_31);
export declare const compare: ((today: ReadonlyArray<InputFile_0>, others?: undefined | ReadonlyArray<ReadonlyArray<InputFile_0>>, options?: undefined | CompareOptions_231) => Object_245 | Object_31);
export declare const design: ((files: ReadonlyArray<InputFile_0>, options?: undefined | DesignOptions_196) => Object_219 | Object_31);
export declare const simulate: ((files: ReadonlyArray<InputFile_0>, options: FailureOptions_55 | GrowthOptions_99 | ScenarioOptions_100) => Object_101 | Object_31);
export declare const size: ((files: ReadonlyArray<InputFile_0>, options?: undefined | SizeOptions_102) => Object_161 | Object_31);
export declare const survive: ((files: ReadonlyArray<InputFile_0>, options?: undefined | SurviveOptions_32) => Object_33 | Object_31);
export declare const why: ((files: ReadonlyArray<InputFile_0>, options?: undefined | WhyOptions_167) => Object_168 | Object_31);
export type AlertsOptions = unknown;
export type AlertsResult = unknown;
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
interface Template_12 { en: string; context?: string; compose?: ((language: "en" | "zh-cn") => string); short?: Template_12 }
interface Arguments_13 { [key: string]: string | number | Message_11 }
interface Message_11 { template: Template_12; args: Arguments_13 }
interface Pasted_10 { gap?: undefined | Message_11; hasUnusedLoad?: boolean; isDerived?: true }
interface Governed_14 { by: string; within: string }
interface InputFile_0 { path: string; text: string; whole?: LongText_1; companion?: true; inFolder?: true; inSubfolder?: true; isAmbiguous?: true; state?: true; isKeptHistory?: true; nodes?: ReadonlyArray<ImportedNode_5>; pasted?: Pasted_10; isFiltered?: true; encoding?: string; unreadable?: Message_11; governed?: ReadonlyArray<Governed_14>; copyOf?: string }
interface CheckOptions_15 { keepsFigures?: undefined | boolean; nowMs?: undefined | (() => number); set?: undefined | ReadonlyArray<string>; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string }
interface Position_21 { line: number; character: number }
interface Range_20 { start: Position_21; end: Position_21 }
interface Object_23 { fingerprint: string; anchor?: string }
interface RelatedResult_22 { path: string; range: Range_20; message: string; repeat?: Object_23 }
interface Object_25 { path: string; range: Range_20; newText: string }
interface FixResult_24 { title: string; safe: boolean; edits: ReadonlyArray<Object_25> }
interface FindingResult_19 { code: string; severity: "error" | "hint" | "information" | "warning"; message: string; range: Range_20; related: ReadonlyArray<RelatedResult_22>; fixes: ReadonlyArray<FixResult_24>; fingerprint: string; anchor?: string; upstreamPath?: string; topic?: string; tags?: ReadonlyArray<"deprecated" | "unnecessary"> }
interface CheckedFile_18 { path: string; kind: "none" | "operator-v2" | "pd-json" | "plan" | "scenario" | "server-config" | "settings" | "sql" | "tidbcluster" | "tiup" | "tiup-meta" | "tiup-scale-out"; findings: ReadonlyArray<FindingResult_19>; ms: number }
interface CheckSummary_26 { files: number; errors: number; warnings: number; information: number; hints: number; silenced: number; ms: number }
interface Object_27 { path: string; asOf?: string; expectedOn?: string }
interface FixedResult_28 { path: string; code: string; title: string; range: Range_20 }
interface BaselineEntry_30 { path: string; code: string; fingerprint: string; anchor?: string; count: number }
interface Object_29 { known: number; stale: ReadonlyArray<BaselineEntry_30> }
interface CheckResult_17 { schema: "regionwise/check/1"; files: ReadonlyArray<CheckedFile_18>; summary: CheckSummary_26; warnings?: ReadonlyArray<string>; notUnderstood?: ReadonlyArray<string>; fragments?: ReadonlyArray<string>; datedPlans?: ReadonlyArray<Object_27>; fixed?: ReadonlyArray<FixedResult_28>; baseline?: Object_29 }
interface Object_16 { ok: true; result: CheckResult_17 }
interface Object_31 { ok: false; problem: string }
interface SurviveOptions_32 { all?: undefined | boolean; top?: undefined | number; down?: undefined | ReadonlyArray<string>; require?: undefined | string; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined) => void) }
interface Object_36 { inReadersLanguage?: true }
interface Safety_35 { answer: "safe" | "unknown" | "unsafe"; sentence: string & Object_36; level: string; down: ReadonlyArray<string>; unsafe: ReadonlyArray<string>; unknown: ReadonlyArray<string> }
interface ShareRange_39 { low: number; high: number }
interface Service_40 { pd: "lost" | "quorum" | "unknown"; tidb: number; tidbUnknown?: number; tiflash?: number; tiproxy?: number; tiproxyUnknown?: number; needsTiproxy?: true; ok: boolean }
interface TiflashHealing_42 { outcome: "blocked" | "full" | "unknown"; reason: string & Object_36 }
interface Healing_41 { outcome: "blocked" | "full" | "isolation-lowered" | "no-quorum" | "not-needed" | "same-machine" | "unknown"; copies: number; lacking?: number; reason: string & Object_36; tiflash?: TiflashHealing_42 }
interface Overload_43 { scope: string; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; at: number }
interface BreachResult_44 { what: string; status: "failed" | "unknown" | "warning"; cause: "busy" | "data-lost" | "fills-disk" | "no-majority" | "no-room" | "no-tidb" | "no-tiflash" | "no-tiproxy" | "offline" | "overload" | "repair-off" | "unknown-cores" | "unknown-room" | "unwritable"; reason: string & Object_36 }
interface FailureResult_38 { domains: ReadonlyArray<string>; count: number; unavailable: number; lost: number; degraded: number; range: ShareRange_39; spread?: number; service: Service_40; heals: boolean; healing: Healing_41; overloaded: ReadonlyArray<Overload_43>; breaches: ReadonlyArray<BreachResult_44>; likely?: ReadonlyArray<BreachResult_44> }
interface LevelResult_37 { level: string; count: number; ofPods?: true; failures: ReadonlyArray<FailureResult_38> }
interface CutResult_45 { domains: ReadonlyArray<string>; count: number; unavailable: number; lost: number; service: Service_40 }
interface LoneResult_46 { members: ReadonlyArray<string>; domains: ReadonlyArray<string>; count: number; unavailable: number; lost: number; degraded: number; range: ShareRange_39; spread?: number; service: Service_40; heals: boolean; healing: Healing_41; overloaded: ReadonlyArray<Overload_43>; breaches: ReadonlyArray<BreachResult_44>; likely?: ReadonlyArray<BreachResult_44> }
interface DataClassResult_47 { names: ReadonlyArray<string>; rules: ReadonlyArray<string & Object_36>; replicas: number; verdict: string & Object_36; levels: ReadonlyArray<LevelResult_37>; cuts: ReadonlyArray<CutResult_45>; assumptions: ReadonlyArray<string & Object_36> }
interface YearlyCause_49 { what: string & Object_36; share: number; stops: "pd" | "quorums" | "tidb" | "tiproxy" }
interface Yearly_48 { outageMs: null | number; failoverMs: null | number; causes: ReadonlyArray<YearlyCause_49>; caveats: ReadonlyArray<string & Object_36> }
interface NextStep_50 { title: string & Object_36; commands: ReadonlyArray<string & Object_36>; setup?: ReadonlyArray<string & Object_36>; unless?: string & Object_36; keys?: ReadonlyArray<string>; isFallback?: true }
interface Condition_52 { what: "design" | "disk-speed" | "disks" | "expect" | "files" | "hot-region" | "lasts" | "least-machines" | "level" | "limits" | "load" | "machines" | "memory" | "network" | "nodes" | "now" | "objectives.headroom" | "objectives.p99" | "objectives.restore" | "objectives.rpo" | "objectives.rto" | "objectives.survive" | "operations" | "order" | "patches" | "pd" | "pd-load" | "pd-regions" | "pods" | "production" | "query-load" | "quorums" | "repair" | "requests" | "require" | "risks" | "rollback" | "room" | "scheduling" | "service" | "settings" | "sources" | "states" | "symptoms" | "tidb" | "tidb-cpu" | "tiflash" | "tiflash-load" | "tiproxy" | "workload" | "writes" | "zones"; status: "failed" | "ok" | "unknown" | "warning"; rests: ReadonlyArray<string>; reason?: string & Object_36 }
interface AnswerOutcome_51 { conditions: ReadonlyArray<Condition_52>; assumes?: string & Object_36; status: "failed" | "ok" | "unknown" | "warning"; headline: string & Object_36; short?: string & Object_36; decidedBy?: "design" | "disk-speed" | "disks" | "expect" | "files" | "hot-region" | "lasts" | "least-machines" | "level" | "limits" | "load" | "machines" | "memory" | "network" | "nodes" | "now" | "objectives.headroom" | "objectives.p99" | "objectives.restore" | "objectives.rpo" | "objectives.rto" | "objectives.survive" | "operations" | "order" | "patches" | "pd" | "pd-load" | "pd-regions" | "pods" | "production" | "query-load" | "quorums" | "repair" | "requests" | "require" | "risks" | "rollback" | "room" | "scheduling" | "service" | "settings" | "sources" | "states" | "symptoms" | "tidb" | "tidb-cpu" | "tiflash" | "tiflash-load" | "tiproxy" | "workload" | "writes" | "zones"; isUnlikely?: true; hasNoCount?: true }
interface OutageNowResult_53 { unavailable: number; basis: "counted" | "expected" | "possible"; isUpperBound?: true; lacksZones?: true; isPdLost: boolean; down: ReadonlyArray<string>; sentence: string & Object_36; next: ReadonlyArray<NextStep_50> }
interface InputFileResult_54 { path: string; use: "left-out" | "not-understood" | "other" | "outranked" | "used"; reason?: string & Object_36 }
interface SurviveResult_34 { schema: "regionwise/survive/1"; safety?: Safety_35; cluster: string; path: string; replicas: number; stores: number; down?: ReadonlyArray<string>; verdict: string & Object_36; levels: ReadonlyArray<LevelResult_37>; cuts: ReadonlyArray<CutResult_45>; alone?: ReadonlyArray<LoneResult_46>; classes?: ReadonlyArray<DataClassResult_47>; repairPrice?: string & Object_36; unaskedRepair?: string & Object_36; yearly?: Yearly_48; next: ReadonlyArray<NextStep_50>; assumptions: ReadonlyArray<string & Object_36>; outcome: AnswerOutcome_51; now?: OutageNowResult_53; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_54>; asOf?: string; expectedOn?: string }
interface Object_33 { ok: true; result: SurviveResult_34 }
interface Object_58 { name: "headroom" | "p99" | "restore" | "rpo" | "rto" | "survive"; wanted: string & Object_36; got: string & Object_36; ok: boolean }
interface SimulateVerdict_57 { cause?: string & Object_36; ok: boolean; sentence: string & Object_36; objectives: ReadonlyArray<Object_58>; next: ReadonlyArray<NextStep_50> }
interface ExpectationResult_59 { text: string; title: string & Object_36; got: string & Object_36; ok: boolean; line: number }
interface OperationResult_60 { what: "apply" | "delete" | "drop" | "evictLeader" | "recover" | "restart" | "scaleIn" | "scaleOut" | "set" | "split" | "write"; subject: string; startsMs: null | number; endsMs: null | number; regions: number; bytes: number; leaders: number; bottleneck: null | string & Object_36; blockedBy: null | string & Object_36 }
interface Object_61 { p50: number; p99: number; max: number }
interface Object_62 { tMs: number; share: number }
interface TimeRange_64 { low: number; mid: number; high: number }
interface Object_65 { tMs: number; share: number }
interface ClientResult_63 { recoveredMs: null | TimeRange_64; longestMs: null | number; errors: ReadonlyArray<Object_65>; isWaiting?: true; isPdLeaderAssumed?: true }
interface LoadResult_66 { scope: string; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; before: number; peak: number; atMs: number }
interface Object_68 { reason: string; store?: string; regions: number; tiflash?: true }
interface Object_70 { low: null | number; high: null | number }
interface Object_71 { low: number; high: number }
interface Object_69 { endsMs: Object_70; bytes: Object_71 }
interface RepairResult_67 { startsMs: null | number; endsMs: null | number; bytes: number; regions: number; blockedBy: ReadonlyArray<Object_68>; together: number; pods?: "displaced" | "pending"; range?: Object_69 }
interface Object_73 { before: number; after: number }
interface StoreMoment_74 { state: "Disconnected" | "Down" | "Offline" | "Tombstone" | "Up"; leaders: number; peers: number; usedBytes: number }
interface CatchUp_75 { byLog: number; bySnapshot: number; endsMs: number }
interface SimulatedStore_72 { address: string; name?: string; location?: string; role: "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv"; capacityBytes: number; isCapacityAssumed?: true; otherBytes?: number; sharedDisk?: string; diskBytes?: Object_73; before: StoreMoment_74; after: StoreMoment_74; noQuorum?: number; fullAtMs: null | number; refusesAtMs?: number; catchUp?: CatchUp_75 }
interface Absence_76 { id: string; why: "clock" | "crash" | "cut" | "fullDisk" | "hang" | "leaving" | "notJoined" | "partition" | "pause" | "power" | "removed" | "restart" | "slowDisk"; fromMs: number; toMs: null | number }
interface SimulatedEvent_77 { tMs: number; what: string & Object_36; subject: string & Object_36; name: string & Object_36; line?: number }
interface SimulatedStep_78 { kind: "before" | "blocked" | "disk" | "end" | "failure" | "heal" | "leaders" | "operation" | "repair" | "repaired" | "served"; tMs: number; name: string & Object_36; sentence: string & Object_36; leaders: ReadonlyArray<number>; peers: ReadonlyArray<number> }
interface RegionPlacement_80 { leader: null | string; stores: ReadonlyArray<string> }
interface RegionState_81 { tMs: number; down: ReadonlyArray<string>; service: "electing" | "lost" | "offline" | "online"; leader: null | string; stores: ReadonlyArray<string> }
interface Object_83 { component: "pd" | "tikv"; key: string }
interface RegionLogEntry_82 { tMs: number; by: "failure" | "pd" | "raft"; text: string & Object_36; setting?: Object_83 }
interface ExampleRegion_79 { fate: "lost-all" | "lost-follower" | "lost-leader" | "lost-majority" | "unaffected"; share: number; before: RegionPlacement_80; after: RegionPlacement_80; states: ReadonlyArray<RegionState_81>; log: ReadonlyArray<RegionLogEntry_82> }
interface CrowdedRegion_84 { level: string; replicas: number; fate: "lost-all" | "lost-follower" | "lost-leader" | "lost-majority" | "unaffected"; share: number; before: RegionPlacement_80; after: RegionPlacement_80; states: ReadonlyArray<RegionState_81>; log: ReadonlyArray<RegionLogEntry_82> }
interface DrMoment_86 { tMs: number; state: "async" | "async_wait" | "sync" | "sync_recover"; mayLoseWrites: boolean; unsyncedSinceMs: null | number; loss: string & Object_36 }
interface DrAutoSyncResult_85 { states: ReadonlyArray<DrMoment_86>; primaryLost: null | DrMoment_86 }
interface Interval_88 { low: number; mid: number; high: number }
interface TiflashResult_87 { backMs: null | Interval_88; backlogBytes: null | Interval_88; fullMs: null | Interval_88; coldBytes: null | Interval_88; warmMs: null | Interval_88; notes: ReadonlyArray<string & Object_36> }
interface CompanionLoss_89 { role: "alertmanager" | "monitoring" | "ticdc"; takeOver: ReadonlyArray<string>; sentence: string & Object_36 }
interface Object_90 { forced: number; emptied: number }
interface CurvePoint_91 { tMs: number; underReplicated: number; usedShare: ReadonlyArray<number> }
interface OutageResult_92 { what: "pd" | "quorums" | "tidb" | "tiproxy"; share: number; fromMs: number; toMs: null | number; sentence: string & Object_36; needsRecovery?: true }
interface OutageMistake_93 { code: string; message: string & Object_36; path: string; line: number; fix: string & Object_36; errorsLeft: number }
interface SeriesPoint_94 { tMs: number; regions: number; usedBytes: number; fullest: number; offered: number; written: number; hottest: number; leads: ReadonlyArray<number>; backlogBytes: number }
interface Object_96 { table: string; store: string }
interface Object_97 { store: string; bytes: number; fillsDisk: boolean }
interface DecidingLimit_98 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; failure: null | string; limit: number; month: null | number; daysLeft: null | number; date: null | string; title: string & Object_36; sentence: string & Object_36 }
interface WritesResult_95 { offeredBytes: number; acceptedBytes: number; limit: null | "cpu" | "disk-bandwidth" | "disk-space" | "hot-region" | "network" | "timestamps" | "unavailable"; component?: "tidb"; lowSpaceMs: null | number; fullMs: null | number; hot: null | Object_96; keptLog?: Object_97; notes?: ReadonlyArray<string & Object_36>; growth?: DecidingLimit_98 }
interface SimulateResult_56 { schema: "regionwise/simulate/1"; cluster: string; path: string; scenario?: string; seed: number; failure: string; failedNames: ReadonlyArray<string>; remarks?: ReadonlyArray<string & Object_36>; repairPrice?: string & Object_36; healsMs?: number; horizonMs: number; failed: ReadonlyArray<string>; perhapsFailed: ReadonlyArray<string>; unplaced: ReadonlyArray<string>; lost: number; verdict: SimulateVerdict_57; expect: ReadonlyArray<ExpectationResult_59>; operations: ReadonlyArray<OperationResult_60>; rtoMs: null | Object_61; unavailable: ReadonlyArray<Object_62>; client: ClientResult_63; load: ReadonlyArray<LoadResult_66>; repair: null | RepairResult_67; timeAssumes?: string & Object_36; stores: ReadonlyArray<SimulatedStore_72>; absences: ReadonlyArray<Absence_76>; events: ReadonlyArray<SimulatedEvent_77>; steps: ReadonlyArray<SimulatedStep_78>; examples?: ReadonlyArray<ExampleRegion_79>; crowdedExample?: CrowdedRegion_84; drAutoSync?: DrAutoSyncResult_85; tiflash?: TiflashResult_87; companions?: ReadonlyArray<CompanionLoss_89>; recovery?: Object_90; curve: ReadonlyArray<CurvePoint_91>; lowSpaceRatio?: number; assumptions: ReadonlyArray<string & Object_36>; outage?: OutageResult_92; mistake?: OutageMistake_93; withoutProxyMs?: null | number; outcome: AnswerOutcome_51; now?: OutageNowResult_53; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_54>; asOf?: string; expectedOn?: string; series?: ReadonlyArray<SeriesPoint_94>; writes?: WritesResult_95; splits?: number; merges?: number }
interface FailureOptions_55 { fail: string; how?: undefined | "crash" | "full-disk" | "hang" | "partition" | "pause" | "power" | "slow-disk"; healsMs?: undefined | number; scenario?: undefined; seed?: undefined | number; untilMs?: undefined | number; writes?: undefined | boolean; regions?: undefined | boolean; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SimulateResult_56) => void) }
interface GrowthOptions_99 { writes: true; fail?: undefined; scenario?: undefined; seed?: undefined | number; untilMs?: undefined | number; regions?: undefined | boolean; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SimulateResult_56) => void) }
interface ScenarioOptions_100 { scenario: string; fail?: undefined; seed?: undefined | number; untilMs?: undefined | number; writes?: undefined | boolean; regions?: undefined | boolean; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SimulateResult_56) => void) }
interface Object_101 { ok: true; result: SimulateResult_56 }
interface Omit_103 { set?: undefined | ReadonlyArray<string>; data?: undefined | string; "data-kind"?: undefined | string; "export-size"?: undefined | string; growth?: undefined | string; "innodb-size"?: undefined | string; qps?: undefined | string; "qps-growth"?: undefined | string; "size-on-disk"?: undefined | string; survive?: undefined | string }
interface Expected_105 { since: string; dataFactor: number; storageFactor: number; queryFactor: number; sentence: string & Object_36; advice?: string & Object_36 }
interface OutOfService_107 { zones?: ReadonlyArray<string>; count: number; down: number; month: null | number; daysLeft?: number }
interface Object_109 { count: number; use: number }
interface Object_110 { count: number; allUp: number; use: number; leavesNoNode?: true }
interface Basis_108 { resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; month: number; total: number; use: number; isMean?: true; limit: number; fewer: Object_109; title: string & Object_36; sum: string & Object_36; headings: ReadonlyArray<string & Object_36>; rows: ReadonlyArray<Object_110>; note?: string & Object_36 }
interface NodeMachine_111 { cores: number; memoryBytes: number; diskBytes: number }
interface NewNodes_112 { labels: Readonly_8; count: number; machines: number; like: null | string }
interface Shortage_113 { month: number; allUp: boolean; resource?: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; only?: "fills-disk"; lost?: string; refusesWrites?: true; isExpected?: true; daysLeft: number; daysToOrder: number }
interface Object_114 { cores: number }
interface Object_115 { month: number; count: number }
interface Need_106 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; present: number; outOfService?: OutOfService_107; count: Interval_88; raisedFrom?: number; costsQuorum?: true; isEstimated?: true; fewerFillDisk?: true; basis: null | Basis_108; safeCount: number; each: NodeMachine_111; machineType?: string; add: ReadonlyArray<NewNodes_112>; because: null | "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "failures" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; short: null | Shortage_113; larger: null | Object_114; costPerMonth: null | number; byMonth: ReadonlyArray<Object_115>; sentence: string & Object_36 }
interface BillLine_116 { what: "backups" | "monitoring" | "other" | "pd" | "s3" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy" | "traffic"; costPerMonth: Interval_88 }
interface Object_117 { total: number; estimated: number }
interface Addition_118 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; month: number; date: null | string; more: number; count: number; costPerMonth: null | number; sentence: string & Object_36; daysLeft: number; daysToOrder: number }
interface Measurement_119 { key: string; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; before: Interval_88; after: Interval_88; estimated?: string & Object_36; sentence: string & Object_36; commands?: ReadonlyArray<string & Object_36> }
interface Readonly_121 { tidb?: Interval_88; tikv?: Interval_88 }
interface QueryCost_120 { class: "counted" | "heavy" | "simple" | "typical" | "unknown"; ms: Readonly_121; text: string & Object_36; brief: string & Object_36; ifCached?: string & Object_36; doubt?: string & Object_36 }
interface Bottleneck_122 { date: null | string; figure: string; share: number; sentence: string & Object_36; scope: string; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; use: number; limit: number; month: null | number; daysLeft?: number; isEstimated?: true }
interface Use_123 { scope: string; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; use: number; limit: number; month: null | number; daysLeft?: number; isEstimated?: true }
interface BudgetPart_125 { name: "block-cache" | "cache" | "caches" | "connections" | "data" | "memtables" | "metrics" | "old-versions" | "other" | "placeholder" | "queries" | "raft" | "raft-log" | "regions" | "repair" | "reserve" | "system" | "temporary"; of?: string; bytes: Interval_88 }
interface Budget_124 { resource: "disk" | "memory" | "s3"; scope: string; count: number; components: ReadonlyArray<"monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy">; totalBytes: null | number; limitBytes: null | number; neededBytes: Interval_88; leastBytes?: number; advisedBytes?: number; isAdvisedByNeed?: true; requestedBytes?: number; isExpected?: true; status: "failed" | "ok" | "unknown" | "warning"; parts: ReadonlyArray<BudgetPart_125> }
interface Object_128 { name: "block-cache" | "cache" | "caches" | "connections" | "data" | "memtables" | "metrics" | "old-versions" | "other" | "placeholder" | "queries" | "raft" | "raft-log" | "regions" | "repair" | "reserve" | "system" | "temporary"; bytes: number }
interface DiskAccount_127 { address: string; sizeBytes: number; parts: ReadonlyArray<Object_128> }
interface EnlargingSetting_129 { part: "block-cache" | "cache" | "caches" | "connections" | "data" | "memtables" | "metrics" | "old-versions" | "other" | "placeholder" | "queries" | "raft" | "raft-log" | "regions" | "repair" | "reserve" | "system" | "temporary"; key: string; sentence: string & Object_36 }
interface WithoutOtherFiles_130 { isEnoughToday: boolean; isEnough: boolean; count: number; sentence: string & Object_36 }
interface DiskContents_126 { disk?: DiskAccount_127; isTypical: boolean; otherFiles: "large" | "small" | "unseen"; seen?: string & Object_36; settings: ReadonlyArray<EnlargingSetting_129>; withoutOtherFiles?: WithoutOtherFiles_130; unseen?: string & Object_36; next: ReadonlyArray<NextStep_50> }
interface HeadroomLimit_132 { most: Interval_88; today: null | number; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; fill?: number }
interface Headroom_131 { data: null | HeadroomLimit_132; qps: null | HeadroomLimit_132 }
interface Object_135 { repair: "anywhere" | "in-place" | "replace"; fill: number; usedBytes: number; isPlanned: boolean; effect: string & Object_36 }
interface FillLimits_134 { title: string & Object_36; rows: ReadonlyArray<Object_135>; note: string & Object_36 }
interface Object_136 { key: string; value: string | number }
interface Holds_133 { data: null | Interval_88; usedBytes: null | number; fill: null | number; usedBytesInPlace: null | number; usedBytesWithoutRepair: null | number; innodbSize: null | Interval_88; innodbSizeWithoutRepair: null | Interval_88; diskBytes: null | number; limit: null | string & Object_36; fills: null | FillLimits_134; qps: null | Interval_88; assumed: ReadonlyArray<Object_136> }
interface Object_138 { resource: "cpu" | "disk"; node: string }
interface Holding_137 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; of: "data" | "qps"; amount?: string & Object_36; estimate?: string & Object_36; advice?: string & Object_36; tooltip?: string & Object_36; titles: ReadonlyArray<string & Object_36>; assumed: ReadonlyArray<string & Object_36>; unknown?: Object_138; arithmetic: ReadonlyArray<string & Object_36> }
interface DataUnit_139 { kind: "data" | "exportSize" | "innodbSize" | "sizeOnDisk"; factor: number; fixedBytes?: number; family: "binary" | "decimal"; measuredCopies?: number }
interface Object_141 { key: string; value: string | number; role?: string }
interface Purchase_142 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; what: string & Object_36; item: string & Object_36; count: number; places?: string & Object_36; month: number; date: null | string; event?: string; costPerMonth: null | number; costInAll?: number; daysLeft: number; daysToOrder: number; neededBy: null | string; earliest: null | string; orderBy: null | string; until: null | string }
interface Object_144 { cells: ReadonlyArray<string & Object_36>; isEnough: boolean }
interface Reason_143 { title: string & Object_36; sum: string & Object_36; headings: ReadonlyArray<string & Object_36>; rows: ReadonlyArray<Object_144>; notes: ReadonlyArray<string & Object_36> }
interface Remedy_140 { kind: "machines" | "nodes" | "objective" | "setting"; title: string & Object_36; changes: ReadonlyArray<Object_141>; settings?: string & Object_36; costPerMonth: null | number; costOnce?: number; untilMonth: null | number; until: string & Object_36; status: "ok" | "unknown"; drawback: string & Object_36; remains: ReadonlyArray<string & Object_36>; purchases: ReadonlyArray<Purchase_142>; reasons?: ReadonlyArray<Reason_143> }
interface Object_146 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number }
interface Object_147 { keys: ReadonlyArray<string>; sentence: string & Object_36 }
interface Saving_145 { edits: ReadonlyArray<string>; nodes: ReadonlyArray<Object_146>; costPerMonth: null | number; sentence: string & Object_36; measureFirst: null | Object_147 }
interface UnreadValue_148 { key: string; line: number; isAmbiguous: boolean }
interface MemoryUse_149 { role: "alertmanager" | "drainer" | "grafana" | "monitoring" | "other" | "pd" | "pump" | "scheduling" | "ticdc" | "tidb" | "tiflash" | "tikv" | "tiproxy" | "tso"; observedBytes: number; expectedBytes: Interval_88; limitBytes: null | number; standing: "above" | "below" | "unknown" | "within"; setting: null | string; sentence: string & Object_36; details: ReadonlyArray<string & Object_36> }
interface MemorySize_150 { memoryBytes: number; cacheBytes: number; cachedShare: number; diskReads: null | Interval_88; status: "failed" | "ok" | "unknown" | "warning" }
interface MemoryBasis_151 { memory: "recommended" | "requested" | "stated"; hasHotData: boolean; hitRate: null | number; readsSetLimit: boolean }
interface Duration_152 { what: "backup" | "import" | "restore"; ms: Interval_88 }
interface Derivation_154 { name: string; title: string; unit: string; expression: string; source: string; explanation: string; children: ReadonlyArray<Derivation_154>; low: number; mid: number; high: number }
interface Figure_153 { name: string; scope: string; title: string; value: number; unit: string; low: number; high: number; text: string; family?: "binary"; derivation: Derivation_154 }
interface GrowthLimit_155 { limit: "headroom" | "lowSpace" | "regions"; month: number; reached: boolean; date: null | string; low: number; high: null | number; bytes: number; lowBytes: number; highBytes: number; sentence: string & Object_36 }
interface ForecastPoint_156 { month: number; bytes: number; low: number; high: number }
interface Object_158 { month: number; date: null | string; use: Interval_88; ordered?: number }
interface Object_159 { month: number; use: number }
interface LimitCurve_157 { orderMonth: null | number; points: ReadonlyArray<Object_158>; sequel?: ReadonlyArray<Object_159>; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; failure: null | string; limit: number; month: null | number; daysLeft: null | number; date: null | string; title: string & Object_36; sentence: string & Object_36 }
interface OutageRoom_160 { level: null | string; fullMs: number; earliestMs: number; sentence: string & Object_36 }
interface SizeResult_104 { schema: "regionwise/size/1"; cluster: string; path: string; profile: "physical" | "textbook"; today?: string; expected?: Expected_105; laterOrder?: string & Object_36; answer: string & Object_36; needs: ReadonlyArray<Need_106>; lasts: null | number; bill: ReadonlyArray<BillLine_116>; currency?: string; costPerMonth: null | number; oneTimeCost?: number; billToday?: Object_117; priceSource?: string & Object_36; additions: ReadonlyArray<Addition_118>; measureNext: ReadonlyArray<Measurement_119>; queryCost?: QueryCost_120; bottleneck: null | Bottleneck_122; uses: ReadonlyArray<Use_123>; latency: null | string & Object_36; budgets: ReadonlyArray<Budget_124>; budgetsToday: ReadonlyArray<Budget_124>; diskContents?: undefined | DiskContents_126; headroom: Headroom_131; holds: Holds_133; holdings?: ReadonlyArray<Holding_137>; dataUnit: DataUnit_139; workload: string & Object_36; remedies: ReadonlyArray<Remedy_140>; leadingRemedy?: "machines" | "nodes" | "objective" | "setting"; saving: null | Saving_145; noRemedy?: string & Object_36; costsQuorum?: boolean; ifFaster?: string & Object_36; dataGrowth: number; storageGrowth: number; unread?: UnreadValue_148; memoryUse: ReadonlyArray<MemoryUse_149>; memorySizes: ReadonlyArray<MemorySize_150>; memoryBasis?: MemoryBasis_151; durations: ReadonlyArray<Duration_152>; figures: ReadonlyArray<Figure_153>; growth: ReadonlyArray<GrowthLimit_155>; forecast: ReadonlyArray<ForecastPoint_156>; curve: null | LimitCurve_157; isNew?: true; manyRegions?: string & Object_36; notes?: ReadonlyArray<string & Object_36>; measuredNotes?: ReadonlyArray<string & Object_36>; repairPrice?: string & Object_36; unaskedRepair?: string & Object_36; outageRoom?: OutageRoom_160; assumptions: ReadonlyArray<string & Object_36>; outcome: AnswerOutcome_51; now?: OutageNowResult_53; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_54>; asOf?: string; expectedOn?: string }
interface SizeOptions_102 { skipsFigures?: undefined | boolean; skipsFutures?: undefined | boolean; flags?: undefined | Omit_103; horizon?: undefined | number; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SizeResult_104) => void) }
interface Object_161 { ok: true; result: SizeResult_104 }
interface AlertsOptions_162 { selector?: undefined | ReadonlyArray<string>; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string }
interface AlertRule_165 { alert: "RegionwiseDiskLimit" | "RegionwiseDiskLimitSoon" | "RegionwisePlanOutdated" | "RegionwiseTiDBCpuLimit" | "RegionwiseTiKVCpuLimit"; expr: string; for: string; severity: "critical" | "warning"; summary: string & Object_36; description: string & Object_36; limit: number }
interface Object_166 { alert: "RegionwiseDiskLimit" | "RegionwiseDiskLimitSoon" | "RegionwisePlanOutdated" | "RegionwiseTiDBCpuLimit" | "RegionwiseTiKVCpuLimit"; reason: string & Object_36 }
interface AlertsResult_164 { schema: "regionwise/alerts/1"; cluster: string; path: string; rules: ReadonlyArray<AlertRule_165>; labels: Readonly_8; omitted: ReadonlyArray<Object_166>; assumptions: ReadonlyArray<string & Object_36>; outcome: AnswerOutcome_51; now?: OutageNowResult_53; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_54>; asOf?: string; expectedOn?: string }
interface Object_163 { ok: true; result: AlertsResult_164 }
interface WhyOptions_167 { store?: undefined | string; region?: undefined | string; fail?: undefined | string; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string }
interface Object_170 { ok: boolean; sentence: string & Object_36 }
interface RegionCounts_172 { source: "dump" | "made"; count: number; well: number; helped: number; stuck: number }
interface StoreName_174 { id: number; address: string }
interface BlockedBy_173 { reason: string; regions: number; isTemporary: boolean; rule?: string; store?: StoreName_174; sentence: string & Object_36; example: string }
interface Obstacle_175 { code: string; sentence: string & Object_36; store?: StoreName_174; rule?: string; scheduler?: string }
interface OperatorWhy_177 { regionId: number; description: string; priority: string; steps: ReadonlyArray<string & Object_36> }
interface SchedulerWhy_176 { name: string; isIdle: boolean; sentence: string & Object_36; moves: ReadonlyArray<OperatorWhy_177> }
interface OverallWhy_171 { regions: RegionCounts_172; blockedBy: ReadonlyArray<BlockedBy_173>; obstacles: ReadonlyArray<Obstacle_175>; schedulers: ReadonlyArray<SchedulerWhy_176> }
interface NodeNotUp_179 { address: string; role?: string; state?: string; id?: number; regions?: number }
interface NodeStateResult_178 { what: "disconnected" | "down-empty" | "leaving" | "leaving-down" | "leaving-empty" | "monitoring-down" | "no-tidb" | "pd-down" | "server-down" | "store-down" | "tombstone" | "tombstone-record" | "unknown-to-pd"; nodes: ReadonlyArray<NodeNotUp_179>; text: string & Object_36 }
interface CauseResult_181 { id: string; name: string & Object_36; status: "found" | "ruled-out" | "unseen"; harmless: boolean; text: string & Object_36; next: ReadonlyArray<NextStep_50> }
interface SymptomResult_180 { what: "disk-use" | "few-leaders" | "few-regions" | "fuller" | "many-leaders" | "many-regions" | "not-leaving" | "not-repaired"; subject: string; text: string & Object_36; causes: ReadonlyArray<CauseResult_181>; disk?: DiskAccount_127 }
interface ComparedStore_182 { address: string; place: string; leaders: number; regions: number; lacksLeaders?: true; lacksRegions?: true; fill: null | number }
interface StoreShare_184 { copies: number; leaders: number; even: number; isMeasured: boolean; isEmpty: boolean; cause?: string & Object_36 }
interface Object_185 { name: "block-cache" | "cache" | "caches" | "connections" | "data" | "memtables" | "metrics" | "old-versions" | "other" | "placeholder" | "queries" | "raft" | "raft-log" | "regions" | "repair" | "reserve" | "system" | "temporary"; bytes: number }
interface Readonly_187 { [key: string]: null | string | number | boolean }
interface RefusalResult_186 { code: string; filter: string; sentence: string & Object_36; figures: Readonly_187 }
interface RuleOfStore_188 { rule: string; role: string; count: number; matches: boolean; sentence: string & Object_36 }
interface Object_189 { addPeer: null | number; removePeer: null | number }
interface StoreScores_190 { leaderScore: number; regionScore: number; leaders: number; peers: number; usedShare: null | number; refusedBy: ReadonlyArray<string>; id: number; address: string }
interface StoreWhy_183 { isIdAssumed?: true; role: string; state: string; labels: ReadonlyArray<string>; capacityBytes: number; availableBytes: number; leaders: number; peers: number; share?: StoreShare_184; diskParts?: ReadonlyArray<Object_185>; takesPeers: ReadonlyArray<RefusalResult_186>; takesLeaders: ReadonlyArray<RefusalResult_186>; givesPeers: ReadonlyArray<RefusalResult_186>; givesLeaders: ReadonlyArray<RefusalResult_186>; rules: ReadonlyArray<RuleOfStore_188>; limits: Object_189; schedulers: ReadonlyArray<SchedulerWhy_176>; scores: ReadonlyArray<StoreScores_190>; id: number; address: string }
interface PeerWhy_192 { role: string; isLeader: boolean; isDown: boolean; isPending: boolean; storeState: string; id: number; address: string }
interface TargetWhy_194 { refusals: ReadonlyArray<RefusalResult_186>; distinctScore: number; regionScore: number; id: number; address: string }
interface RuleWhy_193 { rule: string; role: string; count: number; peers: ReadonlyArray<string>; wrongRole: ReadonlyArray<string>; isolationScore: number; sentence: string & Object_36; stores: ReadonlyArray<TargetWhy_194> }
interface TriedStep_195 { scope: string; sentence: string & Object_36; steps: ReadonlyArray<TriedStep_195> }
interface RegionWhy_191 { id: null | number; peers: ReadonlyArray<PeerWhy_192>; satisfied: boolean; rules: ReadonlyArray<RuleWhy_193>; orphans: ReadonlyArray<string>; operators: ReadonlyArray<OperatorWhy_177>; waiting: null | "no-store" | "temporary"; tried: ReadonlyArray<TriedStep_195> }
interface WhyResult_169 { schema: "regionwise/why/1"; cluster: string; path: string; question: string & Object_36; failed: ReadonlyArray<string>; verdict: Object_170; next: ReadonlyArray<NextStep_50>; overall?: OverallWhy_171; notUp?: ReadonlyArray<NodeStateResult_178>; symptoms?: ReadonlyArray<SymptomResult_180>; compared?: ReadonlyArray<ComparedStore_182>; diskContents?: DiskContents_126; store?: StoreWhy_183; region?: RegionWhy_191; assumptions: ReadonlyArray<string & Object_36>; outcome: AnswerOutcome_51; now?: OutageNowResult_53; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_54>; asOf?: string; expectedOn?: string }
interface Object_168 { ok: true; result: WhyResult_169 }
interface DesignNodes_199 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; machine: string; each: NodeMachine_111; node?: NodeMachine_111; count: number; needed: number; machines?: number; beside?: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; added: number; byZone: Readonly_6; costPerMonth: number }
interface Omit_201 { cores: number; memoryBytes: number }
interface NodePool_200 { components: ReadonlyArray<"monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy">; labels: Readonly_8; count: number; added?: number; byZone: Readonly_6; node: Omit_201; requests: Omit_201 }
interface Object_202 { fill: number; isEstimated: boolean }
interface Object_203 { count: number; fill: number }
interface DesignRepair_204 { machine: "blocked" | "rebuilds" | "with-room"; maxFill?: number; waitsFor?: string }
interface Pick_206 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number; added: number }
interface Purchase_205 { month: number; untilMonth: number; nodes: ReadonlyArray<Pick_206>; machineCostPerMonth: number; holds: number }
interface Object_207 { share: number; hotShare: null | number }
interface Object_208 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; share: number }
interface Object_209 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; month: number; failure: null | string }
interface Object_210 { zone: string; p99Ms: null | number; spreadP99Ms: null | number }
interface Object_211 { failure: string; downtimeMs: number; usualMs: number }
interface Design_198 { name: "cheapest" | "fewer-stores" | "least-regret" | "safer"; replicas: number; costPerMonth: number; bill: ReadonlyArray<BillLine_116>; costUnit: "USD" | "relative"; s3CostPerMonth?: number; nodes: ReadonlyArray<DesignNodes_199>; pools?: ReadonlyArray<NodePool_200>; disks?: Object_202; firstLoad?: Object_203; repair?: DesignRepair_204; purchases: ReadonlyArray<Purchase_205>; computeCache?: Object_207; survives: string; holds: number; yearly?: Yearly_48; shortages: ReadonlyArray<Object_208>; isForProduction: boolean; risks: ReadonlyArray<string>; runsOut: null | Object_209; durations: ReadonlyArray<Duration_152>; limit: null | Bottleneck_122; leaders?: null | Object_210; simulated: null | Object_211 }
interface Object_212 { name: "cheapest" | "fewer-stores" | "least-regret" | "safer"; outcome: AnswerOutcome_51; doubts: ReadonlyArray<string>; notes: ReadonlyArray<string>; assumptions: ReadonlyArray<string> }
interface Object_214 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number }
interface ObjectiveCost_213 { objective: "p99" | "restore" | "rto" | "survive"; nodes: ReadonlyArray<Object_214>; costPerMonth: number; share: number; text: string }
interface PriceSource_215 { what: string; terms: string; source: string; date: string }
interface Object_216 { what: string; reason: string }
interface Object_218 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; factor: number }
interface Guess_217 { key: string; loads: ReadonlyArray<Object_218>; costPerMonth: number; savesPerMonth?: number; commands?: ReadonlyArray<string>; sentence: string }
interface DesignResult_197 { schema: "regionwise/design/1"; ok: boolean; summary: string; horizon: number; expected?: Expected_105; designs: ReadonlyArray<Design_198>; recommended: null | "cheapest" | "least-regret"; written?: Object_212; workload?: string; isSteady?: true; data?: string; objectiveCosts: ReadonlyArray<ObjectiveCost_213>; priceSources: ReadonlyArray<PriceSource_215>; rejected: ReadonlyArray<Object_216>; instead: ReadonlyArray<string>; doubts: ReadonlyArray<string>; offers?: ReadonlyArray<string>; notes: ReadonlyArray<string>; guesses: ReadonlyArray<Guess_217>; assumptions: ReadonlyArray<string>; outcome: AnswerOutcome_51; now?: OutageNowResult_53; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_54>; asOf?: string; expectedOn?: string }
interface DesignOptions_196 { data?: undefined | string; dataKind?: undefined | "disk" | "export" | "mysql" | "raw"; growth?: undefined | string; qps?: undefined | string; survive?: undefined | string; catalogue?: undefined | string; environment?: undefined | string; platform?: undefined | "kubernetes" | "tiup"; horizon?: undefined | number; from?: undefined | ReadonlyArray<InputFile_0>; language?: undefined | "en" | "zh-cn"; today?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | DesignResult_197) => void) }
interface Object_220 { schema: "regionwise/design/1"; ok: boolean; summary: string; horizon: number; expected?: Expected_105; designs: ReadonlyArray<Design_198>; recommended: null | "cheapest" | "least-regret"; written?: Object_212; workload?: string; isSteady?: true; data?: string; objectiveCosts: ReadonlyArray<ObjectiveCost_213>; priceSources: ReadonlyArray<PriceSource_215>; rejected: ReadonlyArray<Object_216>; instead: ReadonlyArray<string>; doubts: ReadonlyArray<string>; offers?: ReadonlyArray<string>; notes: ReadonlyArray<string>; guesses: ReadonlyArray<Guess_217>; assumptions: ReadonlyArray<string>; outcome: AnswerOutcome_51; now?: OutageNowResult_53; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_54>; asOf?: string; expectedOn?: string; files: ReadonlyArray<ReadonlyArray<InputFile_0>> }
interface Object_219 { ok: true; result: Object_220 }
interface ChangeOptions_221 { set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined) => void) }
interface DiffLine_224 { sign: "+" | "-" | "~"; subject: string; from?: null | string; to?: null | string }
interface Object_225 { n: number; commands: ReadonlyArray<string & Object_36> }
interface Object_226 { n: number; reason: string & Object_36 }
interface StepEffect_228 { unavailable: number; degraded: number; leadersMoved: number; bytesMoved: number; fill: null | number; stopsService: boolean; sentence: string & Object_36 }
interface ChangedLine_229 { path: string; line: number }
interface ChangeStep_227 { n: number; title: string & Object_36; commands: ReadonlyArray<string & Object_36>; before: ReadonlyArray<string & Object_36>; waitFor: string & Object_36; minutes: Interval_88; timeAssumes?: string & Object_36; bottleneck: string & Object_36; effect: StepEffect_228; ifSkipped: string & Object_36; undo: string & Object_36; destroys: ReadonlyArray<string & Object_36>; deletesData: boolean; isFinal: boolean; lines: ReadonlyArray<ChangedLine_229> }
interface RefusedChange_230 { reason: string & Object_36; subject: string & Object_36; instead: string & Object_36; lines: ReadonlyArray<ChangedLine_229> }
interface ChangeResult_223 { schema: "regionwise/change/1"; cluster: string; from: string; to: string; ok: boolean; summary: string & Object_36; diff: ReadonlyArray<DiffLine_224>; minutes: null | Interval_88; setup: ReadonlyArray<string & Object_36>; rollback: ReadonlyArray<Object_225>; noRollback: ReadonlyArray<Object_226>; steps: ReadonlyArray<ChangeStep_227>; refused: ReadonlyArray<RefusedChange_230>; risks: ReadonlyArray<string & Object_36>; assumptions: ReadonlyArray<string & Object_36>; outcome: AnswerOutcome_51; now?: OutageNowResult_53; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_54>; asOf?: string; expectedOn?: string }
interface Object_222 { ok: true; result: ChangeResult_223 }
interface Headline_233 { status: "failed" | "ok" | "unknown" | "warning"; headline: string & Object_36; short?: string & Object_36; decidedBy?: "design" | "disk-speed" | "disks" | "expect" | "files" | "hot-region" | "lasts" | "least-machines" | "level" | "limits" | "load" | "machines" | "memory" | "network" | "nodes" | "now" | "objectives.headroom" | "objectives.p99" | "objectives.restore" | "objectives.rpo" | "objectives.rto" | "objectives.survive" | "operations" | "order" | "patches" | "pd" | "pd-load" | "pd-regions" | "pods" | "production" | "query-load" | "quorums" | "repair" | "requests" | "require" | "risks" | "rollback" | "room" | "scheduling" | "service" | "settings" | "sources" | "states" | "symptoms" | "tidb" | "tidb-cpu" | "tiflash" | "tiflash-load" | "tiproxy" | "workload" | "writes" | "zones"; isUnlikely?: true; hasNoCount?: true }
interface Object_236 { level: string; count: 1 | 2; harm: "destroys-data" | "no-repair" | "repairs-itself" | "stops-service" }
interface OptionDifference_235 { what: "capacity" | "component" | "cost" | "latency" | "survival"; text: string; short?: string; loss?: Object_236 }
interface Object_237 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number; byZone: Readonly_6 }
interface Object_238 { level: string; status: "failed" | "ok" | "unknown" }
interface Object_240 { name: string; status: "failed" | "ok" | "unknown" | "warning" }
interface Object_241 { service?: string; data?: string; isDataUp?: true }
interface Object_239 { level: string; count: 1 | 2; status: "failed" | "ok" | "unknown" | "warning"; effect: string; likely?: "failed" | "ok"; domains?: ReadonlyArray<Object_240>; parts?: Object_241; isPlanned?: true }
interface Object_242 { level: "machine" | "store"; status?: "failed" | "ok" | "unknown" | "warning"; effect: string }
interface SpaceSettings_243 { factor: number; peakFactor: number; keys: ReadonlyArray<string> }
interface Object_244 { ok: boolean; steps: number; minutes: null | Interval_88; timeAssumes?: string; outcome: Headline_233 }
interface ComparedOption_234 { name: string; edits?: ReadonlyArray<string>; notes?: ReadonlyArray<string>; caveats?: ReadonlyArray<string>; isPending?: true; outcome: Headline_233; problem?: string; warnings?: ReadonlyArray<string>; replicas: null | number; machines: null | number; added: number; removed: number; gains: ReadonlyArray<OptionDifference_235>; drawbacks: ReadonlyArray<OptionDifference_235>; nodes: ReadonlyArray<Object_237>; survives: ReadonlyArray<Object_238>; losses: ReadonlyArray<Object_239>; canRepair?: boolean; repairs?: ReadonlyArray<Object_242>; repairPrice?: string; staysSynchronous?: boolean; diskPerByte?: number; spaceSettings?: SpaceSettings_243; downtimeMs: null | Interval_88; writeMs: null | Interval_88; readMs: null | Interval_88; revealsDistances?: true; mostQps: null | number; holds?: Holds_133; byteFamily?: "binary" | "decimal"; yearlyOutageMs?: number; differsOnlyIn?: "objectives" | "workload"; untilMonth: null | number; daysLeft?: undefined | number; isShortByEstimate?: true; until: string; costPerMonth: null | number; currency: string; errors: null | number; change: null | Object_244; noChange?: string }
interface CompareResult_232 { schema: "regionwise/compare/1"; outcome: Headline_233; data?: string; expected?: Expected_105; options: ReadonlyArray<ComparedOption_234> }
interface CompareOptions_231 { names?: undefined | ReadonlyArray<string>; edits?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | CompareResult_232) => void) }
interface Object_245 { ok: true; result: CompareResult_232 }
