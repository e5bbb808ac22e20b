/**
 * Defines the JSON of the `design` command, which proposes the machines and node counts for a workload. `Warned` has
 * the fields that all answers share, such as `outcome`.
 */

import { type Message, message, tr } from '../../base/messages/message';
import { type Printed, printNumber, printShare } from '../../base/units/print';
import type { ApplicationWaits } from './network/application-waits';
import type { Resource } from './resource';
import type { Warned, Yearly } from './results';
import type { Expected } from './size/deadline';
import type { BillLine, Bottleneck, Component, Duration, NodeMachine } from './size-result';
import type { Remarked } from './statements/remark';

/** The least `holdsAtAssumedCost` with which a design is recommended without a warning. */
export const recommendedShare = 0.8;

export interface DesignResult extends Warned, Remarked {
  readonly schema: 'regionwise/design/1';
  /** True if a design was found. */
  readonly ok: boolean;
  readonly summary: string;
  /** The number of months for which the designs are enough. */
  readonly horizon: number;
  /** The stated and the expected amounts, if the plan file's figures are from an earlier day. */
  readonly expected?: Expected;
  /** The designs. The first is the cheapest that meets every objective. */
  readonly designs: readonly Design[];
  /** The name of the design to order, which `outcome`, `summary` and `statements` describe. Null without a design. */
  readonly recommended: 'cheapest' | 'recommended' | null;
  /** The verdict and the statements on the design whose files are written. Absent if that is the recommended one. */
  readonly written?: Pick<Design, 'name'> & Pick<DesignResult, 'outcome' | 'statements' | 'assumptions'>;
  /** Sentences on the data, the queries and their growth. Absent without a design. */
  readonly workload?: string;
  /** True if the plan has no growth and no upcoming event, so that the horizon asks no more than today. */
  readonly isSteady?: true;
  /** The amount of data with its measure, such as `6 TB in MySQL`. Absent without a design. */
  readonly data?: string;
  /** The cost that each objective of the plan adds to the cheapest design. */
  readonly objectiveCosts: readonly ObjectiveCost[];
  /**
   * The sources of the prices in a built-in catalogue of machines. Empty for relative costs and for the user's own
   * prices.
   */
  readonly priceSources: readonly PriceSource[];
  /** The alternatives that were ruled out, each with the reason. */
  readonly rejected: readonly { readonly what: string; readonly reason: string }[];
  /** Changes to the plan that make a design possible, or that remove the `risks` of the recommended design. */
  readonly instead: readonly string[];
  /**
   * The values that the recommended design assumes because the plan gives only a range or nothing. They are sorted by
   * what measuring them would save, and then by what they cost if they are wrong.
   */
  readonly guesses: readonly DesignGuess[];
  readonly assumptions: readonly string[];
}

export interface DesignGuess {
  /** The key in the plan under which the user can give the real value. */
  readonly key: string;
  /** The components whose load is higher at the high end of the guess, each with the factor. */
  readonly loads: readonly { readonly component: Component; readonly factor: number }[];
  /**
   * The cost of the extra nodes and traffic if the value is at the high end of its range, in the `costUnit` of the
   * designs.
   */
  readonly costPerMonth: number;
  /** True for a guessed cost of a query, for which the recommended design keeps no margin. */
  readonly hasNoMargin?: true;
  /** The saving once a measurement confirms the middle value. Absent if the saving is small. */
  readonly savesPerMonth?: number;
  /** The shell commands that measure it from a sample of rows, if the data is in MySQL. */
  readonly commands?: readonly string[];
  readonly sentence: string;
}

export interface Design extends ApplicationWaits {
  /**
   * The kind of design:
   * - `recommended` has more spare capacity than `cheapest`. It is listed only if it is the recommended one.
   * - `safer` survives the next wider level of failure, or else has five replicas.
   * - `cpu-margin` also keeps a margin for a guessed cost of a query, so that its `holds` is at least 0.8.
   * - `fewer-stores` is the recommended design with one TiKV machine less in each zone, and no room kept for a repair.
   * - `shared` runs TiKV, TiDB and PD on three machines. It is listed only if it is the written one.
   */
  readonly name: 'cheapest' | 'recommended' | 'safer' | 'cpu-margin' | 'fewer-stores' | 'shared';
  readonly replicas: number;
  /** The sum of the middle values of `bill`. */
  readonly costPerMonth: number;
  /** The bill for the last month of the horizon. Traffic, S3 and backups are listed only if they have a price. */
  readonly bill: readonly BillLine[];
  /** `relative` means that costs are points, which only compare designs and are not money. */
  readonly costUnit: 'USD' | 'relative';
  /** The part of `costPerMonth` for TiFlash's data in S3 at the horizon. Absent without S3. */
  readonly s3CostPerMonth?: number;
  readonly nodes: readonly DesignNodes[];
  /** On Kubernetes: the node pools to create, or those of today's cluster that get more Pods. */
  readonly pools?: readonly NodePool[];
  /** The used fraction of the fullest TiKV disk with today's data and all nodes. Absent if the disks are unknown. */
  readonly disks?: { readonly fill: number; readonly isEstimated: boolean };
  /** Fewer TiKV, with which to load and measure data whose size is only estimated, and the fill of their disks. */
  readonly firstLoad?: { readonly count: number; readonly fill: number };
  readonly repair?: DesignRepair;
  /** What to buy now and later. The last purchase brings the cluster to `nodes`; without growth it is the only one. */
  readonly purchases: readonly DesignPurchase[];
  /**
   * How much of TiFlash's data in S3 the Compute Nodes can cache at the horizon: `share` is the fraction of one
   * replica that fits, and `hotShare` the fraction of its often-read part.
   */
  readonly computeCache?: { readonly share: number; readonly hotShare: number | null };
  /** A level, or `none`. For example, `zone` means that the design survives the loss of any one zone. */
  readonly survives: string;
  /** The fraction of sampled futures in which the nodes are enough until the horizon, from 0 to 1. */
  readonly holds: number;
  /** That fraction if a guessed cost of a query is at its middle. Without such a guess, it equals `holds`. */
  readonly holdsAtAssumedCost: number;
  /** Present if the plan states rates of failures. */
  readonly yearly?: Yearly;
  /** The resources that run short in the futures in which the nodes are not enough, most frequent first. */
  readonly shortages: readonly {
    readonly component: Component;
    readonly resource: Resource;
    /** The fraction of all futures with this shortage. */
    readonly share: number;
  }[];
  /** True if the machines meet what TiDB's documentation asks for in production. */
  readonly isForProduction: boolean;
  /** Sentences on why the design should not be recommended: what may run short, and which machines are too small. */
  readonly risks: readonly string[];
  /**
   * The first resource to run short, by the middle estimates and after any failure in the plan. Null if none does
   * within ten years.
   */
  readonly runsOut: {
    readonly component: Component;
    readonly resource: Resource;
    /** The number of months from now. */
    readonly month: number;
    /** The failure after which the resource runs short. Null if it runs short with all nodes up. */
    readonly failure: string | null;
  } | null;
  readonly durations: readonly Duration[];
  /** The resource that reaches its limit first with all nodes up, as the `size` command reports it. */
  readonly limit: Bottleneck | null;
  /**
   * Set if the design keeps all leaders in one zone. `p99Ms` is the estimated latency then, and `spreadP99Ms` the
   * latency with the leaders spread over all zones. Both are null if the plan gives no QPS.
   */
  readonly leaders?: {
    readonly zone: string;
    readonly p99Ms: number | null;
    readonly spreadP99Ms: number | null;
  } | null;
  /** The simulated failure with the longest downtime. Null if no failure has to be survived. */
  readonly simulated: {
    readonly failure: string;
    /** The high estimate of the downtime, which `objectives.rto` limits. */
    readonly downtimeMs: number;
    /** The middle estimate of the downtime. */
    readonly usualMs: number;
  } | null;
}

/** What PD can do about the replicas of lost stores. */
export interface DesignRepair {
  /**
   * What follows the loss of one TiKV machine:
   * - `rebuilds`: the design keeps room for its replicas.
   * - `with-room`: the design keeps no such room, so PD rebuilds them only while the disks happen to have it.
   * - `blocked`: no other store may take them.
   */
  readonly machine: 'rebuilds' | 'with-room' | 'blocked';
  /** For `with-room`: the fill of the disks up to which they have that room. */
  readonly maxFill?: number;
  /** A level that the design survives, such as `zone`, but whose replicas PD cannot rebuild elsewhere. */
  readonly waitsFor?: string;
}

/**
 * A purchase of nodes. The resulting cluster passes the `size` and `check` commands until `untilMonth`, the month of
 * the next purchase or the horizon.
 */
export interface DesignPurchase {
  /** The number of months from now by which the nodes must be running. */
  readonly month: number;
  readonly untilMonth: number;
  /** For each component, `added` is the number of nodes to buy, and `count` the total after the purchase. */
  readonly nodes: readonly Pick<DesignNodes, 'component' | 'count' | 'added'>[];
  /** The fraction of sampled futures in which the nodes are enough until `untilMonth`. */
  readonly holds: number;
  /** That fraction if a guessed cost of a query is at its middle. */
  readonly holdsAtAssumedCost: number;
}

/** What an objective costs: the difference between the cheapest designs with and without it. */
export interface ObjectiveCost {
  /** The objective's key in `objectives`. */
  readonly objective: 'survive' | 'p99' | 'rto' | 'restore';
  /** The extra nodes that the objective needs. Negative if it needs fewer but larger nodes. */
  readonly nodes: readonly { readonly component: Component; readonly count: number }[];
  /** The extra cost, in the `costUnit` of the designs. */
  readonly costPerMonth: number;
  /** The extra cost as a fraction of the cost without the objective: 0.38 means 38 % more. */
  readonly share: number;
  /** A summary, such as “Surviving a zone: +3 TiKV, +38 %”. */
  readonly text: string;
}

export interface PriceSource {
  /** What the prices are for. */
  readonly what: string;
  /** The region, and whether the prices are on demand or reserved. */
  readonly terms: string;
  readonly source: string;
  /** The date of the prices, as `YYYY-MM-DD`. */
  readonly date: string;
}

export interface DesignNodes {
  readonly component: Component;
  /** The machine's name in the catalogue. */
  readonly machine: string;
  /** The hardware of each node. For a Pod, these are its limits. */
  readonly each: NodeMachine;
  /** The Kubernetes Node to buy for each new Pod. */
  readonly node?: NodeMachine;
  readonly count: number;
  /** `needs[].count.mid` of `size` for the design's files. The rest of `count` is margin. */
  readonly needed: number;
  /**
   * The number of machines to buy, if it differs from `count`. It is 0 if the nodes run on the machines of `beside`, and
   * less than `count` if several stores share a machine. `each` then describes a machine instead of a node.
   */
  readonly machines?: number;
  /** The component on whose machines these nodes run, if they have none of their own. */
  readonly beside?: Component;
  /** The part of `count` that is new, compared with the existing topology that `--from` names. */
  readonly added: number;
  /** The number of nodes in each zone. Nodes whose zone is unknown are left out. */
  readonly byZone: Readonly<Record<string, number>>;
  readonly costPerMonth: number;
}

/** Equal Kubernetes Nodes that a written manifest needs. */
export interface NodePool {
  /** The components that run there, each with at most one Pod on a Node. */
  readonly components: readonly Component[];
  /** The labels by which the Pods select these Nodes. Empty if all components share all Nodes. */
  readonly labels: Readonly<Record<string, string>>;
  readonly count: number;
  /** How many of these Nodes are for new Pods. Present only if today's cluster grows. */
  readonly added?: number;
  /** The number of Nodes in each zone that has some. Empty if the zones do not matter. */
  readonly byZone: Readonly<Record<string, number>>;
  /** The size of each Node, of which Kubernetes reserves a part. */
  readonly node: Omit<NodeMachine, 'diskBytes'>;
  /** The most that the Pods request of one Node. That much must be allocatable and free. */
  readonly requests: Omit<NodeMachine, 'diskBytes'>;
}

/**
 * Prints the fraction of futures in which a design is enough. It is rounded down, so that 79.7 % does not look like
 * the required 80 %.
 */
export function printLikelihood(holds: number): Printed {
  return printShare(Math.floor(100 * holds) / 100);
}

/** Returns the designs in display order: the written one, the recommended one, and then the others. */
export function shownDesigns({ designs, recommended, written }: DesignResult): Design[] {
  const rank = ({ name }: Design) => [recommended, written?.name].indexOf(name);
  return designs.toSorted((a, b) => rank(b) - rank(a));
}

const usdAMonth = tr('{cost} USD a month');

type Costed = Pick<Design, 'costPerMonth' | 'costUnit'>;

/** Returns how much more or less a design costs than `base`, without a sign: as money, or else as a share of `base`. */
export function costDifference({ costPerMonth, costUnit }: Costed, base: Costed): Message | Printed {
  const difference = Math.abs(costPerMonth - base.costPerMonth);
  return costUnit === 'USD'
    ? message(usdAMonth, { cost: printNumber(difference) })
    : printShare(Math.max(1, Math.round((100 * difference) / base.costPerMonth)) / 100);
}
