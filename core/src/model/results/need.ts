/** Defines the part of the JSON of `size` that says how many nodes a component needs, why, and when. */

import type { Words } from '../../base/messages/rendered';
import type { Interval } from '../../base/units/quantity';
import type { Guess } from './outcome';
import type { Component, Resource } from './resource';
import type { Deadline } from './size/deadline';

/** The hardware of one node. */
export interface NodeMachine {
  readonly cores: number;
  readonly memoryBytes: number;
  readonly diskBytes: number;
}

/** Nodes to add in one location. */
export interface NewNodes {
  /**
   * The labels that the new nodes share: their location and any storage tier. Each new machine also needs its own
   * host label.
   */
  readonly labels: Readonly<Record<string, string>>;
  readonly count: number;
  /** The number of machines. Less than `count` if a machine runs several nodes. */
  readonly machines: number;
  /** The node whose hardware and settings the new nodes copy. Null for the first nodes of a component. */
  readonly like: string | null;
}

export interface Need {
  readonly component: Component;
  /** The number of nodes that the files list, including those that are out of service. */
  readonly present: number;
  readonly outOfService?: OutOfService;
  /** The total that is needed at the horizon, including the present nodes. */
  readonly count: Interval;
  /**
   * The month from which PD's uneven placement needs more stores than mean shares would. `count.mid` includes them. It is
   * absent if that never happens.
   */
  readonly raisedFrom?: number;
  /** True if the placement rules must change first, because the new stores would cost a quorum. */
  readonly costsQuorum?: true;
  /** The instance type of the machines, if its limit on the speed of their volumes causes the shortage. */
  readonly limitingType?: string;
  /** True if the load that decides the count was not measured. */
  readonly isEstimated?: true;
  /** True if `count.mid` is below `present` only because a repair may fill a disk. */
  readonly fewerFillDisk?: true;
  /** The arithmetic of `count.mid`. Null if redundancy, a formula or PD's uneven placement decides. */
  readonly basis: Basis | null;
  /** With this total of every component, the nodes are enough in 80 % of the futures. At least `count.mid`. */
  readonly safeCount: number;
  /** The hardware of each node. */
  readonly each: NodeMachine;
  /** The instance type, such as `m6i.4xlarge`. Set only if a list gives the price. */
  readonly machineType?: string;
  /** The missing nodes, by location. */
  readonly add: readonly NewNodes[];
  /**
   * The resource that fewer nodes would run short of first, or `failures` if they would not survive a failure. Null if
   * the load is unknown. The count is then the number of present nodes.
   */
  readonly because: Resource | 'failures' | null;
  /**
   * The month from which the present nodes are too few. `allUp` is true if they are too few even without a failure.
   * Null if they are enough.
   */
  readonly short: Shortage | null;
  /**
   * The size that each node needs if more nodes do not help, as for PD's single leader. Null if the nodes are large
   * enough.
   */
  readonly larger: { readonly cores: number } | null;
  /**
   * The cost of the needed machines, or null without prices. A shared machine is billed to its most expensive
   * component.
   */
  readonly costPerMonth: number | null;
  /** `count.mid` as the load grows, from now on. */
  readonly byMonth: readonly { readonly month: number; readonly count: number }[];
  /** A sentence such as `9 TiKV (has 6): disk space decides, from month 11 on`. */
  readonly sentence: Words;
}

export interface Shortage extends Deadline {
  readonly month: number;
  readonly allUp: boolean;
  /** The resource that runs short first, if another one decides the count. */
  readonly resource?: Resource;
  /**
   * Set if a repair only fills one disk to its limit, and goes on elsewhere. The service is safe then, so even an order
   * for today is a warning.
   */
  readonly only?: 'fills-disk';
  /**
   * `machine`, or a label such as `zone`: after the loss of one such domain, there is no room to rebuild its copies.
   * Set only if the domain has more than one store.
   */
  readonly lost?: string;
  /** True if TiKV's disks are so full that it refuses all writes today. */
  readonly refusesWrites?: true;
  /** True if the nodes were enough on the day of the figures, so that only an estimate shows today's shortage. */
  readonly isExpected?: true;
  /** Set if the nodes are enough at the low end of a guessed load. */
  readonly guess?: Guess;
}

/** The arithmetic of a count. It holds that `use ≤ limit < fewer.use`. */
export interface Basis {
  readonly resource: Resource;
  readonly month: number;
  /** The demand of all nodes in that month: bytes, cores, a rate per second, or a count. */
  readonly total: number;
  /** The share that the fullest node uses after the judged loss, or the mean if `isMean` is set. */
  readonly use: number;
  /** Set if `use` is the mean of the disks that PD may rebuild on. Single disks get fuller, up to PD's limit. */
  readonly isMean?: true;
  readonly limit: number;
  /** The next smaller count that the layout allows. */
  readonly fewer: { readonly count: number; readonly use: number };
  /** Such as `Why 9 TiKV: disk space in December 2027`. */
  readonly title: Words;
  /** Compares the use with the present count and with this one. */
  readonly sentence: Words;
  /** The sum that gives `total`. */
  readonly sum: Words;
  /** The headings of the three figures of a row. */
  readonly headings: readonly Words[];
  /** The use with all nodes up and after the judged loss: with today's count if that is less, with `fewer`, and with this one. */
  readonly rows: readonly {
    readonly count: number;
    readonly allUp: number;
    readonly use: number;
    /** Set if the loss takes the only node. `use` is then that with all nodes up. */
    readonly leavesNoNode?: true;
  }[];
  /** Works out a use that is no plain share of `total`, or explains why a few more nodes do not help. */
  readonly note?: Words;
}

export interface Addition extends Deadline {
  readonly component: Component;
  /** The first month in which the existing nodes are too few. 0 is now. */
  readonly month: number;
  /** The calendar month of `month`, such as `2027-06`. Null if it is unknown. */
  readonly date: string | null;
  /** The resource that runs short first without these nodes. Absent if redundancy or a formula asks for them. */
  readonly resource?: Resource;
  /** The number of nodes to add. */
  readonly more: number;
  /** The total afterwards. */
  readonly count: number;
  /** What these nodes add to the result's `costPerMonth`. Null without their price. */
  readonly costPerMonth: number | null;
  readonly sentence: Words;
}

/** The nodes of a component that are down or leaving. */
export interface OutOfService {
  /** The zones in which these stores must be replaced. Absent if PD knows none, or if the others are enough. */
  readonly zones?: readonly string[];
  readonly count: number;
  /** The part of `count` that is down. */
  readonly down: number;
  /** The month from which the remaining nodes are too few. Null if they never are. */
  readonly month: number | null;
  /** The days until the last day on which they are enough. Present if `month` is after today. */
  readonly daysLeft?: number;
}
