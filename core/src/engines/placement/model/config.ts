/**
 * Defines the settings of PD that affect placement, with the defaults of a new cluster. Source: tikv/pd
 * pkg/schedule/config/config.go and store_config.go.
 */
import type { StoreLabel } from './store';

/** Whether PD balances the leaders by their number or by the size of their Regions. */
export type LeaderPolicy = 'count' | 'size';

/**
 * The formula of the region score, by which PD compares how full stores are. An old cluster whose configuration lacks
 * this setting uses `v1`.
 */
export type RegionScoreVersion = 'v1' | 'v2';

/** PD's `schedule` section. Each field mirrors the setting of the same name, with its unit appended. */
export interface ScheduleConfig {
  readonly maxSnapshotCount: number;
  /** A store with more pending peers than this receives no new peer. 0 disables the check. */
  readonly maxPendingPeerCount: number;
  readonly maxMergeRegionSizeMib: number;
  /** 0 means 10,000 keys for each MiB of `maxMergeRegionSizeMib`. */
  readonly maxMergeRegionKeys: number;
  readonly splitMergeIntervalMs: number;
  readonly switchWitnessIntervalMs: number;
  readonly maxStoreDownMs: number;
  readonly maxStorePreparingMs: number;
  readonly leaderScheduleLimit: number;
  readonly leaderSchedulePolicy: LeaderPolicy;
  readonly regionScheduleLimit: number;
  readonly witnessScheduleLimit: number;
  readonly replicaScheduleLimit: number;
  readonly mergeScheduleLimit: number;
  readonly hotRegionScheduleLimit: number;
  readonly hotRegionCacheHitsThreshold: number;
  readonly maxMovableHotPeerSizeMib: number;
  readonly schedulerMaxWaitingOperator: number;
  readonly patrolRegionIntervalMs: number;
  /**
   * How large a difference between two stores PD tolerates without balancing, in multiples of a Region's size. 0
   * means that PD computes the ratio itself.
   */
  readonly tolerantSizeRatio: number;
  readonly lowSpaceRatio: number;
  readonly highSpaceRatio: number;
  readonly regionScoreFormulaVersion: RegionScoreVersion;
  readonly storeLimitVersion: 'v1' | 'v2';
  readonly enableRemoveDownReplica: boolean;
  readonly enableReplaceOfflineReplica: boolean;
  readonly enableMakeUpReplica: boolean;
  readonly enableRemoveExtraReplica: boolean;
  readonly enableLocationReplacement: boolean;
  readonly enableJointConsensus: boolean;
  readonly enableCrossTableMerge: boolean;
  readonly enableOneWayMerge: boolean;
  readonly enableWitness: boolean;
  /** True if all checkers and schedulers are stopped. */
  readonly haltScheduling: boolean;
}

export interface ReplicationConfig {
  readonly maxReplicas: number;
  /** The label keys, from coarse to fine. */
  readonly locationLabels: readonly string[];
  readonly isolationLevel: string;
  readonly strictlyMatchLabel: boolean;
  readonly enablePlacementRules: boolean;
}

/** The Region size limits that PD reads from TiKV's configuration. */
export interface RegionLimits {
  readonly maxSizeMib: number;
  readonly splitSizeMib: number;
  readonly maxKeys: number;
  readonly splitKeys: number;
}

export interface Config {
  readonly schedule: ScheduleConfig;
  readonly replication: ReplicationConfig;
  /** Maps a property name, such as `reject-leader`, to the store labels that give a store that property. */
  readonly labelProperty: Readonly<Record<string, readonly StoreLabel[]>>;
  readonly regionLimits: RegionLimits;
  /** PD's `key-type`: `table`, `raw` or `txn`. It decides whether a merge must respect the boundaries of tables. */
  readonly keyType: string;
}

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;

export const defaultConfig: Config = {
  schedule: {
    maxSnapshotCount: 64,
    maxPendingPeerCount: 64,
    maxMergeRegionSizeMib: 54,
    maxMergeRegionKeys: 0,
    splitMergeIntervalMs: hourMs,
    switchWitnessIntervalMs: hourMs,
    maxStoreDownMs: 30 * minuteMs,
    maxStorePreparingMs: 48 * hourMs,
    leaderScheduleLimit: 4,
    leaderSchedulePolicy: 'count',
    regionScheduleLimit: 2048,
    witnessScheduleLimit: 4,
    replicaScheduleLimit: 64,
    mergeScheduleLimit: 8,
    hotRegionScheduleLimit: 4,
    hotRegionCacheHitsThreshold: 3,
    maxMovableHotPeerSizeMib: 512,
    schedulerMaxWaitingOperator: 5,
    patrolRegionIntervalMs: 10,
    tolerantSizeRatio: 0,
    lowSpaceRatio: 0.8,
    highSpaceRatio: 0.7,
    regionScoreFormulaVersion: 'v2',
    storeLimitVersion: 'v1',
    enableRemoveDownReplica: true,
    enableReplaceOfflineReplica: true,
    enableMakeUpReplica: true,
    enableRemoveExtraReplica: true,
    enableLocationReplacement: true,
    enableJointConsensus: true,
    enableCrossTableMerge: true,
    enableOneWayMerge: false,
    enableWitness: false,
    haltScheduling: false,
  },
  replication: {
    maxReplicas: 3,
    locationLabels: [],
    isolationLevel: '',
    strictlyMatchLabel: false,
    enablePlacementRules: true,
  },
  labelProperty: {},
  regionLimits: { maxSizeMib: 144, splitSizeMib: 96, maxKeys: 1_440_000, splitKeys: 960_000 },
  keyType: 'table',
};
