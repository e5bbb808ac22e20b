/** Defines the JSON of the `compare` command. Each figure equals that of another command for the same files and objectives. */

import type { Interval } from '../../../base/units/quantity';
import type { ApplicationWaits } from '../network/application-waits';
import type { ConditionName, Headline, OutcomeStatus } from '../outcome';
import type { Component, Resource } from '../resource';
import type { Expected } from '../size/deadline';
import type { SpaceSettings } from '../size/space-settings';
import type { DataUnit, Holds } from '../size-result';
import type { Remarked } from '../statements/remark';

export interface CompareResult extends Remarked {
  readonly schema: 'regionwise/compare/1';
  /**
   * The mark of the last option, with its main difference. The reason has what the headline leaves out. A ✓
   * becomes a warning if the option has no safe way, survives or repairs less than today, or enlarges a measured size.
   */
  readonly outcome: Headline & { readonly reason?: string };
  /** Today's amount of data with its measure, such as `6 TB in MySQL`. Absent if it is unknown. */
  readonly data?: string;
  /** The stated and the expected amounts of today's cluster. Absent if they are equal. */
  readonly expected?: Expected;
  /** Today's cluster, and then the other options in the order in which they were given. */
  readonly options: readonly ComparedOption[];
}

/** What a loss does, worst first. */
export type Harm = 'destroys-data' | 'stops-service' | 'no-repair' | 'repairs-itself';

/** One way in which an option is better or worse than today. */
export interface OptionDifference {
  readonly what: 'survival' | 'capacity' | 'latency' | 'cost' | 'component';
  /** Words that can follow the option's name, such as `costs 35 % more`. */
  readonly text: string;
  /** A shorter form for a headline, such as `a write waits 70 ms`. Absent if `text` has none. */
  readonly short?: string;
  /**
   * For `survival`: what the loss of `count` domains does in the worse of the two clusters. With `repairs-itself`, only
   * the better one keeps the replicas apart during the repair.
   */
  readonly loss?: { readonly level: string; readonly count: 1 | 2; readonly harm: Harm };
}

export interface ComparedOption extends ApplicationWaits {
  readonly name: string;
  /** The edits that lead from today's files to this option, in their order. */
  readonly edits?: readonly string[];
  /** The settings that differ from today's and that no model reads, such as `tikv.server.grpc-compression-type`. */
  readonly unmodelled?: readonly string[];
  /** Set in an editor while some figures are still being worked out. They are null or empty until then. */
  readonly isPending?: true;
  /** The overall verdict, which the first lens of the cluster's file shows too. */
  readonly outcome: Headline;
  /** Set if a lack of nodes gives that verdict. The words can follow the option's name, such as `has too few TiKV`. */
  readonly shortage?: {
    readonly text: string;
    readonly short: string;
    readonly component?: Component;
    /** What runs out. Absent if the nodes are only too few to survive a failure. */
    readonly resource?: Resource;
    /** The date by which the nodes are needed, in words. Absent if they are missing today. */
    readonly due?: string;
    /** True if the shortage rests on a guess or an estimate. */
    readonly isProbable?: true;
  };
  /** The verdict with its cause, if capacity gives it and its headline lacks that cause. */
  readonly cause?: string;
  /** The conditions of `size` that fail, also if another problem gives the verdict. Absent if none does. */
  readonly failedSizing?: readonly ConditionName[];
  /** Why the files cannot be used, with the line. The option then has no figures. */
  readonly problem?: string;
  /** What the figures leave out, because a part of the files cannot be read. */
  readonly warnings?: readonly string[];
  readonly replicas: number | null;
  /** The number of machines. A Pod counts as one. */
  readonly machines: number | null;
  /** The numbers of machines that today lacks, and that only today has. */
  readonly added: number;
  readonly removed: number;
  /** Set if the option has fewer nodes or cores, less memory or smaller disks than today, which saves money even without prices. */
  readonly savesHardware?: true;
  /** Survival comes first in both lists, the worst harm first. Then comes a shortage, then a component, and then the largest ratio. */
  readonly gains: readonly OptionDifference[];
  readonly drawbacks: readonly OptionDifference[];
  /** `byZone` leaves out the nodes whose zone no file gives. */
  readonly nodes: readonly {
    readonly component: Component;
    readonly count: number;
    readonly byZone: Readonly<Record<string, number>>;
  }[];
  /** For each level of `survive`: whether service goes on after the loss of any one of its domains. */
  readonly survives: readonly {
    readonly level: string;
    readonly status: Exclude<OutcomeStatus, 'warning'>;
  }[];
  /** The worst effect of losing `count` domains of a level, as the table of `survive` words it. */
  readonly losses: readonly {
    readonly level: string;
    readonly count: 1 | 2;
    readonly status: OutcomeStatus;
    readonly effect: string;
    /** For an unknown effect: what it is if each machine without a zone is in the zone of its subnet. */
    readonly likely?: 'ok' | 'failed';
    /** The mark of each domain, if the level has only a few and some of them may fail while others may not. */
    readonly domains?: readonly { readonly name: string; readonly status: OutcomeStatus }[];
    /** Why only one of those domains may not fail, if it has a majority of the replicas or of PD. */
    readonly cause?: string;
    /**
     * For two machines: the worst that some pair does to PD, TiDB or TiProxy, and the worst that some pair does to the
     * data. `effect` shows only the worse of these. `isDataUp` is set if the data certainly survives every pair.
     */
    readonly parts?: { readonly service?: string; readonly data?: string; readonly isDataUp?: true };
    /** True for the loss that the plan must survive, which `downtimeMs` is about. */
    readonly isPlanned?: true;
  }[];
  /** Whether PD can rebuild the replicas of any one lost store, given room. Absent if that loss can cost a quorum. */
  readonly canRepair?: boolean;
  /** What PD does about any one lost store or machine. Absent where `canRepair` is. */
  readonly repairs?: readonly {
    readonly level: 'store' | 'machine';
    readonly status?: OutcomeStatus;
    readonly effect: string;
  }[];
  /** The price of a store's repair that needs other zones, as `survive` words it. */
  readonly repairPrice?: string;
  /** Whether DR auto-sync stays in `sync` after the loss of any one store. Absent without that mode. */
  readonly staysSynchronous?: boolean;
  /** The bytes on disk for each byte of one replica before compression, measured or estimated. */
  readonly diskPerByte?: number;
  /** The settings of TiKV with which a byte takes more space than by default. Absent if there are none. */
  readonly spaceSettings?: SpaceSettings;
  /** The longest interruption after the loss that the plan must survive. Null if it does not end, or is unknown. */
  readonly downtimeMs: Interval | null;
  /** The p99 of a write. Null without a known QPS. */
  readonly writeMs: Interval | null;
  readonly readMs: Interval | null;
  /** Set if this option states where today's machines are or how far apart, and today's latency rests on assumptions instead. */
  readonly revealsDistances?: true;
  /** Set if this option's waits assume TiDB servers that cannot carry the load, and today's do not. It is the share of their CPU that they would need. */
  readonly waitsNeedCpu?: number;
  /** The middle estimate of the highest QPS. Null without a known QPS and known cores. */
  readonly mostQps: number | null;
  /** What the nodes hold and serve, as in `size`. Absent if the option has no figures. */
  readonly holds?: Holds;
  /** The units in which texts print the sizes of this option. */
  readonly byteFamily?: DataUnit['family'];
  /** The expected outage of a year, as in `survive`. Absent unless the plan gives the rates of failures. */
  readonly yearlyOutageMs?: number;
  /** Set if the option is today's cluster, and only this section of its plan differs. `workload` may include the objectives. */
  readonly differsOnlyIn?: 'objectives' | 'workload';
  /** The first month with too little capacity; 0 is today. Null if it is unknown, or beyond eight years. */
  readonly untilMonth: number | null;
  /** The days until the last day with enough capacity. Absent unless `untilMonth` is 1 or more. */
  readonly daysLeft?: number | undefined;
  /** The component that runs short then. Absent if none does, or if more nodes would not help. */
  readonly untilComponent?: Component | undefined;
  /** True if only the amount that is expected today shows that `untilMonth` is 0. */
  readonly isShortByEstimate?: true;
  /** The last day in words, rounded down, such as `March 2028` or `over 8 years`. Empty if it is today or unknown. */
  readonly until: string;
  /** The monthly bill at the end of the planned period, as in `size`. */
  readonly costPerMonth: number | null;
  /** Set if the bill moves with the load: the bill at today's load, and the months until `costPerMonth` applies. */
  readonly bill?: { readonly today: number; readonly months: number };
  readonly currency: string;
  /** The number of errors that `check` finds in the option's files. */
  readonly errors: number | null;
  /** The way from today to this option. Null for today, and if there is none to plan: `noChange` then says why. */
  readonly change: {
    readonly ok: boolean;
    readonly steps: number;
    readonly minutes: Interval | null;
    /** The amount of data that `minutes` rests on, such as `assuming 5.4 TB on TiKV`. Absent unless it is assumed. */
    readonly timeAssumes?: string;
    readonly outcome: Headline;
    /** The first risk or doubt that keeps `outcome` from being `ok`. Absent if the change is refused. */
    readonly risk?: string;
  } | null;
  readonly noChange?: string;
}
