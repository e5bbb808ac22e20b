/**
 * Defines the JSON of the `size` command. `Words` is text in the user's language. An `Interval` is a low, middle and
 * high estimate. Months count from today, which is 0.
 */

import type { Words } from '../../base/messages/rendered';
import type { Interval } from '../../base/units/quantity';
import type { ByteFamily } from '../../base/units/unit';
import type { Profile } from '../../engines/formula/catalogue';
import type { Derivation } from '../../engines/formula/derivation';
import type { SizeKind } from '../../input/formats/plan/other-sizes';
import type { UnreadValue } from '../../input/formats/plan/plan';
import type { Budget, MemoryUse } from './budget';
import type { Addition, Need } from './need';
import type { NextStep } from './next-step';
import type { Saving } from './proposal/saving';
import type { Remedy, RemedyKind } from './remedy';
import type { Component, DecidingLimit, Resource } from './resource';
import type { Warned } from './results';
import type { Expected, OnOrder } from './size/deadline';
import type { DiskContents } from './size/disk-contents';
import type { DiskLimit, FillLimits } from './size/fill-limits';
import type { ForecastPoint, GrowthLimit } from './size/growth';
import type { MemoryBenefit } from './size/memory-benefits';
import type { MachineMemory } from './size/memory-rows';
import type { MemoryBasis, MemorySize } from './size/memory-sizes';
import type { NetworkWaits } from './size/network-waits';
import type { OutageRoom } from './size/outage-room';
import type { QueryCost } from './size/query-cost';
import type { Remarked } from './statements/remark';

export interface SizeResult extends Warned, Remarked {
  readonly schema: 'regionwise/size/1';
  readonly cluster: string;
  readonly path: string;
  /**
   * The set of formulas: `textbook` follows TiDB's guide to capacity planning, and `physical` models the storage
   * engines.
   */
  readonly profile: Profile;
  /** The day that is month 0. Absent if it is unknown. */
  readonly today?: string;
  /** Absent unless today's amounts are estimated from the figures of an earlier day. */
  readonly expected?: Expected;
  /** Names an order that is due within the horizon, for a deadline beyond it. */
  readonly laterOrder?: Words;
  /** What to order, in a sentence. */
  readonly answer: Words;
  /** The nodes that are needed, by component. */
  readonly needs: readonly Need[];
  /** The share of sampled futures in which the present nodes last until the horizon. Null if load or disks are unknown. */
  readonly lasts: number | null;
  /** The cost of the nodes in the files, in the last month of the horizon. Empty if a machine has no price. */
  readonly bill: readonly BillLine[];
  /** The code of the currency of all costs. Absent for USD. */
  readonly currency?: string;
  /** The sum of the middle values of `bill`. Null if `bill` is empty. */
  readonly costPerMonth: number | null;
  /** The total of the machines' one-time prices, which are no part of `bill`. Absent if there are none. */
  readonly oneTimeCost?: number;
  /** The monthly bill at today's load, and its estimated part: traffic, S3 and backups. Absent without prices. */
  readonly billToday?: { readonly total: number; readonly estimated: number };
  /** Says where the prices come from, or which of them the price list lacks. Absent without prices. */
  readonly priceSource?: Words;
  /** The list that `prices.list` names, the date of its machines' prices, and whether it has all that the bill needs. */
  readonly priceList?: { readonly name: string; readonly date: string; readonly isComplete: boolean };
  /** The fix of `check` that ends a missed `objectives.survive`. Absent if no fix was found to do that. */
  readonly cure?: NextStep;
  /** The machines to add, the earliest first. */
  readonly additions: readonly Addition[];
  /** The measurements that would narrow the ranges of the counts, best first. */
  readonly measureNext: readonly Measurement[];
  /** The CPU time that is assumed for one query. Absent if no figure rests on an estimate of it. */
  readonly queryCost?: QueryCost;
  /** The resource that reaches its limit first. Null if no resource has a known utilisation. */
  readonly bottleneck: Bottleneck | null;
  /** The utilisation of each resource that could be the bottleneck. The first to reach its limit comes first. */
  readonly uses: readonly Use[];
  /** A sentence on whether the present nodes meet `objectives.p99`. Null without that objective. */
  readonly latency: Words | null;
  /** What the application's requests wait on the network. Absent unless a link takes 5 ms or more. */
  readonly waits?: NetworkWaits;
  /** What fills the memory and the disks of the present nodes at the horizon. */
  readonly budgets: readonly Budget[];
  /** What fills the memory and the disks of the present nodes today. */
  readonly budgetsToday: readonly Budget[];
  /** What fills TiKV's disks. Only present if they are too small within the horizon. */
  readonly diskContents?: DiskContents | undefined;
  readonly headroom: Headroom;
  /** Null without TiKV, or if its disks stay unknown. */
  readonly diskLimit: DiskLimit | null;
  readonly holds: Holds;
  /** What each component holds or serves, in words. Only present if the files state no workload. */
  readonly holdings?: readonly CapacityStatement[];
  readonly dataUnit: DataUnit;
  /** Sentences on the data, the queries and their growth, for a reader who does not know the plan. */
  readonly workload: Words;
  /** The ways to end a shortage, the cheapest first. Empty without a shortage, or if nothing was found to end it. */
  readonly remedies: readonly Remedy[];
  /** The kind of the remedy that every screen leads with. Null if there is none that keeps the cluster as safe. */
  readonly recommended: RemedyKind | null;
  /** How far the cluster can shrink and stay as safe. Null unless that frees a quarter of TiKV's or TiDB's machines. */
  readonly saving: Saving | null;
  /** Why a shortage has no remedy, or why more nodes would cost a quorum. */
  readonly noRemedy?: Words;
  /** True if the placement rules must change before the nodes are added. `noRemedy` has the reason. */
  readonly costsQuorum?: boolean;
  /** When TiKV refuses writes if nothing is bought. Null unless its disks are short and such a day lies ahead. */
  readonly writeStop: Words | null;
  /** When the first shortage comes if the data grows half as fast again. Absent if that is no earlier. */
  readonly ifFaster?: Words;
  /** The factor by which the data grows until the horizon, by the middle figures. */
  readonly dataGrowth: number;
  /** The same for the space on TiKV's disks, of which a part does not grow. */
  readonly storageGrowth: number;
  /** A value of the plan that the counts depend on, and that could not be read. The counts then mean nothing. */
  readonly unread?: Omit<UnreadValue, 'why'>;
  /** One entry for each role whose measured memory use is in the plan. */
  readonly memoryUse: readonly MemoryUse[];
  /** What the memory of TiKV and TiDB buys, where it is enough and was not measured. */
  readonly memoryBenefits: readonly MemoryBenefit[];
  /** What each process may take, on the machines and Pods that are shared or short of memory. The worst comes first. */
  readonly memoryByProcess: readonly MachineMemory[];
  /** What half, once, twice and four times TiKV's memory buy. Empty if the amount of data is unknown. */
  readonly memorySizes: readonly MemorySize[];
  /** Absent if `memorySizes` is empty. */
  readonly memoryBasis?: MemoryBasis;
  /** The durations of backup, restore and import on the present nodes. Empty if the amount of data is unknown. */
  readonly durations: readonly Duration[];
  /** The computed values, each with its derivation. */
  readonly figures: readonly Figure[];
  /** When the growing data reaches each of its limits. */
  readonly growth: readonly GrowthLimit[];
  /** The amount of data in the coming months, for a curve. Empty if the plan gives no growth. */
  readonly forecast: readonly ForecastPoint[];
  /** The limit that decides when nodes must be added, with its use over time. Null if load or hardware is unknown. */
  readonly curve: LimitCurve | null;
  /** True if the cluster does not exist yet, so that all its machines must be bought. */
  readonly isNew?: true;
  /** The warning of `check` on too many Regions, or else the peak of Regions while many tables are new. */
  readonly manyRegions?: Words;
  /** Says that the file system may keep a part of each disk, if that is unmeasured and the disks are near their limit. */
  readonly fileSystemNote?: Words;
  /** Names the loss that the counts allow for. Without `objectives.survive`, it adds what the loss of a zone takes. */
  readonly plannedLoss?: Words;
  /** The nodes that the answer counts, although they do not run yet. */
  readonly onOrder?: OnOrder;
  /** The price of a repair that needs other zones. Absent if the replicas stay as far apart as before. */
  readonly repairPrice?: Words;
  /** Says that a zone which stays down fills the other disks, if the plan keeps no room to rebuild one. */
  readonly unaskedRepair?: Words;
  /** Absent unless the writes are known, and the Raft log can fill a disk before PD has rebuilt the absent replicas. */
  readonly outageRoom?: OutageRoom;
  readonly assumptions: readonly Words[];
}

/** The part of a `SizeResult` that the report's charts need. `figures` may be limited to storage and hot data. */
export interface QuickSizeResult
  extends Warned,
    Partial<Pick<SizeResult, 'saving' | 'diskLimit' | 'holds' | 'remedies' | 'recommended'>>,
    Pick<
      SizeResult,
      | 'profile'
      | 'today'
      | 'expected'
      | 'uses'
      | 'budgets'
      | 'budgetsToday'
      | 'figures'
      | 'curve'
      | 'dataUnit'
      | 'dataGrowth'
      | 'storageGrowth'
      | 'unread'
      | 'holdings'
      | 'memoryUse'
      | 'memoryBenefits'
    > {
  /** The nodes that are needed, by component. `byMonth` includes at least the month of the horizon. */
  readonly needs: readonly (Pick<
    Need,
    | 'component'
    | 'each'
    | 'present'
    | 'byMonth'
    | 'because'
    | 'short'
    | 'outOfService'
    | 'costsQuorum'
    | 'limitingType'
    | 'isEstimated'
    | 'fewerFillDisk'
  > & {
    readonly count: Pick<Interval, 'mid'> & Partial<Interval>;
  })[];
}

/**
 * The most data and QPS that today's serving nodes can carry during the failure that the plan requires them to survive.
 */
export interface Headroom {
  /** The limit on `workload.data` in bytes, at today's QPS. Null if the disks are unknown. */
  readonly data: HeadroomLimit | null;
  /** The limit on `workload.qps`, at today's data. Null if neither the cores nor their use are known. */
  readonly qps: HeadroomLimit | null;
}

/** The way in which the user stated the amount of data. Texts use it, while the numbers of a result are logical bytes. */
export interface DataUnit {
  readonly kind: SizeKind;
  /** The bytes of this kind for each byte of `workload.data`. */
  readonly factor: number;
  /** The part of a measured size on disk that does not follow the data, such as TiKV's placeholder files. */
  readonly fixedBytes?: number;
  readonly family: ByteFamily;
  /** The copies that the measured disk use includes. Only present if the rules ask for more than exist. */
  readonly measuredCopies?: number;
}

/** An upper limit on data or QPS, and the resource that sets it. */
export interface HeadroomLimit {
  /** The maximum that the nodes can carry. It may be less than today's value. */
  readonly most: Interval;
  /** Today's value. Null if the plan does not give it. */
  readonly today: number | null;
  readonly component: Component;
  readonly resource: Resource;
  /** For the data: the used fraction of the fullest TiKV disk at the limit, with all nodes up. */
  readonly fill?: number;
}

/** The duration of a backup or a restore of the data at the horizon, or of the first import of today's data. */
export interface Duration {
  /** `replay` is the time that a day of the log backup adds to a restore. It is only present with `backups.log`. */
  readonly what: 'backup' | 'restore' | 'import' | 'replay';
  readonly ms: Interval;
}

/** One item of the monthly bill, in the `size` and `design` commands. */
export interface BillLine {
  /**
   * A component, or one of these:
   * - `traffic`: the traffic between zones.
   * - `s3`: TiFlash's data in S3.
   * - `backups`: the backups.
   * - `other`: the machines that run no sized component, such as a machine for Grafana.
   */
  readonly what: Component | 'other' | 'traffic' | 's3' | 'backups';
  /** The cost in the `currency` of the result, or in the `costUnit` of a design. */
  readonly costPerMonth: Interval;
}

export interface Figure {
  /**
   * A name such as `storage.perStore`. If the figure comes from the profile that is not in use, its name ends in
   * `@textbook` or `@physical`.
   */
  readonly name: string;
  /** `cluster`, a component, a domain such as `zone=z1` or `machine=10.0.1.5`, or a node such as `10.0.1.5:20160`. */
  readonly scope: string;
  readonly title: string;
  /** The value in `unit`, which is `B`, `count`, `cores`, `share` (0..1), `/s` or `USD/month`. */
  readonly value: number;
  readonly unit: string;
  readonly low: number;
  readonly high: number;
  /** The value for people, such as `2.7 TB` or `11,940 (11,000–13,000)`. */
  readonly text: string;
  /** The family of byte units: `binary` if `text` and the derivation are in GiB. Absent for GB. */
  readonly family?: 'binary';
  readonly derivation: Derivation;
}

export type { Addition, Basis, Need, NewNodes, NodeMachine, OutOfService } from './need';
export type { Component };

export interface Measurement {
  /** The key in the plan, such as `observed.tikvCpu`. */
  readonly key: string;
  readonly component: Component;
  /** The range of the component's node count now, and after a measurement that confirms the middle value. */
  readonly before: Interval;
  readonly after: Interval;
  /** What is estimated, as the clause with which `sentence` begins. */
  readonly estimated?: Words;
  readonly sentence: Words;
  /** The shell commands that measure it from a sample of rows, if the data is in MySQL. */
  readonly commands?: readonly Words[];
}

/** The use of a resource with all nodes up. */
export interface Use {
  /** The name of a component, or of its most heavily used node or failure domain. */
  readonly scope: string;
  readonly component: Component;
  readonly resource: Resource;
  /** The fraction that is used today. */
  readonly use: number;
  /** The fraction that may be used. */
  readonly limit: number;
  /** The month in which the use exceeds its limit. 0 is today. Null if that does not happen within the horizon. */
  readonly month: number | null;
  /** The days until the last day within the limit. Present if `month` is after today. */
  readonly daysLeft?: number;
  /** True for a use of CPU that follows from the workload, and not from a measurement. */
  readonly isEstimated?: true;
  /** True for TiFlash's CPU if the files give no queries for it. */
  readonly countsOnlyWrites?: true;
}

export interface Bottleneck extends Use {
  /** The calendar month of `month`, such as `2027-06`. Null if it is unknown. */
  readonly date: string | null;
  /** The use as a fraction of the limit. Above 1, the resource is not enough. */
  readonly share: number;
  readonly sentence: Words;
}

export interface LimitCurve extends DecidingLimit {
  /** The use from today on, or only today's if nothing grows. */
  readonly points: readonly {
    readonly month: number;
    readonly date: string | null;
    readonly use: Interval;
    /** What `use.mid` would be after the missing nodes are added. */
    readonly ordered?: number;
  }[];
}

export type { ForecastPoint, GrowthLimit };

/** The figures that `headroom` has with a plan that states the assumptions. They affect no mark and no order. */
export interface Holds {
  /** The most bytes of one copy before compression. Null without TiKV, or if its disks stay unknown. */
  readonly data: Interval | null;
  /** The used space of all TiKV at `data.mid`, in bytes. This and the next eight fields are null where `data` is. */
  readonly usedBytes: number | null;
  /** The limit of TiKV's disks. They are emptier at `usedBytes` if another resource limits the data. */
  readonly fill: number | null;
  /** `usedBytes` under `objectives.repair: in-place`. */
  readonly usedBytesInPlace: number | null;
  /** `usedBytes` under `objectives.repair: replace`. */
  readonly usedBytesWithoutRepair: number | null;
  /** `data` as a size in MySQL, in bytes. */
  readonly innodbSize: Interval | null;
  /** `innodbSize` under `objectives.repair: replace`. */
  readonly innodbSizeWithoutRepair: Interval | null;
  /** The disks of all TiKV in service, in bytes. */
  readonly diskBytes: number | null;
  /** One sentence on what sets the limit. */
  readonly limit: Words | null;
  readonly fills: FillLimits | null;
  /** The most queries a second. Null if the files leave out TiDB, or if the cores stay unknown. */
  readonly qps: Interval | null;
  /** The keys of the plan that were assumed, each with its value as a plan would write it. */
  readonly assumed: readonly { readonly key: string; readonly value: number | string }[];
}

/** What the nodes of one component hold or serve, in words. The table of `size` and the lenses both show it. */
export interface CapacityStatement {
  readonly component: Component;
  readonly of: 'data' | 'qps';
  /** The figure alone, such as `7.1 TB on disk`. Absent if the hardware stays unknown. */
  readonly amount?: Words;
  /** The same amount in the measure of someone who migrates, such as `4 to 12 TB in MySQL`. */
  readonly estimate?: Words;
  /** How full TiKV's disks may get, such as `Keep disks below 70 %`. */
  readonly advice?: Words;
  /** A short explanation of the figure and of that advice. */
  readonly tooltip?: Words;
  /** The figure with its assumption. The first is a whole sentence, and the last has the few words of a lens. */
  readonly titles: readonly Words[];
  /** The hardware that is assumed for each node of the component, such as `16 cores` and `1.5 TB`. */
  readonly assumed: readonly Words[];
  /** The fact that the figure lacks, and the id of a node that lacks it. */
  readonly unknown?: { readonly resource: 'cpu' | 'disk'; readonly node: string };
  /** What sets the figure, and what it means, in statements of their own. */
  readonly why?: readonly Words[];
  /** The sentences from which a reader can redo the figure. */
  readonly arithmetic: readonly Words[];
}

/** The key of the few figures that a first screen shows. It is not enumerable, so no copy and no JSON has it. */
export const mainFigures = Symbol('main figures');

/** Returns the figures of the first screen without deriving all others. A result that is plain data returns all. */
export function mainFiguresOf(result: {
  readonly figures: readonly Figure[];
  readonly [mainFigures]?: readonly Figure[];
}): readonly Figure[] {
  return result[mainFigures] ?? result.figures;
}
