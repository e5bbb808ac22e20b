/** Defines a work: what one component needs of one resource. `demand.ts` lists the works of a cluster. */

import { sum } from '../../base/collections/sum';
import type { Interval } from '../../base/units/quantity';
import type { Sheet, Values } from '../../engines/formula/sheet';
import { applicationLabelsOf } from '../network/application';
import { busyShare } from '../results/overload';
import type { Component, Resource } from '../results/resource';
import { dayOfFigures, type Forecast } from './forecast/forecast';
import { amountAfterGrowth, type GrowingQuantity, type GrowthFactors } from './forecast/growing';
import type { IntervalEnd } from './intervals';
import type { Subject } from './subject';

/** A time in months from today, which may be a fraction, and which end of the ranges to take. */
export interface Outlook {
  readonly month: number;
  readonly end: IntervalEnd;
}

/** The demand of one component for one resource. Units: cores, bytes, bytes or operations a second, or a count. */
export interface Work {
  readonly component: Component;
  readonly resource: Resource;
  /** Returns the total over all nodes, in a cluster with this number of TiKV stores. */
  readonly amount: (outlook: Outlook, stores: number) => number;
  /** The extra amount that each node needs, such as its Raft log. */
  readonly perNode?: Interval | undefined;
  /** Returns the most that `perNode` can be with this many TiKV stores. */
  readonly mostPerNode?: ((stores: number, end: IntervalEnd) => number) | undefined;
  /**
   * The fraction of the amount that is spread over the nodes in proportion to the copies they hold. The rest is spread
   * in proportion to the queries they serve.
   */
  readonly shareByCopies: number;
  /** The number of copies of a Region that the amount covers. */
  readonly copies: number;
  /** The share of a node's capacity that may be used. */
  readonly limit: number;
  /** The capacity to assume for a node of unknown capacity. If undefined, such a node has no limit. */
  readonly typicalCapacity: number | undefined;
  /**
   * The label values of the application's zone. If set, only the nodes with these values receive queries, as long as
   * one of them is up.
   */
  readonly clientLocation?: ReadonlyMap<string, string> | undefined;
  /**
   * The measured use of the busiest node, divided by the mean use. Any node may be that one, so each needs room for this
   * multiple of an even share, unless the placement gives it even more.
   */
  readonly skew?: number | undefined;
  /** Returns the cost of a load on a node of this capacity, relative to its cost on a node of `typicalCapacity`. */
  readonly costFactorOn?: ((capacity: number) => number) | undefined;
  /**
   * For disk space: the growth factor of the queries. It applies to files of other processes on the disk, such as logs.
   */
  readonly growth?: GrowthFactors[GrowingQuantity] | undefined;
  /** True if the amount is needed only briefly, to finish queries in time. It then does not add to the node's other load. */
  readonly isDeadline?: boolean | undefined;
  /** True if the typical capacity is only a guess about the hardware, and the computed use depends on that guess. */
  readonly isCapacityAssumed?: boolean | undefined;
  /** True if the amount is a stated share of disks of `typicalCapacity`. It then says nothing about bytes. */
  readonly isStatedFill?: boolean | undefined;
}

/** The options for a new work. `grows` says what the amount grows with, and `factor` multiplies the amount. */
export type WorkOptions = Partial<Work> & { readonly grows?: GrowingQuantity; readonly factor?: number };

/** The inputs from which works are built. */
export interface WorkSource {
  readonly subject: Subject;
  readonly forecast: Forecast;
  readonly growing: GrowthFactors;
  /** The values to use: those of `fullSheet`, or one random sample from its ranges. */
  readonly sheet: Values;
  /** The sheet with the full range of each value. */
  readonly fullSheet: Sheet;
}

/**
 * Returns a list with one work, or an empty list if the load is 0 or unknown. The amount is `today` times
 * `options.factor`. By default it grows with the queries, and may use 80 % of a node.
 */
export function work(
  { growing, subject }: WorkSource,
  component: Component,
  resource: Resource,
  today: Interval | undefined,
  options: WorkOptions,
): Work[] {
  const { grows = 'queries', factor = 1 } = options;
  if (today === undefined || !(today.mid * factor > 0)) return [];
  // All fields are listed, so that all works have the same hidden class in V8. That matters for speed, because the
  // judge reads the works once per sampled future.
  return [
    {
      component,
      resource,
      amount:
        options.amount ?? (({ month, end }) => factor * amountAfterGrowth(today, growing[grows], month, end)),
      perNode: options.perNode,
      mostPerNode: options.mostPerNode,
      shareByCopies: options.shareByCopies ?? 0,
      copies: options.copies ?? 1,
      limit: options.limit ?? busyShare,
      typicalCapacity: options.typicalCapacity,
      clientLocation: component === 'tidb' ? applicationLabelsOf(subject.network) : undefined,
      skew: options.skew,
      costFactorOn: options.costFactorOn,
      growth: options.growth,
      isDeadline: options.isDeadline,
      isCapacityAssumed: options.isCapacityAssumed,
      isStatedFill: options.isStatedFill,
    },
  ];
}

/** Returns the options of a work for disk space. `diskFormula` names the formula for the size of one node's disk. */
export function diskSpaceOptions(
  { sheet, growing }: WorkSource,
  diskFormula: string,
  usableFormula = 'usable_share',
): WorkOptions {
  const limit = sheet.value(usableFormula)?.mid ?? busyShare;
  const typicalCapacity = sheet.value(diskFormula)?.mid;
  return {
    grows: 'data',
    shareByCopies: 1,
    limit,
    typicalCapacity,
    isCapacityAssumed: true,
    growth: growing.queries,
  };
}

/** Merges several works of one component and resource, each with its own growth. The first work gives all other fields. */
export function workOfParts(parts: readonly Work[], { stores }: Subject): Work[] {
  const [first] = parts;
  if (first === undefined || parts.length === 1) return [...parts];
  const amountToday = ({ amount }: Work) => amount({ month: 0, end: 'mid' }, stores);
  return [
    {
      ...first,
      amount: (outlook, storeCount) =>
        parts.reduce((total, { amount }) => total + amount(outlook, storeCount), 0),
      shareByCopies:
        sum(parts.map((part) => part.shareByCopies * amountToday(part))) / sum(parts.map(amountToday)),
    },
  ];
}

/** Returns the amount on the day of the figures, unless the outlook is for that day. A deadline must not depend on today. */
export function earlierAmount({ amount }: Work, outlook: Outlook, stores: number): number | undefined {
  const stated = amount({ month: dayOfFigures, end: outlook.end }, stores);
  return outlook.month > 0 || stated < amount(outlook, stores) ? stated : undefined;
}
