// The library's types in 0.9.0, written by `npm run release:types`. Do not edit.
export declare const alerts: ((files: ReadonlyArray<InputFile_0>, options?: undefined | AlertsOptions_190) => Object_191 | Object_31);
export declare const change: ((today: ReadonlyArray<InputFile_0>, wanted: ReadonlyArray<InputFile_0>, options?: undefined | ChangeOptions_251) => Object_252 | Object_31);
export declare const check: ((files: ReadonlyArray<InputFile_0>, options?: undefined | CheckOptions_15) => Object_16 | Object_31);
export declare const compare: ((today: ReadonlyArray<InputFile_0>, others?: undefined | ReadonlyArray<ReadonlyArray<InputFile_0>>, options?: undefined | CompareOptions_261) => Object_277 | Object_31);
export declare const design: ((files: ReadonlyArray<InputFile_0>, options?: undefined | DesignOptions_224) => Object_249 | Object_31);
export declare const network: ((files: ReadonlyArray<InputFile_0>, options?: undefined | NetworkOptions_179) => Object_180 | Object_31);
export declare const simulate: ((files: ReadonlyArray<InputFile_0>, options: FailureOptions_60 | GrowthOptions_109 | ScenarioOptions_110) => Object_111 | Object_31);
export declare const size: ((files: ReadonlyArray<InputFile_0>, options?: undefined | SizeOptions_112) => Object_178 | Object_31);
export declare const survive: ((files: ReadonlyArray<InputFile_0>, options?: undefined | SurviveOptions_32) => Object_33 | Object_31);
export declare const why: ((files: ReadonlyArray<InputFile_0>, options?: undefined | WhyOptions_195) => Object_196 | Object_31);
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
export type NetworkOptions = unknown;
export type NetworkResult = unknown;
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
interface Template_12 { en: string; context?: string; compose?: ((language: "en" | "zh-cn") => string); short?: Template_12; isDetail?: true }
interface Arguments_13 { [key: string]: string | number | Message_11 }
interface Message_11 { template: Template_12; args: Arguments_13 }
interface Pasted_10 { gap?: undefined | Message_11; hasUnusedLoad?: boolean; isDerived?: true }
interface Governed_14 { by: string; within: string }
interface InputFile_0 { path: string; text: string; whole?: LongText_1; companion?: true; inFolder?: true; inSubfolder?: true; isAmbiguous?: true; triesQps?: true; state?: true; isKeptHistory?: true; nodes?: ReadonlyArray<ImportedNode_5>; pasted?: Pasted_10; isFiltered?: true; encoding?: string; unreadable?: Message_11; governed?: ReadonlyArray<Governed_14>; copyOf?: string }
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
interface GuessedOverload_44 { low: number; high?: number; load: "other-files" | "tidb" | "tikv"; isProbable?: true }
interface Overload_43 { scope: string; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; at: number; guess?: GuessedOverload_44 }
interface BreachResult_45 { what: string; status: "failed" | "unknown" | "warning"; cause: "busy" | "data-lost" | "fills-disk" | "guessed-load" | "no-majority" | "no-room" | "no-tidb" | "no-tiflash" | "no-tiproxy" | "offline" | "overload" | "repair-off" | "unknown-cores" | "unknown-room" | "unwritable"; reason: string & Object_36 }
interface FailureResult_38 { domains: ReadonlyArray<string>; count: number; unavailable: number; lost: number; degraded: number; range: ShareRange_39; spread?: number; service: Service_40; heals: boolean; healing: Healing_41; overloaded: ReadonlyArray<Overload_43>; breaches: ReadonlyArray<BreachResult_45>; likely?: ReadonlyArray<BreachResult_45> }
interface LevelResult_37 { level: string; count: number; ofPods?: true; failures: ReadonlyArray<FailureResult_38> }
interface CutResult_46 { domains: ReadonlyArray<string>; count: number; unavailable: number; lost: number; service: Service_40 }
interface LoneResult_47 { members: ReadonlyArray<string>; domains: ReadonlyArray<string>; count: number; unavailable: number; lost: number; degraded: number; range: ShareRange_39; spread?: number; service: Service_40; heals: boolean; healing: Healing_41; overloaded: ReadonlyArray<Overload_43>; breaches: ReadonlyArray<BreachResult_45>; likely?: ReadonlyArray<BreachResult_45> }
interface DataClassResult_48 { names: ReadonlyArray<string>; rules: ReadonlyArray<string & Object_36>; replicas: number; verdict: string & Object_36; levels: ReadonlyArray<LevelResult_37>; cuts: ReadonlyArray<CutResult_46>; assumptions: ReadonlyArray<string & Object_36> }
interface YearlyCause_50 { what: string & Object_36; share: number; stops: "pd" | "quorums" | "tidb" | "tiproxy" }
interface Yearly_49 { outageMs: null | number; failoverMs: null | number; causes: ReadonlyArray<YearlyCause_50>; caveats: ReadonlyArray<string & Object_36> }
interface NextStep_51 { title: string & Object_36; commands: ReadonlyArray<string & Object_36>; setup?: ReadonlyArray<string & Object_36>; unless?: string & Object_36; keys?: ReadonlyArray<string>; isFallback?: true; when?: "beforehand" | "now"; edit?: string }
interface Condition_53 { what: "design" | "disk-speed" | "disks" | "expect" | "files" | "hot-region" | "lasts" | "least-machines" | "level" | "limits" | "links" | "load" | "machines" | "memory" | "network" | "nodes" | "now" | "objectives.headroom" | "objectives.p99" | "objectives.restore" | "objectives.rpo" | "objectives.rto" | "objectives.survive" | "operations" | "order" | "patches" | "pd" | "pd-load" | "pd-regions" | "pods" | "production" | "query-load" | "quorums" | "repair" | "replicas" | "requests" | "require" | "risks" | "rollback" | "room" | "scheduling" | "service" | "settings" | "sources" | "states" | "symptoms" | "tidb" | "tidb-cpu" | "tiflash" | "tiflash-load" | "tiproxy" | "waits" | "workload" | "writes" | "zones"; status: "failed" | "ok" | "unknown" | "warning"; rests: ReadonlyArray<string>; reason?: string & Object_36; guess?: "connections" | "other-files" | "tidb" | "tikv" }
interface GuessNote_54 { load: "connections" | "other-files" | "tidb" | "tikv"; sentence: string & Object_36; advice: string & Object_36; key: string }
interface AnswerOutcome_52 { conditions: ReadonlyArray<Condition_53>; assumes?: string & Object_36; status: "failed" | "ok" | "unknown" | "warning"; headline: string & Object_36; short?: string & Object_36; decidedBy?: "design" | "disk-speed" | "disks" | "expect" | "files" | "hot-region" | "lasts" | "least-machines" | "level" | "limits" | "links" | "load" | "machines" | "memory" | "network" | "nodes" | "now" | "objectives.headroom" | "objectives.p99" | "objectives.restore" | "objectives.rpo" | "objectives.rto" | "objectives.survive" | "operations" | "order" | "patches" | "pd" | "pd-load" | "pd-regions" | "pods" | "production" | "query-load" | "quorums" | "repair" | "replicas" | "requests" | "require" | "risks" | "rollback" | "room" | "scheduling" | "service" | "settings" | "sources" | "states" | "symptoms" | "tidb" | "tidb-cpu" | "tiflash" | "tiflash-load" | "tiproxy" | "waits" | "workload" | "writes" | "zones"; isUnlikely?: true; hasNoCount?: true; guess?: GuessNote_54 }
interface OutageNowResult_55 { unavailable: number; basis: "counted" | "expected" | "possible"; isUpperBound?: true; lacksZones?: true; isPdLost: boolean; down: ReadonlyArray<string>; sentence: string & Object_36; next: ReadonlyArray<NextStep_51> }
interface InputFileResult_56 { path: string; use: "left-out" | "not-understood" | "other" | "outranked" | "used"; reason?: string & Object_36 }
interface Interval_58 { low: number; mid: number; high: number }
interface LinkSurvival_57 { between: string; status: "failed" | "ok" | "unknown"; failing: Interval_58; effect: string & Object_36 }
interface WorstLink_59 { title: string; isCuredByForwarding: boolean; between: string; status: "failed" | "ok" | "unknown"; failing: Interval_58; effect: string & Object_36 }
interface SurviveResult_34 { schema: "regionwise/survive/1"; safety?: Safety_35; cluster: string; path: string; replicas: number; stores: number; down?: ReadonlyArray<string>; verdict: string & Object_36; levels: ReadonlyArray<LevelResult_37>; cuts: ReadonlyArray<CutResult_46>; alone?: ReadonlyArray<LoneResult_47>; classes?: ReadonlyArray<DataClassResult_48>; repairPrice?: string & Object_36; unaskedRepair?: string & Object_36; yearly?: Yearly_49; next: ReadonlyArray<NextStep_51>; assumptions: ReadonlyArray<string & Object_36>; outcome: AnswerOutcome_52; now?: OutageNowResult_55; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_56>; asOf?: string; expectedOn?: string; links: ReadonlyArray<LinkSurvival_57>; worstLink?: WorstLink_59 }
interface Object_33 { ok: true; result: SurviveResult_34 }
interface Object_63 { name: "headroom" | "p99" | "restore" | "rpo" | "rto" | "survive"; wanted: string & Object_36; got: string & Object_36; ok: boolean }
interface SimulateVerdict_62 { cause?: string & Object_36; ok: boolean; sentence: string & Object_36; objectives: ReadonlyArray<Object_63>; next: ReadonlyArray<NextStep_51> }
interface ExpectationResult_64 { text: string; title: string & Object_36; got: string & Object_36; ok: boolean; line: number }
interface OperationResult_65 { what: "apply" | "delete" | "drop" | "evictLeader" | "recover" | "restart" | "scaleIn" | "scaleOut" | "set" | "split" | "write"; subject: string; startsMs: null | number; endsMs: null | number; regions: number; bytes: number; leaders: number; bottleneck: null | string & Object_36; blockedBy: null | string & Object_36 }
interface Object_66 { p50: number; p99: number; max: number }
interface Object_67 { tMs: number; share: number }
interface TimeRange_69 { low: number; mid: number; high: number }
interface Object_70 { tMs: number; share: number }
interface Waits_72 { readMs: number; writeMs: number }
interface SiteClients_71 { site: string; failing: Interval_58; waits: null | Waits_72 }
interface Slowdown_73 { before: Waits_72; after: Waits_72; lasts: boolean; sentence: string & Object_36 }
interface Object_68 { recoveredMs: null | TimeRange_69; longestMs: null | number; errors: ReadonlyArray<Object_70>; isWaiting?: true; isPdLeaderAssumed?: true; sites: ReadonlyArray<SiteClients_71>; slowdown?: Slowdown_73 }
interface LoadResult_74 { scope: string; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; before: number; peak: number; atMs: number; guess?: GuessedOverload_44 }
interface Object_76 { reason: string; store?: string; regions: number; tiflash?: true }
interface Object_78 { low: null | number; high: null | number }
interface Object_79 { low: number; high: number }
interface Object_77 { endsMs: Object_78; bytes: Object_79 }
interface RepairResult_75 { startsMs: null | number; endsMs: null | number; bytes: number; regions: number; blockedBy: ReadonlyArray<Object_76>; together: number; pods?: "displaced" | "pending"; range?: Object_77 }
interface Object_81 { before: number; after: number }
interface StoreMoment_82 { state: "Disconnected" | "Down" | "Offline" | "Tombstone" | "Up"; leaders: number; peers: number; usedBytes: number }
interface CatchUp_83 { byLog: number; bySnapshot: number; endsMs: number }
interface SimulatedStore_80 { address: string; name?: string; location?: string; role: "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv"; capacityBytes: number; isCapacityAssumed?: true; otherBytes?: number; sharedDisk?: string; diskBytes?: Object_81; before: StoreMoment_82; after: StoreMoment_82; noQuorum?: number; fullAtMs: null | number; refusesAtMs?: number; catchUp?: CatchUp_83 }
interface Absence_84 { id: string; why: "clock" | "crash" | "cut" | "fullDisk" | "hang" | "leaving" | "notJoined" | "partition" | "pause" | "power" | "removed" | "restart" | "slowDisk"; fromMs: number; toMs: null | number }
interface SimulatedEvent_85 { tMs: number; what: string & Object_36; subject: string & Object_36; name: string & Object_36; line?: number }
interface SimulatedStep_86 { kind: "before" | "blocked" | "disk" | "end" | "failure" | "heal" | "leaders" | "operation" | "repair" | "repaired" | "served"; tMs: number; name: string & Object_36; sentence: string & Object_36; leaders: ReadonlyArray<number>; peers: ReadonlyArray<number> }
interface RegionPlacement_88 { leader: null | string; stores: ReadonlyArray<string> }
interface RegionState_89 { tMs: number; down: ReadonlyArray<string>; service: "electing" | "lost" | "offline" | "online"; leader: null | string; stores: ReadonlyArray<string> }
interface Object_91 { component: "pd" | "tikv"; key: string }
interface RegionLogEntry_90 { tMs: number; by: "failure" | "pd" | "raft"; text: string & Object_36; setting?: Object_91 }
interface ExampleRegion_87 { fate: "lost-all" | "lost-follower" | "lost-leader" | "lost-majority" | "unaffected"; share: number; before: RegionPlacement_88; after: RegionPlacement_88; states: ReadonlyArray<RegionState_89>; log: ReadonlyArray<RegionLogEntry_90> }
interface CrowdedRegion_92 { level: string; replicas: number; fate: "lost-all" | "lost-follower" | "lost-leader" | "lost-majority" | "unaffected"; share: number; before: RegionPlacement_88; after: RegionPlacement_88; states: ReadonlyArray<RegionState_89>; log: ReadonlyArray<RegionLogEntry_90> }
interface DrMoment_94 { tMs: number; state: "async" | "async_wait" | "sync" | "sync_recover"; mayLoseWrites: boolean; unsyncedSinceMs: null | number; loss: string & Object_36 }
interface DrAutoSyncResult_93 { states: ReadonlyArray<DrMoment_94>; primaryLost: null | DrMoment_94 }
interface TiflashResult_95 { backMs: null | Interval_58; backlogBytes: null | Interval_58; fullMs: null | Interval_58; coldBytes: null | Interval_58; warmMs: null | Interval_58; notes: ReadonlyArray<string & Object_36> }
interface CompanionLoss_96 { role: "alertmanager" | "monitoring" | "ticdc"; takeOver: ReadonlyArray<string>; sentence: string & Object_36 }
interface Object_97 { forced: number; emptied: number }
interface CurvePoint_98 { tMs: number; underReplicated: number; usedShare: ReadonlyArray<number> }
interface OutageResult_99 { what: "pd" | "quorums" | "tidb" | "tiproxy"; share: number; fromMs: number; toMs: null | number; sentence: string & Object_36; needsRecovery?: true }
interface OutageMistake_100 { code: string; message: string & Object_36; path: string; line: number; fix: string & Object_36; errorsLeft: number }
interface SiteReach_102 { site: string; servers: ReadonlyArray<string>; isUsed: boolean; lacks: "commits" | "everything" | "leaders" | "majority" | "nothing" | "pd"; status: "failed" | "ok" | "unknown" | "warning"; failing: Interval_58; effect: string & Object_36; cause: string & Object_36; errors: ReadonlyArray<string> }
interface PdLeaderChoice_103 { site: string; standing: "known" | "worst"; choices: ReadonlyArray<string> }
interface CutResult_101 { title: string & Object_36; links: ReadonlyArray<string>; domains: ReadonlyArray<string>; cutOff: ReadonlyArray<string>; fromMs: number; status: "failed" | "ok" | "unknown"; failing: Interval_58; sites: ReadonlyArray<SiteReach_102>; pdLeader?: PdLeaderChoice_103; sentence: string & Object_36 }
interface SeriesPoint_104 { tMs: number; regions: number; usedBytes: number; fullest: number; offered: number; written: number; hottest: number; leads: ReadonlyArray<number>; backlogBytes: number }
interface Object_106 { table: string; store: string }
interface Object_107 { store: string; bytes: number; fillsDisk: boolean }
interface DecidingLimit_108 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; failure: null | string; limit: number; month: null | number; daysLeft: null | number; date: null | string; title: string & Object_36; sentence: string & Object_36 }
interface WritesResult_105 { offeredBytes: number; acceptedBytes: number; limit: null | "cpu" | "disk-bandwidth" | "disk-space" | "hot-region" | "network" | "timestamps" | "unavailable"; component?: "tidb"; lowSpaceMs: null | number; fullMs: null | number; hot: null | Object_106; keptLog?: Object_107; notes?: ReadonlyArray<string & Object_36>; growth?: DecidingLimit_108 }
interface SimulateResult_61 { schema: "regionwise/simulate/1"; cluster: string; path: string; scenario?: string; seed: number; failure: string; failedNames: ReadonlyArray<string>; remarks?: ReadonlyArray<string & Object_36>; repairPrice?: string & Object_36; healsMs?: number; horizonMs: number; failed: ReadonlyArray<string>; perhapsFailed: ReadonlyArray<string>; unplaced: ReadonlyArray<string>; lost: number; verdict: SimulateVerdict_62; expect: ReadonlyArray<ExpectationResult_64>; operations: ReadonlyArray<OperationResult_65>; rtoMs: null | Object_66; unavailable: ReadonlyArray<Object_67>; client: Object_68; load: ReadonlyArray<LoadResult_74>; repair: null | RepairResult_75; timeAssumes?: string & Object_36; stores: ReadonlyArray<SimulatedStore_80>; absences: ReadonlyArray<Absence_84>; events: ReadonlyArray<SimulatedEvent_85>; steps: ReadonlyArray<SimulatedStep_86>; examples?: ReadonlyArray<ExampleRegion_87>; crowdedExample?: CrowdedRegion_92; drAutoSync?: DrAutoSyncResult_93; tiflash?: TiflashResult_95; companions?: ReadonlyArray<CompanionLoss_96>; recovery?: Object_97; curve: ReadonlyArray<CurvePoint_98>; lowSpaceRatio?: number; assumptions: ReadonlyArray<string & Object_36>; outage?: OutageResult_99; mistake?: OutageMistake_100; withoutProxyMs?: null | number; outcome: AnswerOutcome_52; now?: OutageNowResult_55; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_56>; asOf?: string; expectedOn?: string; cut?: CutResult_101; series?: ReadonlyArray<SeriesPoint_104>; writes?: WritesResult_105; splits?: number; merges?: number }
interface FailureOptions_60 { fail: string; how?: undefined | "crash" | "full-disk" | "hang" | "partition" | "pause" | "power" | "slow-disk"; healsMs?: undefined | number; scenario?: undefined; seed?: undefined | number; untilMs?: undefined | number; writes?: undefined | boolean; regions?: undefined | boolean; pdLeader?: undefined | string; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SimulateResult_61) => void) }
interface GrowthOptions_109 { writes: true; fail?: undefined; scenario?: undefined; seed?: undefined | number; untilMs?: undefined | number; regions?: undefined | boolean; pdLeader?: undefined | string; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SimulateResult_61) => void) }
interface ScenarioOptions_110 { scenario: string; fail?: undefined; seed?: undefined | number; untilMs?: undefined | number; writes?: undefined | boolean; regions?: undefined | boolean; pdLeader?: undefined | string; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SimulateResult_61) => void) }
interface Object_111 { ok: true; result: SimulateResult_61 }
interface Omit_113 { set?: undefined | ReadonlyArray<string>; data?: undefined | string; "data-kind"?: undefined | string; "export-size"?: undefined | string; growth?: undefined | string; "innodb-size"?: undefined | string; qps?: undefined | string; "qps-growth"?: undefined | string; "size-on-disk"?: undefined | string; survive?: undefined | string }
interface Expected_115 { since: string; dataFactor: number; storageFactor: number; queryFactor: number; sentence: string & Object_36; advice?: string & Object_36 }
interface OutOfService_117 { zones?: ReadonlyArray<string>; count: number; down: number; month: null | number; daysLeft?: number }
interface Object_119 { count: number; use: number }
interface Object_120 { count: number; allUp: number; use: number; leavesNoNode?: true }
interface Basis_118 { resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; month: number; total: number; use: number; isMean?: true; limit: number; fewer: Object_119; title: string & Object_36; sum: string & Object_36; headings: ReadonlyArray<string & Object_36>; rows: ReadonlyArray<Object_120>; note?: string & Object_36 }
interface NodeMachine_121 { cores: number; memoryBytes: number; diskBytes: number }
interface NewNodes_122 { labels: Readonly_8; count: number; machines: number; like: null | string }
interface Guess_124 { load: "other-files" | "tidb" | "tikv"; isProbable?: true }
interface Shortage_123 { month: number; allUp: boolean; resource?: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; only?: "fills-disk"; lost?: string; refusesWrites?: true; isExpected?: true; guess?: Guess_124; daysLeft: number; daysToOrder: number }
interface Object_125 { cores: number }
interface Object_126 { month: number; count: number }
interface Need_116 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; present: number; outOfService?: OutOfService_117; count: Interval_58; raisedFrom?: number; costsQuorum?: true; isEstimated?: true; fewerFillDisk?: true; basis: null | Basis_118; safeCount: number; each: NodeMachine_121; machineType?: string; add: ReadonlyArray<NewNodes_122>; because: null | "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "failures" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; short: null | Shortage_123; larger: null | Object_125; costPerMonth: null | number; byMonth: ReadonlyArray<Object_126>; sentence: string & Object_36 }
interface BillLine_127 { what: "backups" | "monitoring" | "other" | "pd" | "s3" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy" | "traffic"; costPerMonth: Interval_58 }
interface Object_128 { total: number; estimated: number }
interface Addition_129 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; month: number; date: null | string; more: number; count: number; costPerMonth: null | number; sentence: string & Object_36; daysLeft: number; daysToOrder: number }
interface Measurement_130 { key: string; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; before: Interval_58; after: Interval_58; estimated?: string & Object_36; sentence: string & Object_36; commands?: ReadonlyArray<string & Object_36> }
interface Readonly_132 { tidb?: Interval_58; tikv?: Interval_58 }
interface QueryCost_131 { class: "counted" | "heavy" | "simple" | "typical" | "unknown"; ms: Readonly_132; text: string & Object_36; brief: string & Object_36; ifCached?: string & Object_36; doubt?: string & Object_36 }
interface Bottleneck_133 { date: null | string; figure: string; share: number; sentence: string & Object_36; scope: string; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; use: number; limit: number; month: null | number; daysLeft?: number; isEstimated?: true }
interface Use_134 { scope: string; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; use: number; limit: number; month: null | number; daysLeft?: number; isEstimated?: true }
interface NetworkWaits_135 { readMs: number; writeMs: number; sentence: string & Object_36 }
interface BudgetPart_137 { name: "block-cache" | "cache" | "caches" | "connections" | "data" | "memtables" | "metrics" | "old-versions" | "other" | "placeholder" | "queries" | "raft" | "raft-log" | "regions" | "repair" | "reserve" | "system" | "temporary"; of?: string; bytes: Interval_58 }
interface Budget_136 { resource: "disk" | "memory" | "s3"; scope: string; count: number; components: ReadonlyArray<"monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy">; totalBytes: null | number; limitBytes: null | number; neededBytes: Interval_58; leastBytes?: number; advisedBytes?: number; isAdvisedByNeed?: true; requestedBytes?: number; isExpected?: true; guessedBytes?: number; statedFill?: number; status: "failed" | "ok" | "unknown" | "warning"; parts: ReadonlyArray<BudgetPart_137> }
interface Object_140 { name: "block-cache" | "cache" | "caches" | "connections" | "data" | "memtables" | "metrics" | "old-versions" | "other" | "placeholder" | "queries" | "raft" | "raft-log" | "regions" | "repair" | "reserve" | "system" | "temporary"; bytes: number }
interface DiskAccount_139 { address: string; sizeBytes: number; parts: ReadonlyArray<Object_140> }
interface EnlargingSetting_141 { part: "block-cache" | "cache" | "caches" | "connections" | "data" | "memtables" | "metrics" | "old-versions" | "other" | "placeholder" | "queries" | "raft" | "raft-log" | "regions" | "repair" | "reserve" | "system" | "temporary"; key: string; sentence: string & Object_36 }
interface WithoutOtherFiles_142 { isEnoughToday: boolean; isEnough: boolean; count: number; sentence: string & Object_36 }
interface DiskContents_138 { disk?: DiskAccount_139; isTypical: boolean; otherFiles: "large" | "small" | "unseen"; seen?: string & Object_36; settings: ReadonlyArray<EnlargingSetting_141>; withoutOtherFiles?: WithoutOtherFiles_142; unseen?: string & Object_36; next: ReadonlyArray<NextStep_51> }
interface HeadroomLimit_144 { most: Interval_58; today: null | number; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; fill?: number }
interface Headroom_143 { data: null | HeadroomLimit_144; qps: null | HeadroomLimit_144 }
interface Object_147 { repair: "anywhere" | "in-place" | "replace"; fill: number; usedBytes: number; isPlanned: boolean; effect: string & Object_36 }
interface FillLimits_146 { title: string & Object_36; rows: ReadonlyArray<Object_147>; note: string & Object_36 }
interface Object_148 { key: string; value: string | number }
interface Holds_145 { data: null | Interval_58; usedBytes: null | number; fill: null | number; usedBytesInPlace: null | number; usedBytesWithoutRepair: null | number; innodbSize: null | Interval_58; innodbSizeWithoutRepair: null | Interval_58; diskBytes: null | number; limit: null | string & Object_36; fills: null | FillLimits_146; qps: null | Interval_58; assumed: ReadonlyArray<Object_148> }
interface Object_150 { resource: "cpu" | "disk"; node: string }
interface Holding_149 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; of: "data" | "qps"; amount?: string & Object_36; estimate?: string & Object_36; advice?: string & Object_36; tooltip?: string & Object_36; titles: ReadonlyArray<string & Object_36>; assumed: ReadonlyArray<string & Object_36>; unknown?: Object_150; arithmetic: ReadonlyArray<string & Object_36> }
interface DataUnit_151 { kind: "data" | "exportSize" | "innodbSize" | "sizeOnDisk"; factor: number; fixedBytes?: number; family: "binary" | "decimal"; measuredCopies?: number }
interface Object_153 { key: string; value: string | number; role?: string }
interface Object_154 { costPerMonth: number; costInAll: number }
interface Purchase_155 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; what: string & Object_36; item: string & Object_36; count: number; places?: string & Object_36; month: number; date: null | string; event?: string; costPerMonth: null | number; costInAll?: number; daysLeft: number; daysToOrder: number; neededBy: null | string; earliest: null | string; orderBy: null | string; until: null | string }
interface Object_157 { cells: ReadonlyArray<string & Object_36>; isEnough: boolean }
interface Reason_156 { title: string & Object_36; resource?: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; sum: string & Object_36; headings: ReadonlyArray<string & Object_36>; rows: ReadonlyArray<Object_157>; notes: ReadonlyArray<string & Object_36> }
interface Remedy_152 { kind: "machines" | "nodes" | "objective" | "setting"; title: string & Object_36; changes: ReadonlyArray<Object_153>; settings?: string & Object_36; costPerMonth: null | number; costOnce?: number; temporary?: Object_154; isOutOfProportion?: true; givesUpSafety?: true; untilMonth: null | number; until: string & Object_36; status: "ok" | "unknown"; drawback: string & Object_36; remains: ReadonlyArray<string & Object_36>; purchases: ReadonlyArray<Purchase_155>; reasons?: ReadonlyArray<Reason_156> }
interface Object_159 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number }
interface Object_160 { keys: ReadonlyArray<string>; sentence: string & Object_36 }
interface Saving_158 { edits: ReadonlyArray<string>; nodes: ReadonlyArray<Object_159>; costPerMonth: null | number; sentence: string & Object_36; measureFirst: null | Object_160 }
interface UnreadValue_161 { key: string; line: number; isAmbiguous: boolean }
interface MemoryUse_162 { role: "alertmanager" | "drainer" | "grafana" | "monitoring" | "other" | "pd" | "pump" | "scheduling" | "ticdc" | "tidb" | "tiflash" | "tikv" | "tiproxy" | "tso"; observedBytes: number; expectedBytes: Interval_58; limitBytes: null | number; standing: "above" | "below" | "unknown" | "within"; setting: null | string; sentence: string & Object_36; details: ReadonlyArray<string & Object_36> }
interface MemoryRow_164 { name: string & Object_36; role?: "tidb" | "tiflash" | "tikv"; uses: string & Object_36; mayTakeBytes: number; setBy?: string & Object_36; advised?: string & Object_36; advisedBytes?: number }
interface MachineMemory_163 { scope: string; count: number; status: "failed" | "ok" | "unknown" | "warning"; title: string & Object_36; totalBytes: number; rows: ReadonlyArray<MemoryRow_164>; advice?: string & Object_36 }
interface MemorySize_165 { memoryBytes: number; cacheBytes: number; cachedShare: number; diskReads: null | Interval_58; status: "failed" | "ok" | "unknown" | "warning" }
interface MemoryBasis_166 { memory: "recommended" | "requested" | "stated"; hasHotData: boolean; hitRate: null | number; readsSetLimit: boolean }
interface Duration_167 { what: "backup" | "import" | "restore"; ms: Interval_58 }
interface Derivation_169 { name: string; title: string; unit: string; expression: string; source: string; explanation: string; children: ReadonlyArray<Derivation_169>; low: number; mid: number; high: number }
interface Figure_168 { name: string; scope: string; title: string; value: number; unit: string; low: number; high: number; text: string; family?: "binary"; derivation: Derivation_169 }
interface GrowthLimit_170 { limit: "headroom" | "lowSpace" | "regions"; month: number; reached: boolean; date: null | string; low: number; high: null | number; bytes: number; lowBytes: number; highBytes: number; sentence: string & Object_36 }
interface ForecastPoint_171 { month: number; bytes: number; low: number; high: number }
interface Object_173 { month: number; date: null | string; use: Interval_58; ordered?: number }
interface Object_174 { month: number; use: number }
interface LimitCurve_172 { orderMonth: null | number; points: ReadonlyArray<Object_173>; sequel?: ReadonlyArray<Object_174>; component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; failure: null | string; limit: number; month: null | number; daysLeft: null | number; date: null | string; title: string & Object_36; sentence: string & Object_36 }
interface Object_176 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number }
interface OnOrder_175 { nodes: ReadonlyArray<Object_176>; neededBy: null | string; sentence: string & Object_36 }
interface OutageRoom_177 { level: null | string; fullMs: number; earliestMs: number; sentence: string & Object_36 }
interface SizeResult_114 { schema: "regionwise/size/1"; cluster: string; path: string; profile: "physical" | "textbook"; today?: string; expected?: Expected_115; laterOrder?: string & Object_36; answer: string & Object_36; needs: ReadonlyArray<Need_116>; lasts: null | number; bill: ReadonlyArray<BillLine_127>; currency?: string; costPerMonth: null | number; oneTimeCost?: number; billToday?: Object_128; priceSource?: string & Object_36; cure?: NextStep_51; additions: ReadonlyArray<Addition_129>; measureNext: ReadonlyArray<Measurement_130>; queryCost?: QueryCost_131; bottleneck: null | Bottleneck_133; uses: ReadonlyArray<Use_134>; latency: null | string & Object_36; waits?: NetworkWaits_135; budgets: ReadonlyArray<Budget_136>; budgetsToday: ReadonlyArray<Budget_136>; diskContents?: undefined | DiskContents_138; headroom: Headroom_143; holds: Holds_145; holdings?: ReadonlyArray<Holding_149>; dataUnit: DataUnit_151; workload: string & Object_36; remedies: ReadonlyArray<Remedy_152>; recommended: null | "machines" | "nodes" | "objective" | "setting"; leadingRemedy?: "machines" | "nodes" | "objective" | "setting"; saving: null | Saving_158; noRemedy?: string & Object_36; costsQuorum?: boolean; writeStop: null | string & Object_36; ifFaster?: string & Object_36; dataGrowth: number; storageGrowth: number; unread?: UnreadValue_161; memoryUse: ReadonlyArray<MemoryUse_162>; memoryByProcess: ReadonlyArray<MachineMemory_163>; memorySizes: ReadonlyArray<MemorySize_165>; memoryBasis?: MemoryBasis_166; durations: ReadonlyArray<Duration_167>; figures: ReadonlyArray<Figure_168>; growth: ReadonlyArray<GrowthLimit_170>; forecast: ReadonlyArray<ForecastPoint_171>; curve: null | LimitCurve_172; isNew?: true; manyRegions?: string & Object_36; notes?: ReadonlyArray<string & Object_36>; measuredNotes?: ReadonlyArray<string & Object_36>; fileSystemNote?: string & Object_36; premises?: ReadonlyArray<string & Object_36>; onOrder?: OnOrder_175; repairPrice?: string & Object_36; unaskedRepair?: string & Object_36; outageRoom?: OutageRoom_177; assumptions: ReadonlyArray<string & Object_36>; outcome: AnswerOutcome_52; now?: OutageNowResult_55; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_56>; asOf?: string; expectedOn?: string }
interface SizeOptions_112 { skipsFigures?: undefined | boolean; skipsFutures?: undefined | boolean; flags?: undefined | Omit_113; horizon?: undefined | number; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | SizeResult_114) => void) }
interface Object_178 { ok: true; result: SizeResult_114 }
interface NetworkOptions_179 { down?: undefined | ReadonlyArray<string>; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string }
interface Object_183 { site: string; readMs: number; writeMs: number }
interface ApplicationWaits_182 { sites: ReadonlyArray<string>; sentence: string & Object_36; readMs: number; writeMs: number; afterLoss: null | Object_183 }
interface Object_186 { what: "commit" | "index" | "lock" | "majority" | "prewrite" | "read" | "timestamp"; ms: number }
interface Object_185 { kind: "index" | "point" | "read" | "transaction" | "write"; ms: Interval_58; hops: ReadonlyArray<Object_186> }
interface SiteWaits_184 { site: string; waits: ReadonlyArray<Object_185> }
interface LinkResult_187 { between: string; roundTripMs: number; assumed: boolean; bytesPerSecond: null | Interval_58; bandwidth: null | number; use: null | number }
interface LeadersResult_188 { site: string; readMs: number; writeMs: number; afterLoss: null | Object_183 }
interface LeaderAdvice_189 { site: string; edit: null | string; readMs: number; writeMs: number; sentence: string & Object_36; price: ReadonlyArray<string & Object_36>; byHand?: string & Object_36; commands?: ReadonlyArray<string & Object_36>; setup?: ReadonlyArray<string & Object_36> }
interface NetworkResult_181 { schema: "regionwise/network/1"; cluster: string; path: string; down: ReadonlyArray<string>; siteCount: number; application: null | ApplicationWaits_182; sites: ReadonlyArray<SiteWaits_184>; links: ReadonlyArray<LinkResult_187>; leaders: ReadonlyArray<LeadersResult_188>; advice?: LeaderAdvice_189; notes: ReadonlyArray<string & Object_36>; assumptions: ReadonlyArray<string & Object_36>; outcome: AnswerOutcome_52; now?: OutageNowResult_55; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_56>; asOf?: string; expectedOn?: string }
interface Object_180 { ok: true; result: NetworkResult_181 }
interface AlertsOptions_190 { selector?: undefined | ReadonlyArray<string>; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string }
interface AlertRule_193 { alert: "RegionwiseDiskLimit" | "RegionwiseDiskLimitSoon" | "RegionwisePlanOutdated" | "RegionwiseTiDBCpuLimit" | "RegionwiseTiKVCpuLimit"; expr: string; for: string; severity: "critical" | "warning"; summary: string & Object_36; description: string & Object_36; limit: number }
interface Object_194 { alert: "RegionwiseDiskLimit" | "RegionwiseDiskLimitSoon" | "RegionwisePlanOutdated" | "RegionwiseTiDBCpuLimit" | "RegionwiseTiKVCpuLimit"; reason: string & Object_36 }
interface AlertsResult_192 { schema: "regionwise/alerts/1"; cluster: string; path: string; rules: ReadonlyArray<AlertRule_193>; selector?: string; namespace?: string; labels: Readonly_8; omitted: ReadonlyArray<Object_194>; assumptions: ReadonlyArray<string & Object_36>; outcome: AnswerOutcome_52; now?: OutageNowResult_55; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_56>; asOf?: string; expectedOn?: string }
interface Object_191 { ok: true; result: AlertsResult_192 }
interface WhyOptions_195 { store?: undefined | string; region?: undefined | string; fail?: undefined | string; set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string }
interface Object_198 { ok: boolean; sentence: string & Object_36 }
interface RegionCounts_200 { source: "dump" | "made"; count: number; well: number; helped: number; stuck: number }
interface StoreName_202 { id: number; address: string }
interface BlockedBy_201 { reason: string; regions: number; isTemporary: boolean; rule?: string; store?: StoreName_202; sentence: string & Object_36; example: string }
interface Obstacle_203 { code: string; sentence: string & Object_36; store?: StoreName_202; rule?: string; scheduler?: string }
interface OperatorWhy_205 { regionId: number; description: string; priority: string; steps: ReadonlyArray<string & Object_36> }
interface SchedulerWhy_204 { name: string; isIdle: boolean; sentence: string & Object_36; moves: ReadonlyArray<OperatorWhy_205> }
interface OverallWhy_199 { regions: RegionCounts_200; blockedBy: ReadonlyArray<BlockedBy_201>; obstacles: ReadonlyArray<Obstacle_203>; schedulers: ReadonlyArray<SchedulerWhy_204> }
interface NodeNotUp_207 { address: string; role?: string; state?: string; id?: number; regions?: number }
interface NodeStateResult_206 { what: "disconnected" | "down-empty" | "failover" | "failover-kept" | "leaving" | "leaving-down" | "leaving-empty" | "monitoring-down" | "no-tidb" | "pd-down" | "server-down" | "store-down" | "tombstone" | "tombstone-record" | "unknown-to-pd"; nodes: ReadonlyArray<NodeNotUp_207>; text: string & Object_36 }
interface CauseResult_209 { id: string; name: string & Object_36; status: "found" | "ruled-out" | "unseen"; harmless: boolean; text: string & Object_36; next: ReadonlyArray<NextStep_51> }
interface SymptomResult_208 { what: "disk-use" | "few-leaders" | "few-regions" | "fuller" | "many-leaders" | "many-regions" | "not-leaving" | "not-repaired"; subject: string; text: string & Object_36; causes: ReadonlyArray<CauseResult_209>; disk?: DiskAccount_139 }
interface ComparedStore_210 { address: string; place: string; leaders: number; regions: number; lacksLeaders?: true; lacksRegions?: true; fill: null | number }
interface StoreShare_212 { copies: number; leaders: number; even: number; isMeasured: boolean; isEmpty: boolean; cause?: string & Object_36 }
interface Object_213 { name: "block-cache" | "cache" | "caches" | "connections" | "data" | "memtables" | "metrics" | "old-versions" | "other" | "placeholder" | "queries" | "raft" | "raft-log" | "regions" | "repair" | "reserve" | "system" | "temporary"; bytes: number }
interface Readonly_215 { [key: string]: null | string | number | boolean }
interface RefusalResult_214 { code: string; filter: string; sentence: string & Object_36; figures: Readonly_215 }
interface RuleOfStore_216 { rule: string; role: string; count: number; matches: boolean; sentence: string & Object_36 }
interface Object_217 { addPeer: null | number; removePeer: null | number }
interface StoreScores_218 { leaderScore: number; regionScore: number; leaders: number; peers: number; usedShare: null | number; refusedBy: ReadonlyArray<string>; id: number; address: string }
interface StoreWhy_211 { isIdAssumed?: true; role: string; state: string; labels: ReadonlyArray<string>; capacityBytes: number; availableBytes: number; leaders: number; peers: number; share?: StoreShare_212; diskParts?: ReadonlyArray<Object_213>; takesPeers: ReadonlyArray<RefusalResult_214>; takesLeaders: ReadonlyArray<RefusalResult_214>; givesPeers: ReadonlyArray<RefusalResult_214>; givesLeaders: ReadonlyArray<RefusalResult_214>; rules: ReadonlyArray<RuleOfStore_216>; limits: Object_217; schedulers: ReadonlyArray<SchedulerWhy_204>; scores: ReadonlyArray<StoreScores_218>; id: number; address: string }
interface PeerWhy_220 { role: string; isLeader: boolean; isDown: boolean; isPending: boolean; storeState: string; id: number; address: string }
interface TargetWhy_222 { refusals: ReadonlyArray<RefusalResult_214>; distinctScore: number; regionScore: number; id: number; address: string }
interface RuleWhy_221 { rule: string; role: string; count: number; peers: ReadonlyArray<string>; wrongRole: ReadonlyArray<string>; isolationScore: number; sentence: string & Object_36; stores: ReadonlyArray<TargetWhy_222> }
interface TriedStep_223 { scope: string; sentence: string & Object_36; steps: ReadonlyArray<TriedStep_223> }
interface RegionWhy_219 { id: null | number; peers: ReadonlyArray<PeerWhy_220>; satisfied: boolean; rules: ReadonlyArray<RuleWhy_221>; orphans: ReadonlyArray<string>; operators: ReadonlyArray<OperatorWhy_205>; waiting: null | "no-store" | "temporary"; tried: ReadonlyArray<TriedStep_223> }
interface WhyResult_197 { schema: "regionwise/why/1"; cluster: string; path: string; question: string & Object_36; failed: ReadonlyArray<string>; verdict: Object_198; next: ReadonlyArray<NextStep_51>; overall?: OverallWhy_199; notUp?: ReadonlyArray<NodeStateResult_206>; symptoms?: ReadonlyArray<SymptomResult_208>; compared?: ReadonlyArray<ComparedStore_210>; diskContents?: DiskContents_138; store?: StoreWhy_211; region?: RegionWhy_219; assumptions: ReadonlyArray<string & Object_36>; outcome: AnswerOutcome_52; now?: OutageNowResult_55; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_56>; asOf?: string; expectedOn?: string }
interface Object_196 { ok: true; result: WhyResult_197 }
interface DesignNodes_227 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; machine: string; each: NodeMachine_121; node?: NodeMachine_121; count: number; needed: number; machines?: number; beside?: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; added: number; byZone: Readonly_6; costPerMonth: number }
interface Omit_229 { cores: number; memoryBytes: number }
interface NodePool_228 { components: ReadonlyArray<"monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy">; labels: Readonly_8; count: number; added?: number; byZone: Readonly_6; node: Omit_229; requests: Omit_229 }
interface Object_230 { fill: number; isEstimated: boolean }
interface Object_231 { count: number; fill: number }
interface DesignRepair_232 { machine: "blocked" | "rebuilds" | "with-room"; maxFill?: number; waitsFor?: string }
interface Pick_234 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number; added: number }
interface Purchase_233 { month: number; untilMonth: number; nodes: ReadonlyArray<Pick_234>; machineCostPerMonth: number; holds: number; holdsAtAssumedCost: number }
interface Object_235 { share: number; hotShare: null | number }
interface Object_236 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; share: number }
interface Object_237 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; resource: "connections" | "cpu" | "disk-bandwidth" | "disk-space" | "iops" | "memory" | "network" | "regions" | "restore" | "timestamps"; month: number; failure: null | string }
interface Object_238 { zone: string; p99Ms: null | number; spreadP99Ms: null | number }
interface Object_239 { failure: string; downtimeMs: number; usualMs: number }
interface Object_241 { readMs: number; writeMs: number; site: string }
interface DistantSites_240 { from?: string; afterLoss?: Object_241; assumes?: string }
interface Design_226 { name: "cheapest" | "cpu-margin" | "fewer-stores" | "least-regret" | "safer"; replicas: number; costPerMonth: number; bill: ReadonlyArray<BillLine_127>; costUnit: "USD" | "relative"; s3CostPerMonth?: number; nodes: ReadonlyArray<DesignNodes_227>; pools?: ReadonlyArray<NodePool_228>; disks?: Object_230; firstLoad?: Object_231; repair?: DesignRepair_232; purchases: ReadonlyArray<Purchase_233>; computeCache?: Object_235; survives: string; holds: number; holdsAtAssumedCost: number; yearly?: Yearly_49; shortages: ReadonlyArray<Object_236>; isForProduction: boolean; risks: ReadonlyArray<string>; runsOut: null | Object_237; durations: ReadonlyArray<Duration_167>; limit: null | Bottleneck_133; leaders?: null | Object_238; simulated: null | Object_239; waits: null | Waits_72; distantSites?: DistantSites_240 }
interface Object_242 { name: "cheapest" | "cpu-margin" | "fewer-stores" | "least-regret" | "safer"; outcome: AnswerOutcome_52; doubts: ReadonlyArray<string>; details?: ReadonlyArray<string>; notes: ReadonlyArray<string>; assumptions: ReadonlyArray<string> }
interface Object_244 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number }
interface ObjectiveCost_243 { objective: "p99" | "restore" | "rto" | "survive"; nodes: ReadonlyArray<Object_244>; costPerMonth: number; share: number; text: string }
interface PriceSource_245 { what: string; terms: string; source: string; date: string }
interface Object_246 { what: string; reason: string }
interface Object_248 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; factor: number }
interface Guess_247 { key: string; loads: ReadonlyArray<Object_248>; costPerMonth: number; hasNoMargin?: true; savesPerMonth?: number; commands?: ReadonlyArray<string>; sentence: string }
interface DesignResult_225 { schema: "regionwise/design/1"; ok: boolean; summary: string; horizon: number; expected?: Expected_115; designs: ReadonlyArray<Design_226>; recommended: null | "cheapest" | "least-regret"; written?: Object_242; workload?: string; isSteady?: true; data?: string; objectiveCosts: ReadonlyArray<ObjectiveCost_243>; priceSources: ReadonlyArray<PriceSource_245>; rejected: ReadonlyArray<Object_246>; instead: ReadonlyArray<string>; doubts: ReadonlyArray<string>; details?: ReadonlyArray<string>; offers?: ReadonlyArray<string>; notes: ReadonlyArray<string>; guesses: ReadonlyArray<Guess_247>; assumptions: ReadonlyArray<string>; outcome: AnswerOutcome_52; now?: OutageNowResult_55; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_56>; asOf?: string; expectedOn?: string }
interface DesignOptions_224 { data?: undefined | string; dataKind?: undefined | "disk" | "export" | "mysql" | "raw"; growth?: undefined | string; qps?: undefined | string; survive?: undefined | string; catalogue?: undefined | string; environment?: undefined | string; platform?: undefined | "kubernetes" | "tiup"; horizon?: undefined | number; from?: undefined | ReadonlyArray<InputFile_0>; language?: undefined | "en" | "zh-cn"; today?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | DesignResult_225) => void) }
interface Object_250 { schema: "regionwise/design/1"; ok: boolean; summary: string; horizon: number; expected?: Expected_115; designs: ReadonlyArray<Design_226>; recommended: null | "cheapest" | "least-regret"; written?: Object_242; workload?: string; isSteady?: true; data?: string; objectiveCosts: ReadonlyArray<ObjectiveCost_243>; priceSources: ReadonlyArray<PriceSource_245>; rejected: ReadonlyArray<Object_246>; instead: ReadonlyArray<string>; doubts: ReadonlyArray<string>; details?: ReadonlyArray<string>; offers?: ReadonlyArray<string>; notes: ReadonlyArray<string>; guesses: ReadonlyArray<Guess_247>; assumptions: ReadonlyArray<string>; outcome: AnswerOutcome_52; now?: OutageNowResult_55; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_56>; asOf?: string; expectedOn?: string; files: ReadonlyArray<ReadonlyArray<InputFile_0>> }
interface Object_249 { ok: true; result: Object_250 }
interface ChangeOptions_251 { set?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined) => void) }
interface DiffLine_254 { sign: "+" | "-" | "~"; subject: string; from?: null | string; to?: null | string }
interface Object_255 { n: number; commands: ReadonlyArray<string & Object_36> }
interface Object_256 { n: number; reason: string & Object_36 }
interface StepEffect_258 { unavailable: number; degraded: number; leadersMoved: number; bytesMoved: number; fill: null | number; stopsService: boolean; sentence: string & Object_36 }
interface ChangedLine_259 { path: string; line: number }
interface ChangeStep_257 { n: number; title: string & Object_36; commands: ReadonlyArray<string & Object_36>; before: ReadonlyArray<string & Object_36>; waitFor: string & Object_36; minutes: Interval_58; timeAssumes?: string & Object_36; bottleneck: string & Object_36; effect: StepEffect_258; ifSkipped: string & Object_36; undo: string & Object_36; destroys: ReadonlyArray<string & Object_36>; deletesData: boolean; isFinal: boolean; lines: ReadonlyArray<ChangedLine_259> }
interface RefusedChange_260 { reason: string & Object_36; subject: string & Object_36; instead: string & Object_36; lines: ReadonlyArray<ChangedLine_259> }
interface ChangeResult_253 { schema: "regionwise/change/1"; cluster: string; from: string; to: string; ok: boolean; summary: string & Object_36; diff: ReadonlyArray<DiffLine_254>; minutes: null | Interval_58; setup: ReadonlyArray<string & Object_36>; rollback: ReadonlyArray<Object_255>; noRollback: ReadonlyArray<Object_256>; steps: ReadonlyArray<ChangeStep_257>; refused: ReadonlyArray<RefusedChange_260>; risks: ReadonlyArray<string & Object_36>; assumptions: ReadonlyArray<string & Object_36>; outcome: AnswerOutcome_52; now?: OutageNowResult_55; warnings?: ReadonlyArray<string>; errors?: number; inputFiles?: ReadonlyArray<InputFileResult_56>; asOf?: string; expectedOn?: string }
interface Object_252 { ok: true; result: ChangeResult_253 }
interface Headline_263 { status: "failed" | "ok" | "unknown" | "warning"; headline: string & Object_36; short?: string & Object_36; decidedBy?: "design" | "disk-speed" | "disks" | "expect" | "files" | "hot-region" | "lasts" | "least-machines" | "level" | "limits" | "links" | "load" | "machines" | "memory" | "network" | "nodes" | "now" | "objectives.headroom" | "objectives.p99" | "objectives.restore" | "objectives.rpo" | "objectives.rto" | "objectives.survive" | "operations" | "order" | "patches" | "pd" | "pd-load" | "pd-regions" | "pods" | "production" | "query-load" | "quorums" | "repair" | "replicas" | "requests" | "require" | "risks" | "rollback" | "room" | "scheduling" | "service" | "settings" | "sources" | "states" | "symptoms" | "tidb" | "tidb-cpu" | "tiflash" | "tiflash-load" | "tiproxy" | "waits" | "workload" | "writes" | "zones"; isUnlikely?: true; hasNoCount?: true; guess?: GuessNote_54 }
interface Object_265 { text: string; short: string }
interface Object_267 { level: string; count: 1 | 2; harm: "destroys-data" | "no-repair" | "repairs-itself" | "stops-service" }
interface OptionDifference_266 { what: "capacity" | "component" | "cost" | "latency" | "survival"; text: string; short?: string; loss?: Object_267 }
interface Object_268 { component: "monitoring" | "pd" | "ticdc" | "tidb" | "tiflash" | "tiflash-compute" | "tiflash-write" | "tikv" | "tiproxy"; count: number; byZone: Readonly_6 }
interface Object_269 { level: string; status: "failed" | "ok" | "unknown" }
interface Object_271 { name: string; status: "failed" | "ok" | "unknown" | "warning" }
interface Object_272 { service?: string; data?: string; isDataUp?: true }
interface Object_270 { level: string; count: 1 | 2; status: "failed" | "ok" | "unknown" | "warning"; effect: string; likely?: "failed" | "ok"; domains?: ReadonlyArray<Object_271>; parts?: Object_272; isPlanned?: true }
interface Object_273 { level: "machine" | "store"; status?: "failed" | "ok" | "unknown" | "warning"; effect: string }
interface SpaceSettings_274 { factor: number; peakFactor: number; keys: ReadonlyArray<string> }
interface Object_275 { today: number; months: number }
interface Object_276 { ok: boolean; steps: number; minutes: null | Interval_58; timeAssumes?: string; outcome: Headline_263 }
interface ComparedOption_264 { name: string; edits?: ReadonlyArray<string>; notes?: ReadonlyArray<string>; details?: ReadonlyArray<string>; caveats?: ReadonlyArray<string>; unmodelled?: ReadonlyArray<string>; isPending?: true; outcome: Headline_263; shortage?: Object_265; problem?: string; warnings?: ReadonlyArray<string>; replicas: null | number; machines: null | number; added: number; removed: number; gains: ReadonlyArray<OptionDifference_266>; drawbacks: ReadonlyArray<OptionDifference_266>; nodes: ReadonlyArray<Object_268>; survives: ReadonlyArray<Object_269>; losses: ReadonlyArray<Object_270>; canRepair?: boolean; repairs?: ReadonlyArray<Object_273>; repairPrice?: string; staysSynchronous?: boolean; diskPerByte?: number; spaceSettings?: SpaceSettings_274; downtimeMs: null | Interval_58; writeMs: null | Interval_58; readMs: null | Interval_58; revealsDistances?: true; mostQps: null | number; holds?: Holds_145; byteFamily?: "binary" | "decimal"; yearlyOutageMs?: number; differsOnlyIn?: "objectives" | "workload"; untilMonth: null | number; daysLeft?: undefined | number; isShortByEstimate?: true; until: string; costPerMonth: null | number; bill?: Object_275; currency: string; errors: null | number; change: null | Object_276; noChange?: string; waits: null | Waits_72; distantSites?: DistantSites_240 }
interface CompareResult_262 { schema: "regionwise/compare/1"; outcome: Headline_263; data?: string; expected?: Expected_115; options: ReadonlyArray<ComparedOption_264> }
interface CompareOptions_261 { names?: undefined | ReadonlyArray<string>; edits?: undefined | ReadonlyArray<string>; cluster?: undefined | string; clusterName?: undefined | string; language?: undefined | "en" | "zh-cn"; clusterVersion?: undefined | string; today?: undefined | string; onStep?: undefined | ((share?: undefined | number, preview?: undefined | CompareResult_262) => void) }
interface Object_277 { ok: true; result: CompareResult_262 }
