import { rankOf as rankByName } from '../../../input/cluster/level-names';
import { processDomain } from '../../../input/cluster/location';
import { domainOf, hostKeys, type Node } from '../nodes';
import type { Whereabouts } from './whereabouts';

/** TiKV and TiFlash stores, PD members and TiDB servers, as indexes into the lists of `Whereabouts`. */
export type Members = { readonly [Kind in keyof Whereabouts]: readonly number[] };

/** What fails together. */
export interface FailureDomain extends Members {
  /** Coarse to fine, `zone=z1/rack=r1`; `machine=10.0.0.1`; `store=10.0.0.1:20160`. */
  readonly path: string;
  /** Those that may stand here too, since nothing says where they stand. */
  readonly perhaps: Members;
}

export interface FailureLevel {
  /** A label's key, `machine` or `store`. */
  readonly level: string;
  readonly domains: readonly FailureDomain[];
  /** Each domain is one machine. */
  readonly isMachine: boolean;
  /** No file tells which Pods share a Node: each counts as a machine of its own. */
  readonly ofPods?: boolean;
}

export const kinds = ['stores', 'tiflash', 'pd', 'tidb'] as const satisfies (keyof Whereabouts)[];

type Found = { readonly [Kind in keyof Whereabouts]: number[] };

function nobodyYet(): Found {
  return { stores: [], tiflash: [], pd: [], tidb: [] };
}

/** Keys of labels that say where a store stands, coarse to fine. */
const placeKeys = [
  ['region', 'dc', 'datacenter', 'idc'],
  ['az', 'zone', 'room'],
  ['row', 'rack'],
  ['chassis', 'host', 'hostname', 'machine'],
];

/**
 * The levels on which a cluster can lose a domain: the location labels, labels of places that PD was not told
 * of, and always the machines. Where the domains of a label are the machines, that level stands for both,
 * with the machines that hold no store beside. Stores are a level where machines hold several.
 */
export function failureLevels(texts: readonly string[], where: Whereabouts): FailureLevel[] {
  const machines = machineDomains(where);
  const labels = labelLevels(texts, where);
  const standIn = [...labels].reverse().find(({ domains }) => areMachines(domains, where));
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

function labelLevels(texts: readonly string[], where: Whereabouts): FailureLevel[] {
  return levelKeys(texts, where).flatMap((keys) => labelLevel(keys.at(-1) ?? '', keys, where));
}

/** For each level of labels, coarse to fine, the keys that name one of its domains. Its own is the last. */
export function levelKeys(texts: readonly string[], where: Whereabouts): string[][] {
  const isCoarser = (key: string, level: string) => rankOf(key) >= 0 && rankOf(key) < rankOf(level);
  // Labels in the wrong order: a room is lost with all of its racks, whatever PD was told.
  const levels = texts.map((level, index) => [
    ...texts
      .slice(0, index)
      .filter(
        (key) =>
          (rankByName(key) ?? Number.POSITIVE_INFINITY) < (rankByName(level) ?? Number.POSITIVE_INFINITY) ||
          !standsIn(key, level, where),
      ),
    level,
  ]);
  const untold = unlistedLabels(texts, where);
  for (const level of untold) {
    // Values may repeat, as rack names do: they are told apart by all coarser labels.
    const coarser = [...texts, ...untold].filter((key) => isCoarser(key, level));
    const finer = levels.findIndex((known) => rankOf(known.at(-1) ?? '') > rankOf(level));
    levels.splice(finer < 0 ? levels.length : finer, 0, [
      ...coarser.sort((a, b) => rankOf(a) - rankOf(b)),
      level,
    ]);
  }
  return levels;
}

/** Whether each place of the one label is within one of the other, of which some hold several. */
function standsIn(inner: string, outer: string, { stores }: Whereabouts): boolean {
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

/** Labels of places that every store has and that are no location labels, coarse to fine. */
export function unlistedLabels(levels: readonly string[], { stores }: Whereabouts): string[] {
  const told = new Set(levels.map((key) => key.toLowerCase()));
  const [first] = stores;
  // A plan may say where Pods run, although their stores have no labels.
  const isBarePod = first?.address === undefined && first?.labels.length === 0;
  const keys = isBarePod ? [...first.domains.keys()] : (first?.labels.map(({ key }) => key) ?? []);
  return keys
    .filter((key, index) => keys.indexOf(key) === index && !told.has(key.toLowerCase()) && rankOf(key) >= 0)
    .filter((key) => stores.every((store) => domainOf(store, key) !== undefined))
    .sort((a, b) => rankOf(a) - rankOf(b));
}

/** -1 for a key that names no place. */
function rankOf(key: string): number {
  const word = key.toLowerCase().split('/').at(-1) ?? '';
  return placeKeys.findIndex((keys) => keys.includes(word));
}

function labelLevel(level: string, keys: readonly string[], where: Whereabouts): FailureLevel[] {
  const domains = labelDomains(keys, where);
  return domains.length === 0 ? [] : [{ level, domains, isMachine: false }];
}

interface Building extends Found {
  readonly path: string;
  readonly values: readonly string[];
}

function labelDomains(keys: readonly string[], where: Whereabouts): FailureDomain[] {
  const found = new Map<string, Building>();
  const isHost = hostKeys.test(keys.at(-1) ?? '');
  const open: { readonly kind: (typeof kinds)[number]; readonly index: number; readonly values: Values }[] =
    [];
  for (const kind of kinds) {
    where[kind].forEach((node, index) => {
      const values = keys.map((key) => domainOf(node, key));
      const whole = values.filter((value) => value !== undefined);
      if (whole.length < keys.length) {
        // A machine of another address is none of the hosts that a label names.
        if (!(isHost && node.address !== undefined)) open.push({ kind, index, values });
        return;
      }
      const folded = JSON.stringify(whole.map((value) => value.toLowerCase()));
      const path = keys.map((key, i) => `${key}=${whole[i] ?? ''}`).join('/');
      const domain = found.get(folded) ?? { path, values: whole, ...nobodyYet() };
      domain[kind].push(index);
      found.set(folded, domain);
    });
  }
  return [...found.values()].map((domain): FailureDomain => {
    const perhaps = nobodyYet();
    for (const { kind, index, values } of open) if (mayBe(values, domain.values)) perhaps[kind].push(index);
    const { values: _, ...members } = domain;
    return { ...members, perhaps };
  });
}

type Values = readonly (string | undefined)[];

/** Nothing that is known of it speaks against it. */
function mayBe(known: Values, domain: readonly string[]): boolean {
  return known.every((value, i) => value === undefined || value.toLowerCase() === domain[i]?.toLowerCase());
}

const nobody: Members = nobodyYet();

/** All that can fail alone: the domains of the levels, every machine by its address, and each server. */
export function loneDomains(levels: readonly FailureLevel[], where: Whereabouts): FailureDomain[] {
  const processes = kinds.flatMap((kind) =>
    where[kind].map(({ role, id, name }, index): FailureDomain => {
      return { ...nobody, path: processDomain(role, id, name), [kind]: [index], perhaps: nobody };
    }),
  );
  const all = [...levels.flatMap(({ domains }) => domains), ...machineDomains(where), ...processes];
  return [...new Map(all.map((domain) => [domain.path, domain])).values()];
}

/** These nodes as indexes. */
export function membersAmong(where: Whereabouts, nodes: readonly Node[]): Members {
  const wanted = new Set(nodes);
  const of = (list: readonly Node[]) => list.flatMap((node, index) => (wanted.has(node) ? [index] : []));
  return { stores: of(where.stores), tiflash: of(where.tiflash), pd: of(where.pd), tidb: of(where.tidb) };
}

function machineDomains(where: Whereabouts): FailureDomain[] {
  const found = new Map<string, Building>();
  for (const kind of kinds) {
    where[kind].forEach(({ machine, machineName }, index) => {
      const path = `machine=${machineName}`;
      const domain = found.get(machine) ?? { path, values: [], ...nobodyYet() };
      domain[kind].push(index);
      found.set(machine, domain);
    });
  }
  return [...found.values()].map(({ values: _, ...domain }) => ({ ...domain, perhaps: nobody }));
}

/** Each domain has the stores of one machine, and each machine's stores are in one domain. */
function areMachines(domains: readonly FailureDomain[], where: Whereabouts): boolean {
  const listedDomain = new Map<string, FailureDomain>();
  for (const domain of domains) {
    const machines = new Set(domain.stores.map((store) => where.stores[store]?.machine ?? ''));
    const [machine] = machines;
    if (machines.size > 1 || domain.perhaps.stores.length > 0) return false;
    if (machine === undefined) continue;
    if (listedDomain.has(machine)) return false;
    listedDomain.set(machine, domain);
  }
  return domains.length > 0;
}

/**
 * The machines under the names that the label gives them; those that it does not name under their address.
 */
function withMachines(
  level: FailureLevel,
  machines: readonly FailureDomain[],
  where: Whereabouts,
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

function machineAt(domain: Members, where: Whereabouts): string | undefined {
  return kinds.flatMap((kind) => where[kind][domain[kind][0] ?? -1] ?? [])[0]?.machine;
}

/** Each TiKV store by itself. */
export function storeDomains({ stores }: Whereabouts): FailureDomain[] {
  return stores.map(({ id }, index) => ({
    ...nobody,
    path: `store=${id}`,
    stores: [index],
    perhaps: nobody,
  }));
}
