/**
 * Computes keys that are equal for equivalent failures. It uses these terms:
 * - The *placement tree* nests the stores by their location labels. A leaf is called a *pool*.
 * - A *shape* is a tree node's structure without names.
 * - The *members* of a domain are its stores and servers. Its `possibleMembers` are *unlocated*: their location is
 *   unknown, so they may be in the domain too.
 * - A *signature* is a short text about a member. Only interchangeable members have the same signature.
 */

import { cached } from '../../base/collections/maps';
import { type FailureDomain, type Members, memberRoles } from '../../model/description/failures/levels';
import { type Hit, hitOf, machineTagIn } from './copies/hit';
import type { PlacementNode, PlacementTree } from './copies/placement-tree';
import type { MemberSignatures } from './store-signatures';

/**
 * The key of a pair of domains packs four numbers into 53 bits: the key of each domain, the tree depth at which they
 * diverge, and an id for the union of their unlocated members. These are the limits of those numbers. A pair that
 * exceeds a limit is keyed by a text that describes it in full.
 */
const maxKeys = 2 ** 16;
const maxDepths = 2 ** 5;
const maxUnions = 2 ** 10;

/**
 * Finds failures that are equivalent by a symmetry of the cluster, so that one answer serves for all of them. A
 * domain's key describes its stores by the shapes of the locations that hold them, and counts the PD members and TiDB
 * servers that fail with it. A pair's key combines the keys of both domains with their relative position. That takes
 * only a few comparisons, which matters because a thousand machines have half a million pairs.
 */
export class Equivalence {
  private readonly domainKeys = new TextNumbering();
  private readonly unlocatedKeys = new TextNumbering();
  private readonly unionCache = new Map<number, number>();
  private readonly describedPairKeys = new TextNumbering();
  private readonly keyCache = new Map<FailureDomain, number>();
  private readonly positionCache = new Map<FailureDomain, DomainPosition>();

  constructor(
    private readonly tree: PlacementTree,
    private readonly signatures: MemberSignatures,
  ) {}

  /** Returns a key that is equal for equivalent domains. */
  keyOf(domain: FailureDomain): number {
    return cached(this.keyCache, domain, () =>
      this.domainKeys.of(describe(this.tree, this.signatures, [domain])),
    );
  }

  /** Returns the position of a domain in the tree, which `pairKey` needs. */
  positionOf(domain: FailureDomain): DomainPosition {
    return cached(this.positionCache, domain, () => ({
      domain,
      key: this.keyOf(domain),
      unlocatedKey: this.unlocatedKeys.of(JSON.stringify(domain.possibleMembers)),
      ...treePositionOf(this.tree, domain.stores),
    }));
  }

  /** Returns a key that is equal for equivalent pairs. The two domains must have no member in common. */
  pairKey(a: DomainPosition, b: DomainPosition): number {
    const depth = divergenceDepth(a, b);
    const union = a.unlocatedKey === b.unlocatedKey ? 0 : 1 + this.unionIdOf(a, b);
    if (
      depth === undefined ||
      depth >= maxDepths ||
      union >= maxUnions ||
      Math.max(a.key, b.key) >= maxKeys
    ) {
      // The key is negative, so it never equals a packed key.
      return -1 - this.describedPairKeys.of(describe(this.tree, this.signatures, [a.domain, b.domain]));
    }
    const [low, high] = a.key < b.key ? [a.key, b.key] : [b.key, a.key];
    return ((low * maxKeys + high) * maxDepths + depth) * maxUnions + union;
  }

  /** Returns an id for the union of two domains' unlocated members. It is cached, since many pairs share it. */
  private unionIdOf(a: DomainPosition, b: DomainPosition): number {
    const key = Math.min(a.unlocatedKey, b.unlocatedKey) * 2 ** 26 + Math.max(a.unlocatedKey, b.unlocatedKey);
    return cached(this.unionCache, key, () =>
      this.unlocatedKeys.of(describeUnlocated(this.signatures, [a.domain, b.domain])),
    );
  }
}

/** Assigns consecutive numbers to texts, so that equal texts have equal numbers. */
class TextNumbering {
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
  readonly unlocatedKey: number;
  /** The ids of the tree nodes that contain all of the domain's stores, from the root down. */
  readonly chain: readonly number[];
  /**
   * The parts that hold the domain's stores, within the last node of `chain`. The *parts* of a tree node are its
   * children or, for a pool, its machines.
   */
  readonly parts: readonly number[];
  /** The total number of parts of the last node in `chain`. */
  readonly partCount: number;
}

function treePositionOf(
  tree: PlacementTree,
  stores: readonly number[],
): Pick<DomainPosition, 'chain' | 'parts' | 'partCount'> {
  const [first] = stores;
  if (first === undefined) return { chain: [], parts: [], partCount: 0 };
  const { failed, children, machines } = hitOf(tree, new Set(stores));
  const chain = (tree.chains[first] ?? []).filter((node) => failed.get(node) === stores.length);
  const last = chain.at(-1);
  const failedChildIds = last === undefined ? [] : (children.get(last) ?? []).map(({ id }) => id);
  const machinesInside = last === undefined ? undefined : machines.get(last)?.keys();
  const partCount = last === undefined ? 0 : last.children.length + last.machines.length;
  return {
    chain: chain.map(({ id }) => id),
    parts: [...(machinesInside ?? failedChildIds)],
    partCount,
  };
}

/**
 * Returns the depth in the tree at which two domains diverge. Returns undefined if they overlap below that depth, or
 * if they may have stores of unknown location.
 */
function divergenceDepth(a: DomainPosition, b: DomainPosition): number | undefined {
  if (a.domain.possibleMembers.stores.length > 0 || b.domain.possibleMembers.stores.length > 0)
    return undefined;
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

/**
 * Returns the sorted signatures of these members as one text. If all members of one kind are alike, their signatures
 * are empty and add nothing.
 */
function describeSignatures(signatures: MemberSignatures, members: readonly Members[]): string {
  const signaturesOf = (kind: keyof Members) =>
    [...new Set(members.flatMap((each) => each[kind]))].map((index) => signatures[kind][index]);
  return memberRoles.map((kind) => (signatures[kind][0] ? signaturesOf(kind).sort().join('') : '')).join();
}

/** The kinds of members other than TiKV stores. */
const serverKinds = memberRoles.filter((kind) => kind !== 'stores');

/** Returns a text that describes the members of unknown location that may be in these domains. */
function describeUnlocated(signatures: MemberSignatures, domains: readonly FailureDomain[]): string {
  const unlocated = domains.map(({ possibleMembers }) => possibleMembers);
  if (unlocated.every((members) => memberRoles.every((kind) => members[kind].length === 0))) return '';
  // A member that may be in either domain counts once.
  const countOf = (kind: keyof Members) => new Set(unlocated.flatMap((members) => members[kind])).size;
  return `${serverKinds.map(countOf)} ${describeSignatures(signatures, unlocated)}`;
}

/** Returns a text that is equal for failures that differ only by interchangeable domains. */
function describe(
  tree: PlacementTree,
  signatures: MemberSignatures,
  domains: readonly FailureDomain[],
): string {
  const stores = new Set(domains.flatMap((domain) => [...domain.stores, ...domain.possibleMembers.stores]));
  const countOf = (kind: keyof Members) => domains.reduce((sum, domain) => sum + domain[kind].length, 0);
  const members = `${serverKinds.map(countOf)} ${describeSignatures(signatures, domains)}`;
  return `${members} ${describeUnlocated(signatures, domains)} ${failurePattern(tree, tree.root, hitOf(tree, stores))}`;
}

/** Returns a text for the pattern of failed stores under a tree node. It has no names, so symmetric failures share it. */
function failurePattern(tree: PlacementTree, node: PlacementNode, hit: Hit): string {
  const { shape } = node;
  const failed = hit.failed.get(node) ?? 0;
  if (failed === 0 || failed === shape.stores) return `${shape.id}${failed === 0 ? '' : '!'}`;
  if (shape.kind === 'pool') {
    const machines = [...(hit.machines.get(node) ?? [])].map(
      ([index, failedCount]) =>
        `${node.machines[index]?.length ?? 0}${machineTagIn(tree, node, index)}-${failedCount}`,
    );
    return `${shape.id}[${machines.sort().join(' ')}]`;
  }
  const childPatterns = (hit.children.get(node) ?? []).map(
    (child) => `${child.unlabelledScore ?? ''}:${failurePattern(tree, child, hit)}`,
  );
  return `${shape.id}(${childPatterns.sort().join(' ')})`;
}
