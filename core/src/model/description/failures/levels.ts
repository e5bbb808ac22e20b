/** Lists the failure domains of a cluster, level by level, for `survive`, `simulate` and the editor's choices. */

import { groupBy } from '../../../base/collections/maps';
import { remembered, rememberedPair } from '../../../base/collections/remembered';
import { isMachineLevel, rankOf } from '../../../input/cluster/level-names';
import { processDomain } from '../../../input/cluster/location';
import { domainOf, type Node } from '../nodes';
import { bySubnet, type FailedDomain } from './failed-domain';
import type { NodesByRole } from './nodes-by-role';

/** TiKV and TiFlash stores, PD members, TiDB servers and TiProxy, as indexes into the lists of `Whereabouts`. */
export type Members = { readonly [Kind in keyof NodesByRole]: readonly number[] };

/** The nodes that fail together. */
export interface FailureDomain extends Members {
  /** The path from coarse to fine, such as `zone=z1/rack=r1`, `machine=10.0.0.1` or `store=10.0.0.1:20160`. */
  readonly path: string;
  /** The nodes that may also be in this domain, because their location is unknown. */
  readonly perhaps: Members;
  /** The same domain if machines are in the zones of their subnets. Absent if no node of `perhaps` has such a guess. */
  readonly likely?: FailureDomain;
}

export interface FailureLevel {
  /** A label's key, `machine` or `store`. */
  readonly level: string;
  readonly domains: readonly FailureDomain[];
  /** True if each domain is one machine. */
  readonly isMachine: boolean;
  /** True if no file says which Pods share a Node, so each Pod counts as its own machine. */
  readonly ofPods?: boolean;
}

export const kinds = ['stores', 'tiflash', 'pd', 'tidb', 'tiproxy'] as const satisfies (keyof NodesByRole)[];

type Found = { readonly [Kind in keyof NodesByRole]: number[] };

function nobodyYet(): Found {
  return { stores: [], tiflash: [], pd: [], tidb: [], tiproxy: [] };
}

/**
 * Returns the levels on which a cluster can lose a domain: its location labels, the stores' other labels that name a
 * level, and always the machines. A label whose domains are exactly the machines replaces the machine level. Stores
 * are a level if a machine has several.
 */
export const failureLevels = rememberedPair(levelsOf);

function levelsOf(locationLabels: readonly string[], where: NodesByRole): readonly FailureLevel[] {
  const machines = machineDomains(where);
  const labels = levelKeys(locationLabels, where)
    .map((keys) => ({ level: keys.at(-1) ?? '', domains: labelDomains(keys, where), isMachine: false }))
    .filter(({ domains }) => domains.length > 0);
  const standIn = [...labels]
    .reverse()
    .find(({ level, domains }) => areMachines(domains, where) && !mayHoldMore(level, domains));
  const levels = labels.map((level) => (level === standIn ? withMachines(level, machines, where) : level));
  if (standIn === undefined && machines.length > 0) {
    const ofPods = where.stores.some(({ address }) => address === undefined);
    levels.push({ level: 'machine', domains: machines, isMachine: true, ...(ofPods ? { ofPods } : {}) });
  }
  if (machines.some(({ stores }) => stores.length > 1)) {
    levels.push({ level: 'store', domains: storeDomains(where), isMachine: false });
  }
  return levels;
}

/**
 * Returns the keys that identify a domain on each level of labels, coarse to fine. The level's own key is last in its
 * list.
 */
export function levelKeys(locationLabels: readonly string[], where: NodesByRole): string[][] {
  const rank = (key: string) => rankOf(key) ?? Number.POSITIVE_INFINITY;
  // Labels may be listed in the wrong order. A room still fails with all of its racks.
  const levels = locationLabels.map((level, index) => [
    ...locationLabels
      .slice(0, index)
      .filter((key) => rank(key) < rank(level) || !isNestedIn(key, level, where)),
    level,
  ]);
  // Names of one rank, such as `dc` and `zone`, are ordered by how the stores nest.
  const isCoarser = (key: string, level: string) =>
    rankOf(level) !== undefined &&
    (rank(key) < rank(level) || (rank(key) === rank(level) && isNestedIn(level, key, where)));
  const unlisted = unlistedLabels(locationLabels, where);
  for (const level of unlisted) {
    // Values such as rack names may repeat, so a domain's name includes all coarser labels.
    const coarser = [...locationLabels, ...unlisted].filter((key) => isCoarser(key, level));
    const finer = levels.findIndex((known) => isCoarser(level, known.at(-1) ?? ''));
    levels.splice(finer < 0 ? levels.length : finer, 0, [...coarser.sort(byRank), level]);
  }
  return levels;
}

function byRank(a: string, b: string): number {
  return (rankOf(a) ?? 0) - (rankOf(b) ?? 0);
}

/** Returns true if each domain of `inner` lies within one domain of `outer`, and some domain of `outer` contains several. */
function isNestedIn(inner: string, outer: string, { stores }: NodesByRole): boolean {
  const outers = new Map<string, Set<string>>();
  const all = new Set<string>();
  for (const store of stores) {
    const [one, other] = [domainOf(store, inner)?.toLowerCase(), domainOf(store, outer)?.toLowerCase()];
    if (one === undefined || other === undefined) return false;
    outers.set(one, (outers.get(one) ?? new Set()).add(other));
    all.add(other);
  }
  return outers.size > all.size && [...outers.values()].every(({ size }) => size === 1);
}

/** Returns the labels that every store has and that name a level, but that `location-labels` lacks, coarse to fine. */
export function unlistedLabels(locationLabels: readonly string[], { stores }: NodesByRole): string[] {
  const listed = new Set(locationLabels.map((key) => key.toLowerCase()));
  const [first] = stores;
  // A plan may say where Pods run, although their stores have no labels.
  const isBarePod = first?.address === undefined && first?.labels.length === 0;
  const keys = isBarePod ? [...first.domains.keys()] : (first?.labels.map(({ key }) => key) ?? []);
  return [...new Set(keys)]
    .filter((key) => !listed.has(key.toLowerCase()) && rankOf(key) !== undefined)
    .filter((key) => stores.every((store) => domainOf(store, key) !== undefined))
    .sort(byRank);
}

/** The nodes of one domain of labels. */
export interface LabelDomain {
  /** The path, such as `zone=z1/rack=r1`, in the spelling of the first node. */
  readonly path: string;
  readonly values: Values;
  readonly nodes: readonly Node[];
}

/** Groups the nodes that have a value for every key. As in PD, values are compared case-insensitively. */
export function nodesByDomain(keys: readonly string[], nodes: readonly Node[]): LabelDomain[] {
  const located = nodes.filter((node) => !valuesOf(node, keys).includes(undefined));
  const groups = groupBy(located, (node) => JSON.stringify(valuesOf(node, keys)).toLowerCase());
  return [...groups.values()].map((inside) => {
    const values = valuesOf(inside[0], keys);
    return { path: keys.map((key, at) => `${key}=${values[at]}`).join('/'), values, nodes: inside };
  });
}

function valuesOf(node: Node, keys: readonly string[]): Values {
  return keys.map((key) => domainOf(node, key));
}

function labelDomains(keys: readonly string[], where: NodesByRole): FailureDomain[] {
  const all = kinds.flatMap((kind) => where[kind]);
  const isHost = isMachineLevel(keys.at(-1) ?? '');
  // A machine with another address is never a host that a label names.
  const unlocated = all
    .map((node) => ({ node, known: valuesOf(node, keys) }))
    .filter(({ node, known }) => known.includes(undefined) && !(isHost && node.address !== undefined));
  return nodesByDomain(keys, all).map(({ path, values, nodes }) => {
    const perhaps = unlocated.filter(({ known }) => mayBe(known, values)).map(({ node }) => node);
    const likely = bySubnet({ path, nodes, perhaps }, (node) => {
      const known = valuesOf(node, keys);
      return mayBe(known, values) && (known.includes(undefined) ? 'perhaps' : 'inside');
    });
    return toFailureDomain(where, { path, nodes, perhaps, ...likely });
  });
}

/** Returns the same domain with its nodes as indexes. */
export function toFailureDomain(
  where: NodesByRole,
  { path, nodes, perhaps, likely }: FailedDomain,
): FailureDomain {
  return {
    path,
    ...membersAmong(where, nodes),
    perhaps: membersAmong(where, perhaps),
    ...(likely && { likely: toFailureDomain(where, likely) }),
  };
}

type Values = readonly (string | undefined)[];

/** Returns true if no known value contradicts the domain's values. */
function mayBe(known: Values, domain: Values): boolean {
  return known.every((value, i) => value === undefined || value.toLowerCase() === domain[i]?.toLowerCase());
}

const nobody: Members = nobodyYet();

/** Returns everything that can fail alone: the domains of the levels, every machine by its address, and each server. */
export function loneDomains(
  levels: readonly FailureLevel[],
  where: NodesByRole,
  nodes: readonly Node[],
): FailureDomain[] {
  const processes = kinds.flatMap((kind) =>
    where[kind].map(({ role, id, name }, index): FailureDomain => {
      return { ...nobody, path: processDomain(role, id, name), [kind]: [index], perhaps: nobody };
    }),
  );
  const all = [...levels.flatMap(({ domains }) => domains), ...machineDomains(where, nodes), ...processes];
  return [...new Map(all.map((domain) => [domain.path, domain])).values()];
}

const indexesOf = remembered(
  (where: NodesByRole) =>
    new Map(kinds.flatMap((kind) => where[kind].map((node, index) => [node, { kind, index }] as const))),
);

/** Returns these nodes as ascending indexes. */
export function membersAmong(where: NodesByRole, nodes: readonly Node[]): Members {
  const members = nobodyYet();
  const indexes = indexesOf(where);
  for (const node of new Set(nodes)) {
    const found = indexes.get(node);
    if (found !== undefined) members[found.kind].push(found.index);
  }
  for (const kind of kinds) members[kind].sort((a, b) => a - b);
  return members;
}

/** Returns one domain for each machine of `all`, which defaults to the nodes that a verdict is about. */
function machineDomains(
  where: NodesByRole,
  all: readonly Node[] = kinds.flatMap((kind) => where[kind]),
): FailureDomain[] {
  const machines = groupBy(all, ({ machine }) => machine);
  return [...machines.values()].map((nodes) => ({
    path: `machine=${nodes[0].machineName}`,
    ...membersAmong(where, nodes),
    perhaps: nobody,
  }));
}

/** Returns true if a domain above the machines may also contain nodes whose location is unknown. */
function mayHoldMore(level: string, domains: readonly FailureDomain[]): boolean {
  return (
    !isMachineLevel(level) && domains.some(({ perhaps }) => kinds.some((kind) => perhaps[kind].length > 0))
  );
}

/** Returns true if each domain has the nodes of one machine, and each machine's stores are in one domain. */
function areMachines(domains: readonly FailureDomain[], where: NodesByRole): boolean {
  const seen = new Set<string>();
  for (const domain of domains) {
    const machines = new Set(domain.stores.map((store) => where.stores[store]?.machine ?? ''));
    const [machine] = machines;
    if (machines.size > 1 || domain.perhaps.stores.length > 0) return false;
    // A zone with one store may have PD or TiDB on other machines, which fail with it.
    const others = kinds.flatMap((kind) => domain[kind].map((index) => where[kind][index]?.machine));
    if (new Set(others).size > 1) return false;
    if (machine === undefined) continue;
    if (seen.has(machine)) return false;
    seen.add(machine);
  }
  return domains.length > 0;
}

/** Returns the machines as a level, named by the label. A machine without that label is named by its address. */
function withMachines(
  level: FailureLevel,
  machines: readonly FailureDomain[],
  where: NodesByRole,
): FailureLevel {
  const named = new Map(
    level.domains.flatMap(({ path, stores: [store], tiflash: [tiflash] }) => {
      const node = where.stores[store ?? -1] ?? where.tiflash[tiflash ?? -1];
      return node === undefined ? [] : [[node.machine, path] as const];
    }),
  );
  const domains = machines.map((domain) => ({
    ...domain,
    path: named.get(machineAt(domain, where) ?? '') ?? domain.path,
  }));
  return { level: level.level, domains, isMachine: true };
}

function machineAt(domain: Members, where: NodesByRole): string | undefined {
  return kinds.flatMap((kind) => where[kind][domain[kind][0] ?? -1] ?? [])[0]?.machine;
}

/** Returns one domain for each TiKV store. */
export function storeDomains({ stores }: NodesByRole): FailureDomain[] {
  return stores.map(({ id }, index) => ({
    ...nobody,
    path: `store=${id}`,
    stores: [index],
    perhaps: nobody,
  }));
}
