/**
 * Computes keys that are equal for equivalent failures. It uses the placement tree, which nests the stores by their
 * location labels. An inner node of the tree is called a split, and a leaf a pool. A shape is a node's structure
 * without names.
 */

import { cached } from '../../base/collections/maps';
import { type FailureDomain, kinds, type Members } from '../../model/description/failures/levels';
import { type Hit, hitOf, markOf } from './copies/hit';
import type { PlacementNode, PlacementTree } from './copies/placement-tree';
import type { MemberSigns } from './store-signs';

/** The limits of the fields that a pair's key packs into 53 bits. A pair beyond them is keyed by its full description. */
const keysMax = 2 ** 16;
const depthsMax = 2 ** 5;
const unionsMax = 2 ** 10;

/**
 * Finds failures that are equivalent by a symmetry of the cluster, so that one answer serves for all of them. A
 * domain's key describes its stores by the shapes of the locations that hold them, and counts the PD members and TiDB
 * servers that fail with it. A pair's key combines the keys of both domains with their relative position. That takes
 * only a few comparisons, which matters because a thousand machines have half a million pairs.
 */
export class Equivalence {
  private readonly singles = new Numbers();
  private readonly unions = new Numbers();
  private readonly unionsOfTwo = new Map<number, number>();
  private readonly described = new Numbers();
  private readonly positions = new Map<FailureDomain, DomainPosition>();

  constructor(
    private readonly tree: PlacementTree,
    private readonly signs: MemberSigns,
  ) {}

  /** Returns the cached position of a domain. Equivalent domains have the same `key`. */
  positionOf(domain: FailureDomain): DomainPosition {
    return cached(this.positions, domain, () => ({
      domain,
      key: this.singles.of(describe(this.tree, this.signs, [domain])),
      perhaps: this.unions.of(JSON.stringify(domain.perhaps)),
      ...treePositionOf(this.tree, domain.stores),
    }));
  }

  /** Returns a key that is equal for equivalent pairs. The two domains must have no member in common. */
  pair(a: DomainPosition, b: DomainPosition): number {
    const depth = meetingDepth(a, b);
    const union = a.perhaps === b.perhaps ? 0 : 1 + this.unionOf(a, b);
    if (
      depth === undefined ||
      depth >= depthsMax ||
      union >= unionsMax ||
      Math.max(a.key, b.key) >= keysMax
    ) {
      return -1 - this.described.of(describe(this.tree, this.signs, [a.domain, b.domain]));
    }
    const [low, high] = a.key < b.key ? [a.key, b.key] : [b.key, a.key];
    return ((low * keysMax + high) * depthsMax + depth) * unionsMax + union;
  }

  /** Returns a number for the union of two domains' members of unknown location. It is cached, since many pairs share it. */
  private unionOf(a: DomainPosition, b: DomainPosition): number {
    const key = Math.min(a.perhaps, b.perhaps) * 2 ** 26 + Math.max(a.perhaps, b.perhaps);
    return cached(this.unionsOfTwo, key, () => this.unions.of(perhapsOf(this.signs, [a.domain, b.domain])));
  }
}

/** Assigns consecutive numbers to texts, so that equal texts have equal numbers. */
class Numbers {
  private readonly known = new Map<string, number>();

  of(text: string): number {
    return cached(this.known, text, () => this.known.size);
  }
}

/** The position of a failure domain in the placement tree. */
export interface DomainPosition {
  readonly domain: FailureDomain;
  readonly key: number;
  /** A number that is equal for domains with the same members of unknown location. */
  readonly perhaps: number;
  /** The ids of the tree nodes that contain all of the domain's stores, from the root down. */
  readonly chain: readonly number[];
  /** The parts of the last node in `chain` in which the domain has stores: children of a split, or machines of a pool. */
  readonly parts: readonly number[];
  /** The total number of parts of the last node in `chain`. */
  readonly partsThere: number;
}

function treePositionOf(
  tree: PlacementTree,
  stores: readonly number[],
): Pick<DomainPosition, 'chain' | 'parts' | 'partsThere'> {
  const [first] = stores;
  if (first === undefined) return { chain: [], parts: [], partsThere: 0 };
  const { failed, children, machines } = hitOf(tree, new Set(stores));
  const chain = (tree.chains[first] ?? []).filter((node) => failed.get(node) === stores.length);
  const last = chain.at(-1);
  const inside = last === undefined ? [] : (children.get(last) ?? []).map(({ id }) => id);
  const machinesInside = last === undefined ? undefined : machines.get(last)?.keys();
  const partsThere = last === undefined ? 0 : last.children.length + last.machines.length;
  return { chain: chain.map(({ id }) => id), parts: [...(machinesInside ?? inside)], partsThere };
}

/** Returns the depth at which two domains diverge. Undefined if they overlap below it or have stores of unknown location. */
function meetingDepth(a: DomainPosition, b: DomainPosition): number | undefined {
  if (a.domain.perhaps.stores.length > 0 || b.domain.perhaps.stores.length > 0) return undefined;
  const shorter = Math.min(a.chain.length, b.chain.length);
  let depth = 0;
  while (depth < shorter && a.chain[depth] === b.chain[depth]) depth++;
  if (depth < shorter || depth === 0) return depth;
  return overlap(partsAt(a, depth), partsAt(b, depth)) ? undefined : depth;
}

/** Returns the parts in which a domain has stores, within the node at index `depth - 1` of its chain. */
function partsAt({ chain, parts }: DomainPosition, depth: number): readonly number[] {
  const next = chain[depth];
  return next === undefined ? parts : [next];
}

function overlap(a: readonly number[], b: readonly number[]): boolean {
  return a.some((part) => b.includes(part));
}

function signsIn(signs: MemberSigns, members: readonly Members[]): string {
  const of = (kind: keyof Members) =>
    [...new Set(members.flatMap((each) => each[kind]))].map((at) => signs[kind][at]);
  return kinds.map((kind) => (signs[kind][0] ? of(kind).sort().join('') : '')).join();
}

const servers = kinds.filter((kind) => kind !== 'stores');

function perhapsOf(signs: MemberSigns, domains: readonly FailureDomain[]): string {
  // A member that may be in either domain counts once.
  const all = (kind: keyof Members) => new Set(domains.flatMap(({ perhaps }) => perhaps[kind])).size;
  const unplaced = domains.map(({ perhaps }) => perhaps);
  return `${servers.map(all)} ${signsIn(signs, unplaced)}`;
}

/** Returns a text that is equal for failures that differ only by interchangeable domains. */
function describe(tree: PlacementTree, signs: MemberSigns, domains: readonly FailureDomain[]): string {
  const stores = new Set(domains.flatMap((domain) => [...domain.stores, ...domain.perhaps.stores]));
  const all = (kind: keyof Members) => domains.reduce((sum, domain) => sum + domain[kind].length, 0);
  const members = `${servers.map(all)} ${signsIn(signs, domains)}`;
  return `${members} ${perhapsOf(signs, domains)} ${trace(tree, tree.root, hitOf(tree, stores))}`;
}

function trace(tree: PlacementTree, node: PlacementNode, hit: Hit): string {
  const { shape } = node;
  const failed = hit.failed.get(node) ?? 0;
  if (failed === 0 || failed === shape.stores) return `${shape.id}${failed === 0 ? '' : '!'}`;
  if (shape.kind === 'pool') {
    const machines = [...(hit.machines.get(node) ?? [])].map(
      ([index, gone]) => `${node.machines[index]?.length ?? 0}${markOf(tree, node, index)}-${gone}`,
    );
    return `${shape.id}[${machines.sort().join(' ')}]`;
  }
  const inside = (hit.children.get(node) ?? []).map(
    (child) => `${child.unnamedWorth ?? ''}:${trace(tree, child, hit)}`,
  );
  return `${shape.id}(${inside.sort().join(' ')})`;
}
