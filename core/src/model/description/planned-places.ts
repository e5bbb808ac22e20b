/** Decides what the plan's `hosts` add to the failure domains. Machines fail together whether or not PD knows of it. */

import { groupBy } from '../../base/collections/maps';
import {
  isMachineLevel,
  isWithinZone,
  isZoneLevel,
  levelNamed,
  rankOf,
} from '../../input/cluster/level-names';
import { isZoneKey } from '../../input/formats/operator/scheduling';
import type { Node } from './node';

/** Returns the label keys that the plan states for any of the nodes, in lower case. */
export function plannedKeysOf(nodes: readonly Node[]): string[] {
  return [...new Set(nodes.flatMap(({ plannedKeys = [] }) => plannedKeys))];
}

function nodesByValue(nodes: readonly Node[], key: string): Map<string | undefined, [Node, ...Node[]]> {
  return groupBy(
    nodes.filter(({ domains }) => domains.has(key)),
    ({ domains }) => domains.get(key)?.toLowerCase(),
  );
}

const haveStandardZones = (stores: readonly Node[]) => stores.some(({ standardZone }) => standardZone);

/** Returns true if some domain of `inner` has stores with different values for `outer`. */
function spans(stores: readonly Node[], inner: string, outer: string): boolean {
  return [...nodesByValue(stores, inner).values()].some((inside) => nodesByValue(inside, outer).size > 1);
}

function divideAlike(stores: readonly Node[], one: string, other: string): boolean {
  return (
    stores.every(({ domains }) => domains.has(other)) &&
    !spans(stores, one, other) &&
    !spans(stores, other, one)
  );
}

/** Returns true if `level` has Kubernetes' own zones, and a label above it differs within one. The zone still fails as a whole. */
export function splitsZone(stores: readonly Node[], outer: string, level: string): boolean {
  return (
    isZoneLevel(level) && haveStandardZones(stores) && spans(stores, level.toLowerCase(), outer.toLowerCase())
  );
}

/**
 * Returns the levels that only the plan knows. A well-known key is a level if it puts several machines in one place. A
 * key above the machines is also one if it locates every store. The zones of listed Nodes always are.
 */
export function plannedLevels(nodes: readonly Node[], knownLevels: readonly string[]): string[] {
  const levels = knownLevels.map((level) => level.toLowerCase());
  const stores = nodes.filter(({ role }) => role === 'tikv');
  const arePods = stores.some(({ address }) => address === undefined);
  for (const key of plannedKeysOf(nodes)) {
    // For a Pod, `zone` and `topology.kubernetes.io/zone` are the same label.
    const known = arePods ? levelNamed(levels, key) : levels.find((level) => level === key);
    // A level such as `dc` hides Kubernetes' own zones only if it divides the stores in the same way.
    const isKnown =
      known !== undefined &&
      !(isZoneKey(key) && known !== key && haveStandardZones(stores) && !divideAlike(stores, key, known));
    if (isKnown || rankOf(key) === undefined) continue;
    const joinsMachines = [...nodesByValue(nodes, key).values()].some((inside) =>
      inside.some(({ machine }) => machine !== inside[0].machine),
    );
    const isListedZone = isZoneKey(key) && haveStandardZones(stores);
    if (
      joinsMachines ||
      isListedZone ||
      (!isMachineLevel(key) && stores.every(({ domains }) => domains.has(key)))
    )
      levels.push(key);
  }
  return levels.slice(knownLevels.length);
}

/**
 * Returns true if a host that only the plan names has stores with different labels for `outer`, such as two zones. Those
 * labels do not keep its machines from failing together. If the plan states the zones too, it means different hosts.
 */
export function hostSpans(stores: readonly Node[], level: string, outer: string): boolean {
  const [hostKey, outerKey] = [level.toLowerCase(), outer.toLowerCase()];
  if (!isMachineLevel(hostKey)) return false;
  const planned = stores.filter(
    ({ plannedKeys, labels }) =>
      plannedKeys?.includes(hostKey) &&
      !plannedKeys.includes(outerKey) &&
      labels.every(({ key }) => key.toLowerCase() !== hostKey),
  );
  return spans(planned, hostKey, outerKey);
}

/**
 * Completes the locations for which the plan names only a host or a rack. Such a machine is in the same zone as the
 * others there, unless several zones use that name.
 */
export function withEnclosingPlaces(nodes: readonly Node[]): readonly Node[] {
  const rank = (key: string) => rankOf(key) ?? Number.POSITIVE_INFINITY;
  const finestFirst = plannedKeysOf(nodes)
    .filter(isWithinZone)
    .sort((a, b) => rank(b) - rank(a));
  return finestFirst.reduce((located, key) => {
    const completed = new Map<Node, Node>();
    for (const inside of nodesByValue(located, key).values()) {
      const coarser = inside.flatMap(({ domains }) =>
        [...domains].filter(([other]) => rank(other) < rank(key)),
      );
      const enclosing = new Map(coarser);
      if (coarser.some(([other, value]) => enclosing.get(other)?.toLowerCase() !== value.toLowerCase()))
        continue;
      for (const node of inside)
        if (node.plannedKeys?.includes(key)) completed.set(node, within(node, enclosing));
    }
    return located.map((node) => completed.get(node) ?? node);
  }, nodes);
}

/** Returns the node with these domains too. They take the place of a guess. */
function within(node: Node, enclosing: ReadonlyMap<string, string>): Node {
  const { likelyDomains: _, ...stated } = node;
  const domains = new Map([...enclosing, ...node.domains]);
  return domains.size === node.domains.size ? node : { ...stated, domains };
}
