/** A plan as it is used: what the user said, each value with its place. Quantities are in canonical units. */

import type { CostPerQuery } from '../../../base/facts/query-costs';
import type { MapNode, Place } from '../../../base/text/tree/node';
import type { DimensionName } from '../../../base/units/dimension';
import type { Quantity } from '../../../base/units/quantity';
import type { Profile } from '../../../engines/formula/catalogue';
import type { WrittenLabel } from '../../cluster/label';
import type { Sourced } from '../../cluster/source';
import type { SurviveObjective } from '../../cluster/survive-objective';

import type { OtherSizeKey } from './other-sizes';

/** A quantity of the plan. Its origin is always `plan`. */
export type Planned<D extends DimensionName> = Sourced<Quantity<D>>;

export interface Plan {
  readonly path: string;
  readonly place: Place;
  /** As it is written, for rules that speak of a key. */
  readonly root: MapNode | undefined;
  readonly version?: Sourced<string>;
  readonly workload: Workload;
  readonly observed: Observed;
  readonly objectives: Objectives;
  readonly backups: Backups;
  /** By component, and `default`. */
  readonly hardware: ReadonlyMap<string, Hardware>;
  /** By address, as the topology writes it. */
  readonly hosts: ReadonlyMap<string, HostPlan>;
  readonly sites: readonly Site[];
  /** Empty where the plan has none, or names a built-in one. */
  readonly catalogue: readonly CatalogueMachine[];
  /** The built-in catalogue that the plan names. */
  readonly catalogueName?: Sourced<string>;
  /** The components that may share a machine in a design. */
  readonly sharing: readonly string[];
  /** The proxy in front of TiDB that is part of the cluster. */
  readonly proxy?: Sourced<string>;
  /** `production` or `test`: which machines a design may take. */
  readonly environment?: Sourced<string>;
  readonly network: Network;
  readonly failures: Failures;
  readonly prices: Prices;
  readonly computeNodes: readonly ScheduledNodes[];
  readonly profile?: Sourced<Profile>;
  readonly formulas: readonly PlannedFormula[];
}

export interface Workload {
  /** Logical: one copy with indexes, before compression. */
  readonly data?: Planned<'bytes'>;
  /** The key that `data` is estimated from, where the plan gives another size. */
  readonly dataFrom?: OtherSizeKey;
  /** What is read often: bytes as in `data`, or a share of it. */
  readonly hotData?: Planned<'bytes'> | Planned<'share'>;
  readonly growth?: Planned<'growth'> | Planned<'byteRate'>;
  /** A second. */
  readonly qps?: Planned<'rate'>;
  readonly qpsGrowth?: Planned<'growth'>;
  /** Of clients, to all TiDB servers together. */
  readonly connections?: Planned<'count'>;
  /** All tables, not only those that `tables` lists. */
  readonly tableCount?: Planned<'count'>;
  /** Changed rows a second that TiCDC reads, or `all` for those of the plan's writes. */
  readonly cdc?: Sourced<Quantity<'rate'> | 'all'>;
  readonly reads?: Planned<'share'>;
  readonly statements?: Statements;
  readonly costPerQuery?: Sourced<CostPerQuery>;
  /** Of the writes. */
  readonly autocommit?: Planned<'share'>;
  readonly replicaRead?: Sourced<string>;
  /** Where the application runs. */
  readonly zone?: Sourced<string>;
  readonly tables: readonly Table[];
  readonly analytics: readonly AnalyticQuery[];
}

/** One kind of query that runs in TiFlash. */
export interface AnalyticQuery {
  readonly place: MapNode;
  readonly rows?: Planned<'count'>;
  readonly costPerQuery?: Sourced<CostPerQuery>;
  /** Of one query, on all cores together. It replaces `rows` and `costPerQuery`. */
  readonly cpuTime?: Planned<'duration'>;
  readonly perHour?: Planned<'count'>;
  readonly atOnce?: Sourced<number>;
  readonly within?: Planned<'duration'>;
}

/** Shares of statements; what is absent is zero. */
export interface Statements {
  readonly pointGet?: Planned<'share'>;
  readonly rangeScan?: Planned<'share'>;
  readonly write?: Planned<'share'>;
}

export interface Table {
  readonly place: Place;
  readonly name?: Sourced<string>;
  readonly rows?: Planned<'count'>;
  readonly row?: Planned<'bytes'>;
  readonly primary?: Sourced<string>;
  readonly clustered?: Sourced<boolean>;
  readonly indexes?: Sourced<number>;
  readonly partitions?: Sourced<number>;
  readonly tiflash?: Sourced<number>;
}

/** The roles whose resident memory a plan can give, as `observed.tikvMemory` and so on. */
export const memoryRoles = ['tikv', 'tidb', 'pd', 'tiflash', 'ticdc', 'tiproxy'] as const;
export type MemoryRole = (typeof memoryRoles)[number];

/** Of the process of each role that uses most. */
type ObservedMemory = { readonly [Role in MemoryRole as `${Role}Memory`]?: Planned<'bytes'> };

export interface Observed extends ObservedMemory {
  readonly regions?: Planned<'count'>;
  /** Of one TiKV store, the mean. */
  readonly storeUsed?: Planned<'bytes'>;
  readonly ingest?: Planned<'byteRate'>;
  /** Queries a second while the CPUs were measured. */
  readonly qps?: Planned<'rate'>;
  /** Of all cores of the TiDB servers. */
  readonly tidbCpu?: Planned<'share'>;
  readonly tikvCpu?: Planned<'share'>;
  /** Of the TiFlash nodes that run queries. */
  readonly tiflashCpu?: Planned<'share'>;
  readonly tiflashDiskBandwidth?: Planned<'share'>;
  readonly tiflashNetwork?: Planned<'share'>;
}

export interface Objectives {
  readonly survive?: SurviveObjective;
  readonly rto?: Planned<'duration'>;
  readonly rpo?: Planned<'duration'>;
  readonly restore?: Planned<'duration'>;
  readonly p99?: Planned<'duration'>;
  readonly headroom?: Planned<'share'>;
  readonly budget?: Planned<'nodePrice'>;
}

/** Empty where the plan keeps none. */
export interface Backups {
  readonly snapshots?: Sourced<number>;
  /** How long the log is kept. */
  readonly log?: Planned<'duration'>;
}

export interface Hardware {
  readonly cpu?: Planned<'cores'>;
  readonly memory?: Planned<'bytes'>;
  readonly disks: readonly Disk[];
  readonly numa?: Sourced<number>;
}

export interface Disk {
  readonly path?: Sourced<string>;
  readonly size?: Planned<'bytes'>;
  /** A second. */
  readonly iops?: Planned<'rate'>;
  readonly bandwidth?: Planned<'byteRate'>;
}

export interface HostPlan extends Hardware {
  /** The address as a key of `hosts`. */
  readonly key: Place;
  readonly labels: readonly WrittenLabel[];
}

/** A zone in which machines may be. */
export interface Site {
  readonly zone: string;
  readonly region?: string;
  readonly at: Place;
}

/** A kind of machine that can be bought. */
export interface CatalogueMachine {
  readonly name: string;
  readonly cpuCores: number;
  readonly memoryBytes: number;
  /** 0 without a data disk. */
  readonly diskBytes: number;
  /** The limits of the data disk, a second. Where absent, the answer says which are needed. */
  readonly diskIops?: number | undefined;
  readonly diskBytesPerSecond?: number | undefined;
  /** USD an hour. */
  readonly price?: number;
  /** The components that it may run; any where absent. */
  readonly for?: readonly string[];
  readonly available?: number;
}

export interface Network {
  readonly host?: Planned<'duration'>;
  readonly zone?: Planned<'duration'>;
  readonly region?: Planned<'duration'>;
  readonly bandwidth?: Planned<'byteRate'>;
}

export interface Failures {
  readonly repair?: Planned<'duration'>;
  /** Expected failures of one domain of a level, a year. */
  readonly levels: ReadonlyMap<string, Planned<'frequency'>>;
}

export interface Prices {
  /** By component, and `node` for any. */
  readonly nodes: ReadonlyMap<string, Planned<'nodePrice'>>;
  readonly s3?: Planned<'storagePrice'>;
  /** Between zones. */
  readonly traffic?: Planned<'trafficPrice'>;
}

/** Returns all prices of a plan. */
export function pricesOf({ prices: { nodes, s3, traffic } }: Plan) {
  return [...nodes.values(), s3, traffic].filter((price) => price !== undefined);
}

/** Returns the code of the currency that the plan's prices, and so all costs, are in. */
export function currencyOf(plan: Plan | undefined): string {
  return (plan && pricesOf(plan).find(({ value }) => value.high > 0)?.value.currency) ?? 'USD';
}

/** Hours of the day: `from` 6 to `to` 24. */
export interface ScheduledNodes {
  readonly from: number;
  readonly to: number;
  readonly replicas: number;
  readonly at: Place;
}

export interface PlannedFormula {
  readonly name: string;
  /** An expression, or three. */
  readonly expression: string | { readonly low: string; readonly mid: string; readonly high: string };
  readonly at: Place;
}

/** The entry of `disks` that states a speed alone: the first with neither a size nor a path. */
export function speedAlone({ disks }: Hardware): Disk | undefined {
  return disks.find(({ size, path }) => size === undefined && path === undefined);
}

/** Objectives of a plan that can be judged. */
export const judgedObjectives = ['survive', 'rto', 'rpo', 'restore', 'p99', 'headroom'] as const;

export type JudgedObjective = (typeof judgedObjectives)[number];
