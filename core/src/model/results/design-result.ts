/** The JSON of `design`: plain data, keys may be added and never renamed within a version. */

import { type Printed, printShare } from '../../base/units/print';
import type { Resource } from './resource';
import type { Warned } from './results';
import type { BillLine, Bottleneck, Component, Duration, NodeMachine } from './size-result';

/** A design is recommended without a warning only if it holds in at least this share of the futures. */
export const recommendedShare = 0.8;

export interface DesignResult extends Warned {
  readonly schema: 'regionwise/design/1';
  /** There is a design. */
  readonly ok: boolean;
  readonly summary: string;
  /** Months for which the designs are enough. */
  readonly horizon: number;
  /** The cheapest first. `least-regret` is left out where the cheapest is recommended. */
  readonly designs: readonly Design[];
  /** The name of the design to order. `outcome`, `summary` and `notes` speak of it. Null without a design. */
  readonly recommended: 'cheapest' | 'least-regret' | null;
  /** What the objectives of the plan add to the cheapest design. */
  readonly objectiveCosts: readonly ObjectiveCost[];
  /** Where the prices of a built-in catalogue come from. Empty for relative costs and for the user's own prices. */
  readonly priceSources: readonly PriceSource[];
  readonly rejected: readonly { readonly what: string; readonly reason: string }[];
  /** Changes of the plan with which a design was found, or one without the `risks` of the recommended design. */
  readonly instead: readonly string[];
  /** Those of `notes` that say why `outcome` is not `ok`. */
  readonly doubts: readonly string[];
  /** What qualifies the answer: keys of the plan that were not used, and what is not known. */
  readonly notes: readonly string[];
  /** What the recommended design assumes where the plan gives a range or nothing. First come those whose measurement saves most, then those that cost most if they are wrong. */
  readonly guesses: readonly Guess[];
  readonly assumptions: readonly string[];
}

export interface Guess {
  /** The key of the plan that settles it. */
  readonly key: string;
  /** What more nodes and more traffic add to the bill at its high end, in the `costUnit` of the designs. */
  readonly costPerMonth: number;
  /** How much less a design costs once a measurement confirms the middle value. Absent where that is little. */
  readonly savesPerMonth?: number;
  readonly sentence: string;
}

export interface Design {
  /** `least-regret` is the design with more room, which people see as “Recommended”. Programs rely on its name. */
  readonly name: 'cheapest' | 'least-regret' | 'safer';
  readonly replicas: number;
  /** The sum of the middle values of `bill`. */
  readonly costPerMonth: number;
  /** The month of the horizon. Traffic, S3 and backups have a line only where they have a price. */
  readonly bill: readonly BillLine[];
  /** `relative`: points that only compare designs. They are not money. */
  readonly costUnit: 'USD' | 'relative';
  /** The part of `costPerMonth` for TiFlash's data in S3 at the horizon. Absent without S3. */
  readonly s3CostPerMonth?: number;
  readonly nodes: readonly DesignNodes[];
  /** What to buy now and what later. The last brings the cluster to `nodes`; without growth it is the only one. */
  readonly purchases: readonly Purchase[];
  /** The share of one TiFlash replica in S3, and of its hot data, that the Compute Nodes can cache at the horizon. */
  readonly computeCache?: { readonly share: number; readonly hotShare: number | null };
  /** The level of which any one domain may fail, or `none`. */
  readonly survives: string;
  /** The share of sampled futures in which its nodes are enough until the horizon, from 0 to 1. */
  readonly holds: number;
  /** What is not enough in the other futures, the most frequent first. */
  readonly shortages: readonly {
    readonly component: Component;
    readonly resource: Resource;
    /** Of all futures. */
    readonly share: number;
  }[];
  /** Its machines are what TiDB's documentation asks for in production. */
  readonly isForProduction: boolean;
  /** Why it is not fit to be recommended, in whole sentences: what may run short, and machines that are too small. */
  readonly risks: readonly string[];
  /** What is not enough first, by the middle figures and after any failure of the plan. Null where ten years bring no such month. */
  readonly runsOut: {
    readonly component: Component;
    readonly resource: Resource;
    /** From now. */
    readonly month: number;
    /** The failure after which it is not enough; null where that is so with all nodes up. */
    readonly failure: string | null;
  } | null;
  readonly durations: readonly Duration[];
  /** What reaches its limit first, as `size` has it. */
  readonly limit: Bottleneck | null;
  /** Where the files keep the leaders, and the middle p99 in ms with and without that; null without a QPS. */
  readonly leaders?: {
    readonly zone: string;
    readonly p99Ms: number | null;
    readonly spreadP99Ms: number | null;
  } | null;
  /** The failure with the longest downtime of those that were simulated; null where none has to be survived. */
  readonly simulated: {
    readonly failure: string;
    /** At the high end, which `objectives.rto` limits. */
    readonly downtimeMs: number;
    readonly usualMs: number;
  } | null;
}

/** Nodes on the design's own machines. `size` and `check` accept the cluster that they make, until the next purchase. */
export interface Purchase {
  /** From now: the nodes must run by then. */
  readonly month: number;
  readonly untilMonth: number;
  /** `count` is the total after the purchase. */
  readonly nodes: readonly Pick<DesignNodes, 'component' | 'count' | 'added'>[];
  /** Of all machines after the purchase, in the `costUnit` of the design. */
  readonly machineCostPerMonth: number;
  /** The share of sampled futures in which they are enough until `untilMonth`. */
  readonly holds: number;
}

/** The cheapest design against the cheapest without one objective. */
export interface ObjectiveCost {
  /** Its key in `objectives`. */
  readonly objective: 'survive' | 'p99' | 'rto' | 'restore';
  /** How many more nodes it takes. Negative where it takes fewer, larger ones. */
  readonly nodes: readonly { readonly component: Component; readonly count: number }[];
  /** How much more, in the `costUnit` of the designs. */
  readonly costPerMonth: number;
  /** The same as a share of the cost without it: 0.38 for 38 % more. */
  readonly share: number;
  /** “Surviving a zone: +3 TiKV, +38 %”. */
  readonly text: string;
}

export interface PriceSource {
  /** What the prices are for. */
  readonly what: string;
  /** The region, and on demand or reserved. */
  readonly terms: string;
  readonly source: string;
  /** `YYYY-MM-DD`. */
  readonly date: string;
}

export interface DesignNodes {
  readonly component: Component;
  /** Its name in the catalogue. */
  readonly machine: string;
  /** Of a Pod, its limits. */
  readonly each: NodeMachine;
  /** The Kubernetes Node to buy for each new Pod. */
  readonly node?: NodeMachine;
  readonly count: number;
  /** How many to buy, where that is not `count`: 0 for PD beside TiDB, fewer for stores that share. `each` is a machine. */
  readonly machines?: number;
  /** Those of `count` that the topology of `--from` does not have. */
  readonly added: number;
  /** Nodes whose zone is unknown are left out. */
  readonly byZone: Readonly<Record<string, number>>;
  readonly costPerMonth: number;
}

/** Prints `holds` rounded down, so that 79.7 % does not look like enough. */
export function printLikelihood(holds: number): Printed {
  return printShare(Math.floor(100 * holds) / 100);
}

/** The designs in the order in which they are shown: the recommended one first. */
export function shownDesigns({ designs, recommended }: DesignResult): Design[] {
  return designs.toSorted((a, b) => Number(b.name === recommended) - Number(a.name === recommended));
}
