/**
 * Groups single failures and pairs of failures into classes of equivalent failures. Positions refer to the placement
 * tree, which nests the stores by their location labels. A part is a child of a tree node, or a machine in a leaf.
 */

import { append } from '../../base/collections/maps';
import type { FailureDomain } from '../../model/description/failures/levels';
import type { DomainPosition, Equivalence } from '../judge/equivalence';

/** A class of equivalent failures. One example represents all of them. */
export interface FailureClass {
  readonly example: readonly FailureDomain[];
  readonly count: number;
  /** The individual failures. They are kept only if they are to be listed. */
  readonly members: readonly (readonly FailureDomain[])[];
  /** The example and some more failures of the class, over which a sample of Regions is averaged. */
  readonly alike: readonly (readonly FailureDomain[])[];
}

/** The maximum number of failures of a class over which a sample is averaged. */
const alikeMax = 128;

/** Groups and counts failures by their keys. */
export class Classes {
  private readonly byKey = new Map<
    number | string,
    { example: FailureDomain[]; count: number; members: FailureDomain[][]; alike: FailureDomain[][] }
  >();

  constructor(private readonly keepMembers: boolean) {}

  /** Adds `count` failures that are equivalent to the failure of `a`, or of `a` and `b`. */
  put(key: number | string, a: DomainPosition, b: DomainPosition | undefined, count: number): void {
    const known = this.byKey.get(key);
    if (known === undefined) {
      const failed = domainsOf(a, b);
      this.byKey.set(key, {
        example: failed,
        count,
        members: this.keepMembers ? [failed] : [],
        alike: [failed],
      });
      return;
    }
    known.count += count;
    if (!this.keepMembers && known.alike.length >= alikeMax) return;
    const failed = domainsOf(a, b);
    if (this.keepMembers) known.members.push(failed);
    if (known.alike.length < alikeMax) known.alike.push(failed);
  }

  /** Adds another example to a class without changing its count. */
  putAlike(key: number, a: DomainPosition, b: DomainPosition): void {
    const known = this.byKey.get(key);
    if (known !== undefined && known.alike.length < alikeMax) known.alike.push(domainsOf(a, b));
  }

  all(): readonly FailureClass[] {
    return [...this.byKey.values()];
  }
}

function domainsOf(a: DomainPosition, b: DomainPosition | undefined): FailureDomain[] {
  return b === undefined ? [a.domain] : [a.domain, b.domain];
}

/** Adds every pair of domains to `classes` individually. */
export function everyPair(
  positions: readonly DomainPosition[],
  equivalence: Equivalence,
  classes: Classes,
): void {
  positions.forEach((a, index) => {
    for (let other = index + 1; other < positions.length; other++) {
      const b = positions[other];
      if (b !== undefined) classes.put(equivalence.pair(a, b), a, b, 1);
    }
  });
}

/** The domains with one key inside one enclosing node of the placement tree, grouped by the part that holds them. */
interface Row {
  readonly path: readonly number[];
  readonly byPart: Map<number, DomainPosition[]>;
  /** True if the domain has stores of unknown location. These also fail with other domains, so it forms its own row. */
  readonly isLone: boolean;
  count: number;
}

/**
 * Adds the pairs of a level without examining each, because ten thousand Pods have fifty million pairs. Domains with
 * equal keys in different parts of one location look the same to any domain elsewhere, so those pairs are counted by
 * multiplication. Pairs within one part are examined individually.
 */
export function countPairs(
  positions: readonly DomainPosition[],
  equivalence: Equivalence,
  classes: Classes,
): void {
  const rows = rowsOf(positions);
  rows.forEach((row, index) => {
    countInside(row, equivalence, classes);
    for (let other = index + 1; other < rows.length; other++) {
      const next = rows[other];
      if (next !== undefined) countAcross(row, next, equivalence, classes);
    }
  });
}

function rowsOf(positions: readonly DomainPosition[]): Row[] {
  const rows = new Map<string, Row>();
  positions.forEach((position, index) => {
    const { path, part } = enclosingDomain(position, index);
    const isLone = position.domain.perhaps.stores.length > 0;
    const key = `${position.key} ${position.perhaps} ${isLone ? index : ''} ${path.join('/')}`;
    const row = rows.get(key) ?? { path, byPart: new Map<number, DomainPosition[]>(), isLone, count: 0 };
    append(row.byPart, part, position);
    row.count++;
    rows.set(key, row);
  });
  return [...rows.values()];
}

/** The number of parts from which a location has its own rows. With fewer, its domains join the enclosing location's row. */
const partsMin = 16;

/** Returns the path of a location in which one part contains the whole domain, and that part. */
function enclosingDomain(
  { chain, parts, partsThere }: DomainPosition,
  index: number,
): { readonly path: readonly number[]; readonly part: number } {
  const [only, second] = parts;
  if (only !== undefined && second === undefined && partsThere >= partsMin)
    return { path: chain, part: only };
  // A domain without a store has no location, so it gets a unique part.
  return { path: chain.slice(0, -1), part: chain.at(-1) ?? -1 - index };
}

function countInside({ byPart, count }: Row, equivalence: Equivalence, classes: Classes): void {
  let together = 0;
  for (const there of byPart.values()) {
    together += (there.length * (there.length - 1)) / 2;
    everyPair(there, equivalence, classes);
  }
  const apart = (count * (count - 1)) / 2 - together;
  const firsts = [...byPart.values()].flatMap(([first]) => first ?? []);
  const [a, b] = firsts;
  if (apart === 0 || a === undefined || b === undefined) return;
  const key = equivalence.pair(a, b);
  classes.put(key, a, b, apart);
  for (let at = 1; at + 1 < Math.min(firsts.length, alikeMax); at++) {
    const [one, other] = [firsts[at], firsts[at + 1]];
    if (one !== undefined && other !== undefined) classes.putAlike(key, one, other);
  }
}

function countAcross(one: Row, other: Row, equivalence: Equivalence, classes: Classes): void {
  let apart = one.count * other.count;
  for (const [there, others] of sharedParts(one, other)) {
    apart -= there.length * others.length;
    for (const a of there) for (const b of others) classes.put(equivalence.pair(a, b), a, b, 1);
  }
  const pair = apart > 0 ? firstApart(one, other) : undefined;
  if (pair === undefined) return;
  const key = equivalence.pair(...pair);
  classes.put(key, ...pair, apart);
  for (const [a, b] of moreApart(one, other)) classes.putAlike(key, a, b);
}

/** Returns more pairs of domains, one from each row, that have no part in common. */
function moreApart(one: Row, other: Row): (readonly [DomainPosition, DomainPosition])[] {
  if (one.isLone || other.isLone) return [];
  const others = [...other.byPart].slice(1, alikeMax);
  return [...one.byPart].slice(1, alikeMax).flatMap(([part, [a]], at) => {
    const [otherPart, [b]] = others[(at + 1) % Math.max(1, others.length)] ?? [part, []];
    if (a === undefined || b === undefined || isInside(one, part, other, otherPart)) return [];
    return [[a, b] as const];
  });
}

/** Returns the domains of two rows that have, or may have, stores in the same part. */
function sharedParts(
  one: Row,
  other: Row,
): (readonly [readonly DomainPosition[], readonly DomainPosition[]])[] {
  if (one.path.length > other.path.length) {
    return sharedParts(other, one).map(([others, there]) => [there, others]);
  }
  const all = [...other.byPart.values()].flat();
  if (one.isLone || other.isLone) return [[[...one.byPart.values()].flat(), all]];
  if (one.path.some((node, depth) => node !== other.path[depth])) return [];
  const inside = other.path[one.path.length];
  if (inside !== undefined) {
    const around = one.byPart.get(inside);
    return around === undefined ? [] : [[around, all]];
  }
  return [...one.byPart].flatMap(([part, there]) => {
    const others = other.byPart.get(part);
    return others === undefined ? [] : [[there, others] as const];
  });
}

/** Returns one domain of each row such that they share no part. Trying two parts of each row is enough. */
function firstApart(one: Row, other: Row): readonly [DomainPosition, DomainPosition] | undefined {
  for (const [part, [a]] of [...one.byPart].slice(0, 2)) {
    for (const [otherPart, [b]] of [...other.byPart].slice(0, 2)) {
      if (a !== undefined && b !== undefined && !isInside(one, part, other, otherPart)) return [a, b];
    }
  }
  return undefined;
}

function isInside(one: Row, part: number, other: Row, otherPart: number): boolean {
  if (one.path.length > other.path.length) return isInside(other, otherPart, one, part);
  if (one.path.some((node, depth) => node !== other.path[depth])) return false;
  return part === (other.path[one.path.length] ?? otherPart);
}
