/** Defines a work: what one component needs of one resource. `demand.ts` lists the works of a cluster. */

import { sum } from '../../base/collections/sum';
import type { Interval } from '../../base/units/quantity';
import type { Sheet, Values } from '../../engines/formula/sheet';
import { busyShare } from '../results/overload';
import type { Component, Resource } from '../results/resource';
import { type End, type Grower, type Growing, grown } from './growing';
import type { Subject } from './subject';

/** A month from now, and which end of the ranges to take. */
export interface Outlook {
  readonly month: number;
  readonly end: End;
}

/** The demand of one component for one resource. Units: cores, bytes, bytes or operations a second, or a count. */
export interface Work {
  readonly component: Component;
  readonly resource: Resource;
  /** Returns the total over all nodes, in a cluster with this number of TiKV stores. */
  readonly amount: (outlook: Outlook, stores: number) => number;
  /** The extra amount that each node needs, such as its Raft log. */
  readonly perNode?: Interval | undefined;
  /** The fraction of the amount that follows the copies. The rest follows the queries. */
  readonly copied: number;
  /** The number of copies of a Region that the amount covers. */
  readonly copies: number;
  /** The share of a node's capacity that may be used. */
  readonly limit: number;
  /** The fallback capacity for a node whose own is unknown. If undefined, such a node has no limit. */
  readonly usual: number | undefined;
  /** If set, only the nodes in this place receive queries, while at least one of them serves. */
  readonly place?: ReadonlyMap<string, string> | undefined;
  /** Returns the factor on a node's part, by its capacity. The amount itself applies to nodes of the `usual` size. */
  readonly costOn?: ((capacity: number) => number) | undefined;
  /** The growth factor of the queries, which also applies to the `growing` part of a pool. */
  readonly growth?: Growing[Grower] | undefined;
  /** True if the amount is needed only briefly, to finish queries in time. It then does not add to the node's other load. */
  readonly isDeadline?: boolean | undefined;
  /** True if `usual` is a guess about hardware, and the use depends on it. */
  readonly isUsualAssumed?: boolean | undefined;
}

/** The inputs from which works are built. */
export interface Source {
  readonly subject: Subject;
  readonly growing: Growing;
  readonly sheet: Values;
  /** The full sheet. `sheet` is its middle estimate or one of its samples. */
  readonly whole: Sheet;
}

/**
 * Returns the work, or an empty list if the load is 0 or unknown. By default it grows with the queries, and has a
 * limit of 80 %.
 */
export function work(
  { growing, subject }: Source,
  component: Component,
  resource: Resource,
  today: Interval | undefined,
  own: Partial<Work> & { readonly grows?: Grower; readonly factor?: number },
): Work[] {
  const { grows = 'queries', factor = 1 } = own;
  if (today === undefined || !(today.mid * factor > 0)) return [];
  // Each field is named, so that all works have one hidden class. The judge reads them for every future.
  return [
    {
      component,
      resource,
      amount: own.amount ?? (({ month, end }) => factor * grown(today, growing[grows], month, end)),
      perNode: own.perNode,
      copied: own.copied ?? 0,
      copies: own.copies ?? 1,
      limit: own.limit ?? busyShare,
      usual: own.usual,
      place: component === 'tidb' ? subject.application?.place : undefined,
      costOn: own.costOn,
      growth: own.growth,
      isDeadline: own.isDeadline,
      isUsualAssumed: own.isUsualAssumed,
    },
  ];
}

export function diskSpace({ sheet, growing }: Source, disk: string) {
  const limit = sheet.value('usable_share')?.mid ?? busyShare;
  const usual = sheet.value(disk)?.mid;
  return { grows: 'data', copied: 1, limit, usual, isUsualAssumed: true, growth: growing.queries } as const;
}

/** Merges several works of one component and resource, each with its own growth. The first work gives all other fields. */
export function workOfParts(parts: readonly Work[], { stores }: Subject): Work[] {
  const [first] = parts;
  if (first === undefined || parts.length === 1) return [...parts];
  const today = ({ amount }: Work) => amount({ month: 0, end: 'mid' }, stores);
  return [
    {
      ...first,
      amount: (outlook, count) => parts.reduce((total, { amount }) => total + amount(outlook, count), 0),
      copied: sum(parts.map((part) => part.copied * today(part))) / sum(parts.map(today)),
    },
  ];
}
