/** What one component needs of one resource. `demand.ts` lists the works of a cluster. */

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
  /** Of all nodes together, in a cluster with so many TiKV stores. */
  readonly amount: (outlook: Outlook, stores: number) => number;
  /** What each node needs besides, such as its Raft log. */
  readonly perNode?: Interval | undefined;
  /** The part of the amount that goes where the copies are. The rest goes where the queries go. */
  readonly copied: number;
  /** The copies of a Region that the amount covers. */
  readonly copies: number;
  /** The share of a node's capacity that may be used. */
  readonly limit: number;
  /** The capacity of a node whose own is not given. Without it, such a node has no limit. */
  readonly usual: number | undefined;
  /** Only the nodes in this place get queries, while any of them serves. */
  readonly place?: ReadonlyMap<string, string> | undefined;
  /** The amount is that on nodes of the `usual` size. On a node of another size, its part is so many times larger. */
  readonly costOn?: ((capacity: number) => number) | undefined;
  /** The factor by which the queries have grown, and with them the `growing` part of a pool. */
  readonly growth?: Growing[Grower] | undefined;
  /** The amount is needed only for moments, to finish queries in time. It does not add to the other load of the node. */
  readonly isDeadline?: boolean | undefined;
  /** `usual` is a guess about hardware, and the use depends on it. */
  readonly isUsualAssumed?: boolean | undefined;
}

/** What works are made of. */
export interface Source {
  readonly subject: Subject;
  readonly growing: Growing;
  readonly sheet: Values;
  /** The sheet whose middle or sample `sheet` is. */
  readonly whole: Sheet;
}

/** Returns the work, or none where there is no load or it is not known. By default it follows the queries, and may take 80 %. */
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

/** Returns one work for several of one component and resource, each with its own growth. The first gives all other fields. */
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
