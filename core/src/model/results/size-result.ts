/** The JSON of `size`: plain data, keys may be added and never renamed within a version. */

import type { Words } from '../../base/messages/rendered';
import type { Interval } from '../../base/units/quantity';
import type { Profile } from '../../engines/formula/catalogue';
import type { Derivation } from '../../engines/formula/derivation';
import type { Budget, MemoryUse } from './budget';
import type { Component, DecidingLimit, Resource } from './resource';
import type { Warned } from './results';

export interface SizeResult extends Warned {
  readonly schema: 'regionwise/size/1';
  readonly cluster: string;
  readonly path: string;
  readonly profile: Profile;
  /** What to order, in a sentence. */
  readonly answer: Words;
  /** The machines to have, by component. */
  readonly needs: readonly Need[];
  /** The share of sampled futures in which the present nodes are enough until the horizon. Null where load or disks are unknown. */
  readonly lasts: number | null;
  /** What the nodes that the files list cost in the month of the horizon. Empty where a machine has no price. */
  readonly bill: readonly BillLine[];
  /** The code of the currency of all costs. Absent for USD. */
  readonly currency?: string;
  /** The sum of the middle values of `bill`. Null where that is empty. */
  readonly costPerMonth: number | null;
  /** The machines to add, the earliest first. */
  readonly additions: readonly Addition[];
  /** What would narrow the ranges of the counts, the best first. */
  readonly measureNext: readonly Measurement[];
  /** What reaches its limit first; null where nothing is known of any. */
  readonly bottleneck: Bottleneck | null;
  /** All that was looked at for it, the first to reach its limit first. */
  readonly uses: readonly Use[];
  /** Whether `objectives.p99` is met on the nodes that are there, in a sentence; null without that objective. */
  readonly latency: Words | null;
  /** What fills the memory and the disks of the nodes that are there, at the horizon. */
  readonly budgets: readonly Budget[];
  /** The same today. */
  readonly budgetsToday: readonly Budget[];
  readonly headroom: Headroom;
  /** One for each role whose memory the plan has observed. */
  readonly memoryUse: readonly MemoryUse[];
  /** On the nodes that are there. Empty where the amount of data is unknown. */
  readonly durations: readonly Duration[];
  readonly figures: readonly Figure[];
  readonly growth: readonly GrowthLimit[];
  /** The data of the coming months, for a curve; empty where the plan gives no growth. */
  readonly forecast: readonly ForecastPoint[];
  /** The limit that decides when nodes must be added; null where the load or the hardware is unknown. */
  readonly curve: LimitCurve | null;
  /** What to look at before nodes are bought. Absent where there is nothing. */
  readonly notes?: readonly Words[];
  readonly assumptions: readonly Words[];
}

/** What the bars and the curve show of a `SizeResult`. `figures` may be only those of storage and hot data. */
export interface QuickSizeResult
  extends Warned,
    Pick<SizeResult, 'profile' | 'uses' | 'budgets' | 'budgetsToday' | 'figures' | 'curve'> {
  /** `byMonth` has at least the horizon. */
  readonly needs: readonly (Pick<Need, 'component' | 'present' | 'byMonth' | 'short' | 'outOfService'> & {
    readonly count: Pick<Interval, 'mid'> & Partial<Interval>;
    readonly safeCount?: number | undefined;
  })[];
}

/** What the nodes in service take today, with the failure that the plan must survive. */
export interface Headroom {
  /** Bytes of `workload.data` at today's QPS. Null where the disks are unknown. */
  readonly data: HeadroomLimit | null;
  /** `workload.qps` at today's data. Null where neither the cores nor their use are known. */
  readonly qps: HeadroomLimit | null;
}

/** A total, which may be less than today's value, with the resource that sets it. */
export interface HeadroomLimit {
  readonly most: Interval;
  /** Today's value. Null where the plan does not give it. */
  readonly today: number | null;
  readonly component: Component;
  readonly resource: Resource;
}

/** A backup and a restore are of the data at the horizon. The import is the first load of today's data. */
export interface Duration {
  readonly what: 'backup' | 'restore' | 'import';
  readonly ms: Interval;
}

/** A line of the monthly bill, in `size` and in `design`. */
export interface BillLine {
  /** `traffic`: between zones. `s3`: TiFlash's data. `other`: machines that run nothing that is sized, such as Grafana. */
  readonly what: Component | 'other' | 'traffic' | 's3' | 'backups';
  /** In the `currency` of the result, or the `costUnit` of a design. */
  readonly costPerMonth: Interval;
}

export interface Figure {
  /** `storage.perStore`; figures of the other profile end in `@textbook` or `@physical`. */
  readonly name: string;
  /** `cluster`, a component, `zone=z1`, `machine=10.0.1.5`, `10.0.1.5:20160`. */
  readonly scope: string;
  readonly title: string;
  /** In `unit`: `B`, `count`, `cores`, `share` (0..1), `/s`, `USD/month`. */
  readonly value: number;
  readonly unit: string;
  readonly low: number;
  readonly high: number;
  /** For people: `2.7 TB`, `11,940 (11,000–13,000)`. */
  readonly text: string;
  /** `binary` where `text` and the derivation are in GiB. Absent for GB. */
  readonly family?: 'binary';
  readonly derivation: Derivation;
}

export type { Component };

/** What one of them has. */
export interface NodeMachine {
  readonly cores: number;
  readonly memoryBytes: number;
  readonly diskBytes: number;
}

/** Nodes to add in one place. */
export interface NewNodes {
  /** Of the place and the tier. Each new machine needs a host label of its own besides. */
  readonly labels: Readonly<Record<string, string>>;
  readonly count: number;
  /** Fewer than `count` where a machine runs several nodes. */
  readonly machines: number;
  /** The node whose hardware and settings they have; null for the first of a component. */
  readonly like: string | null;
}

export interface Need {
  readonly component: Component;
  /** All that the files list, also those that are out of service. */
  readonly present: number;
  readonly outOfService?: OutOfService;
  /** The total at the horizon, those that are there among them. */
  readonly count: Interval;
  /** The total that is enough in 80 % of the futures, for this component alone. At least `count.mid`. */
  readonly safeCount: number;
  readonly each: NodeMachine;
  /** Where the missing nodes go. */
  readonly add: readonly NewNodes[];
  /** `failures`: fewer would not survive one; null: the load is not known, and those that are there are counted. */
  readonly because: Resource | 'failures' | null;
  /** Since when those that are there are too few, and whether even with all of them up; null where they are enough. */
  readonly short: {
    readonly month: number;
    readonly allUp: boolean;
    /** The loss whose copies find no room, where it is more than a store: `machine`, or a level such as `zone`. */
    readonly lost?: string;
  } | null;
  /** What each must have where more of them are no help: one PD leads. Null where it has it. */
  readonly larger: { readonly cores: number } | null;
  /** The cost of the machines that it needs. A shared machine counts for its most expensive component. Null without prices. */
  readonly costPerMonth: number | null;
  /** `count.mid` as the load grows, from now on. */
  readonly byMonth: readonly { readonly month: number; readonly count: number }[];
  /** `9 TiKV (has 6): disk space decides, from month 11 on`. */
  readonly sentence: Words;
}

export interface Addition {
  readonly component: Component;
  /** The first month in which those that are there are too few; 0 is now. */
  readonly month: number;
  /** That month in the calendar, `2027-06`; null if it is not known. */
  readonly date: string | null;
  readonly more: number;
  /** The total afterwards. */
  readonly count: number;
  /** What these nodes add to the result's `costPerMonth`. Null without their price. */
  readonly costPerMonth: number | null;
  readonly sentence: Words;
}

export interface Measurement {
  /** Of the plan: `observed.tikvCpu`. */
  readonly key: string;
  readonly component: Component;
  /** Its count now, and if the measurement confirmed the middle value. */
  readonly before: Interval;
  readonly after: Interval;
  readonly sentence: Words;
}

/** How much of a resource is used, all nodes up. */
export interface Use {
  /** A component, or the one node or domain that is used most. */
  readonly scope: string;
  readonly component: Component;
  readonly resource: Resource;
  /** Share today. */
  readonly use: number;
  /** Share that may be used. */
  readonly limit: number;
  /** When it passes its limit: 0 today, null not within the horizon. */
  readonly month: number | null;
}

export interface Bottleneck extends Use {
  /** `month` in the calendar, `2027-06`; null if it is not known. */
  readonly date: string | null;
  /** The figure that tells more of it: `tikv.diskUse`. */
  readonly figure: string;
  /** Of what may be used; above 1 it does not suffice. */
  readonly share: number;
  readonly sentence: Words;
}

export interface LimitCurve extends DecidingLimit {
  /** The first month in which the nodes are too few. It is later than `month` where a repair first fills a disk and then goes on elsewhere. */
  readonly orderMonth: number | null;
  /** From today on; only today where nothing grows. `ordered` is `use.mid` with the nodes that `needs` adds. */
  readonly points: readonly {
    readonly month: number;
    readonly date: string | null;
    readonly use: Interval;
    readonly ordered?: number;
  }[];
  /** The middle use after the last point, as far as the longest curve reaches. Only the "before" of a what-if has it. */
  readonly sequel?: readonly { readonly month: number; readonly use: number }[];
}

/** Data in bytes: one copy, before compression. */
export interface ForecastPoint {
  /** From now. */
  readonly month: number;
  readonly bytes: number;
  readonly low: number;
  readonly high: number;
}

export interface GrowthLimit {
  /**
   * `lowSpace`: PD places nothing more; `headroom`: the plan's headroom is used up; `regions`: Regions a
   * store.
   */
  readonly limit: 'lowSpace' | 'headroom' | 'regions';
  /** The first month in which it is passed; 0: it is passed already. */
  readonly month: number;
  /** Whether `month` is 0. */
  readonly reached: boolean;
  /** That month in the calendar, `2027-06`; null if it is not known. */
  readonly date: string | null;
  readonly low: number;
  /** Null where the most favourable case never reaches it. */
  readonly high: number | null;
  /** The data with which it is reached. */
  readonly bytes: number;
  readonly lowBytes: number;
  readonly highBytes: number;
  readonly sentence: Words;
}

/** The nodes of a component that are down or leaving. */
export interface OutOfService {
  readonly count: number;
  /** How many of them are down. */
  readonly down: number;
  /** From this month on the others are too few; null if they never are. */
  readonly month: number | null;
}
