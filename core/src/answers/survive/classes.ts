/**
 * Groups single failures and pairs of failures into classes of equivalent failures.
 * - The placement tree nests the stores by their location labels.
 * - The *parts* of a tree node are its children, such as the racks of a zone. The parts of a leaf are its machines.
 * - A `DomainPosition` is the position of a failure domain in that tree. Equivalent domains have the same `key`.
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
  /** The example and some more failures of the class. Figures from the sample of Regions are averaged over them. */
  readonly alike: readonly (readonly FailureDomain[])[];
}

/** The maximum length of `alike`. */
const maxExamples = 128;

/** Groups and counts failures by their keys. */
export class FailureClasses {
  private readonly byKey = new Map<
    number | string,
    { example: FailureDomain[]; count: number; members: FailureDomain[][]; alike: FailureDomain[][] }
  >();

  constructor(private readonly keepMembers: boolean) {}

  /** Adds `count` failures that are equivalent to the failure of `a`, or of `a` and `b`. */
  put(key: number | string, a: DomainPosition, b: DomainPosition | undefined, count: number): void {
    const existing = this.byKey.get(key);
    if (existing === undefined) {
      const failed = domainsOf(a, b);
      this.byKey.set(key, {
        example: failed,
        count,
        members: this.keepMembers ? [failed] : [],
        alike: [failed],
      });
      return;
    }
    existing.count += count;
    if (!this.keepMembers && existing.alike.length >= maxExamples) return;
    const failed = domainsOf(a, b);
    if (this.keepMembers) existing.members.push(failed);
    if (existing.alike.length < maxExamples) existing.alike.push(failed);
  }

  /** Adds another example to a class without changing its count. */
  addExample(key: number, a: DomainPosition, b: DomainPosition): void {
    const existing = this.byKey.get(key);
    if (existing !== undefined && existing.alike.length < maxExamples) existing.alike.push(domainsOf(a, b));
  }

  all(): readonly FailureClass[] {
    return [...this.byKey.values()];
  }
}

function domainsOf(a: DomainPosition, b: DomainPosition | undefined): FailureDomain[] {
  return b === undefined ? [a.domain] : [a.domain, b.domain];
}

/** Adds every pair of domains to `classes` individually. */
export function addEveryPair(
  positions: readonly DomainPosition[],
  equivalence: Equivalence,
  classes: FailureClasses,
): void {
  positions.forEach((a, index) => {
    for (let otherIndex = index + 1; otherIndex < positions.length; otherIndex++) {
      const b = positions[otherIndex];
      if (b !== undefined) classes.put(equivalence.pairKey(a, b), a, b, 1);
    }
  });
}

/**
 * A set of domains with equal keys inside one tree node. `path` leads to that tree node, and `byPart` groups the
 * domains by the part that holds them.
 */
interface DomainSet {
  readonly first: DomainPosition;
  readonly path: readonly number[];
  readonly byPart: Map<number, DomainPosition[]>;
  /**
   * True if stores of unknown location may be in the domain. They may be in any other domain too, so such a domain
   * forms a set by itself.
   */
  readonly hasUnlocatedStores: boolean;
  count: number;
}

/**
 * Adds the pairs of a level without examining each, because ten thousand Pods have fifty million pairs. Domains with
 * equal keys in different parts of one tree node look the same to any domain elsewhere, so those pairs are counted by
 * multiplication. Pairs within one part are examined individually.
 */
export function countPairs(
  positions: readonly DomainPosition[],
  equivalence: Equivalence,
  classes: FailureClasses,
): void {
  const sets = domainSetsOf(positions);
  sets.forEach((domainSet, index) => {
    countInside(domainSet, equivalence, classes);
    for (let otherIndex = index + 1; otherIndex < sets.length; otherIndex++) {
      const otherSet = sets[otherIndex];
      if (otherSet !== undefined) countAcross(domainSet, otherSet, equivalence, classes);
    }
  });
}

function domainSetsOf(positions: readonly DomainPosition[]): DomainSet[] {
  const sets = new Map<string, DomainSet>();
  positions.forEach((position, index) => {
    const { path, part } = enclosingPart(position, index);
    const isLone = position.domain.possibleMembers.stores.length > 0;
    const key = `${position.key} ${position.unlocatedKey} ${isLone ? index : ''} ${path.join('/')}`;
    const domainSet = sets.get(key) ?? {
      first: position,
      path,
      byPart: new Map<number, DomainPosition[]>(),
      hasUnlocatedStores: isLone,
      count: 0,
    };
    append(domainSet.byPart, part, position);
    domainSet.count++;
    sets.set(key, domainSet);
  });
  return [...sets.values()];
}

/** A tree node needs at least this many parts to get its own sets. With fewer, its domains join the sets of its parent. */
const minParts = 16;

/**
 * Finds a part that contains the whole domain. Returns the part and the path to its tree node. `chain` has the ids of
 * the tree nodes that contain the domain. The last of them has `partCount` parts, and the domain occupies `parts`.
 */
function enclosingPart(
  { chain, parts, partCount }: DomainPosition,
  index: number,
): { readonly path: readonly number[]; readonly part: number } {
  const [onlyPart, second] = parts;
  if (onlyPart !== undefined && second === undefined && partCount >= minParts)
    return { path: chain, part: onlyPart };
  // A domain without a store has no location, so it gets a unique part.
  return { path: chain.slice(0, -1), part: chain.at(-1) ?? -1 - index };
}

/** Adds the pairs whose domains are both in one set. */
function countInside({ byPart, count }: DomainSet, equivalence: Equivalence, classes: FailureClasses): void {
  let pairsInSamePart = 0;
  for (const partDomains of byPart.values()) {
    pairsInSamePart += (partDomains.length * (partDomains.length - 1)) / 2;
    addEveryPair(partDomains, equivalence, classes);
  }
  const pairsApart = (count * (count - 1)) / 2 - pairsInSamePart;
  const firstOfEachPart = [...byPart.values()].flatMap(([first]) => first ?? []);
  const [a, b] = firstOfEachPart;
  if (pairsApart === 0 || a === undefined || b === undefined) return;
  const key = equivalence.pairKey(a, b);
  classes.put(key, a, b, pairsApart);
  for (let index = 1; index + 1 < Math.min(firstOfEachPart.length, maxExamples); index++) {
    const [one, other] = [firstOfEachPart[index], firstOfEachPart[index + 1]];
    if (one !== undefined && other !== undefined) classes.addExample(key, one, other);
  }
}

/** Adds the pairs with one domain from each of two sets. */
function countAcross(
  one: DomainSet,
  other: DomainSet,
  equivalence: Equivalence,
  classes: FailureClasses,
): void {
  let pairsApart = one.count * other.count;
  // If all disks differ, each set has a single domain.
  if (pairsApart === 1) {
    classes.put(equivalence.pairKey(one.first, other.first), one.first, other.first, 1);
    return;
  }
  for (const [partDomains, otherDomains] of sharedParts(one, other)) {
    pairsApart -= partDomains.length * otherDomains.length;
    for (const a of partDomains)
      for (const b of otherDomains) classes.put(equivalence.pairKey(a, b), a, b, 1);
  }
  const pair = pairsApart > 0 ? firstDisjointPair(one, other) : undefined;
  if (pair === undefined) return;
  const key = equivalence.pairKey(...pair);
  classes.put(key, ...pair, pairsApart);
  for (const [a, b] of moreDisjointPairs(one, other)) classes.addExample(key, a, b);
}

/** Returns more pairs of domains, one from each set, that have no part in common. */
function moreDisjointPairs(one: DomainSet, other: DomainSet): (readonly [DomainPosition, DomainPosition])[] {
  if (one.hasUnlocatedStores || other.hasUnlocatedStores) return [];
  const otherParts = [...other.byPart].slice(1, maxExamples);
  return [...one.byPart].slice(1, maxExamples).flatMap(([part, [a]], index) => {
    const [otherPart, [b]] = otherParts[(index + 1) % Math.max(1, otherParts.length)] ?? [part, []];
    if (a === undefined || b === undefined || partsOverlap(one, part, other, otherPart)) return [];
    return [[a, b] as const];
  });
}

/** Pairs up lists of domains, one list from each set, that have or may have stores in the same part. */
function sharedParts(
  one: DomainSet,
  other: DomainSet,
): (readonly [readonly DomainPosition[], readonly DomainPosition[]])[] {
  if (one.path.length > other.path.length) {
    return sharedParts(other, one).map(([otherDomains, partDomains]) => [partDomains, otherDomains]);
  }
  const allOtherDomains = [...other.byPart.values()].flat();
  if (one.hasUnlocatedStores || other.hasUnlocatedStores)
    return [[[...one.byPart.values()].flat(), allOtherDomains]];
  if (one.path.some((node, depth) => node !== other.path[depth])) return [];
  const partOnPath = other.path[one.path.length];
  if (partOnPath !== undefined) {
    const domainsOnPath = one.byPart.get(partOnPath);
    return domainsOnPath === undefined ? [] : [[domainsOnPath, allOtherDomains]];
  }
  return [...one.byPart].flatMap(([part, partDomains]) => {
    const otherDomains = other.byPart.get(part);
    return otherDomains === undefined ? [] : [[partDomains, otherDomains] as const];
  });
}

/** Returns one domain of each set such that they share no part. Trying two parts of each set is enough. */
function firstDisjointPair(
  one: DomainSet,
  other: DomainSet,
): readonly [DomainPosition, DomainPosition] | undefined {
  for (const [part, [a]] of [...one.byPart].slice(0, 2)) {
    for (const [otherPart, [b]] of [...other.byPart].slice(0, 2)) {
      if (a !== undefined && b !== undefined && !partsOverlap(one, part, other, otherPart)) return [a, b];
    }
  }
  return undefined;
}

/** Returns true if a part of one set equals or contains a part of the other. */
function partsOverlap(one: DomainSet, part: number, other: DomainSet, otherPart: number): boolean {
  if (one.path.length > other.path.length) return partsOverlap(other, otherPart, one, part);
  if (one.path.some((node, depth) => node !== other.path[depth])) return false;
  return part === (other.path[one.path.length] ?? otherPart);
}
