/**
 * Computes the stores' location labels, from coarse to fine, and their failure domains. As in PD, keys and values are
 * compared without case, and an empty value counts as none. Source: tikv/pd pkg/core/store.go, GetLabelValue and
 * CompareLocation.
 */

import { cached } from '../base/collections/maps';
import { remembered, rememberedEach } from '../base/collections/remembered';
import { type Group, type Groups, rememberedGroups } from '../base/collections/remembered-groups';
import type { Place } from '../base/text/tree/node';
import type { Cluster, Instance, Label } from '../input/cluster/cluster';
import { partName } from '../model/results/names';

/** One location label. */
export interface Level {
  readonly name: string;
  readonly at: Place;
}

/** A store with its label for each level. A missing label is undefined. */
export interface Located {
  readonly instance: Instance;
  readonly labels: readonly (Label | undefined)[];
  /** The key of the store's domain at each level, up to its first missing label: the lower-case values, one per line. */
  readonly domainKeys: readonly string[];
}

/** The stores of one failure domain. A domain is identified by its whole path, such as `zone=z1/rack=r1`. */
export interface Domain {
  readonly level: number;
  readonly stores: readonly [Located, ...Located[]];
}

/** A cluster's levels and TiKV stores. */
export interface Locations {
  readonly levels: readonly Level[];
  readonly stores: readonly Located[];
  /** True if every store has a value for every level, so that `domains` covers all stores. */
  readonly complete: boolean;
  /** Returns the domains of a level in file order. Stores without a value at or above that level are in no domain. */
  readonly domains: (level: number) => readonly Domain[];
}

export function locationsOf(cluster: Cluster, stores: readonly Instance[]): Locations {
  const levels = levelsOf(cluster);
  const names = levels.map(({ name }) => name).join('\n');
  const all = eachLocated(stores, names, (instance) => located(instance, names));
  const complete = !eachComplete(all, '', ({ labels }) => !labels.includes(undefined)).includes(false);
  return { levels, stores: all, complete, domains: (level) => domainsOf(all, level) };
}

/** Returns the label that PD finds for a key: the first match ignoring case. Returns undefined if its value is empty. */
export function labelOf(instance: Instance, key: string): Label | undefined {
  const wanted = key.toLowerCase();
  const found = instance.labels.find(
    // Compare lengths first for speed, because a thousand stores may be looked up on every keystroke.
    (label) => label.key.length === key.length && label.key.toLowerCase() === wanted,
  );
  return found === undefined || found.value === '' ? undefined : found;
}

const eachComplete = rememberedEach<Located, boolean>();
const eachLocated = rememberedEach<Instance, Located>();

const located = remembered((instance: Instance, levels): Located => {
  const labels = levels === '' ? [] : levels.split('\n').map((level) => labelOf(instance, level));
  const domainKeys: string[] = [];
  for (const label of labels) {
    if (label === undefined) break;
    const value = label.value.toLowerCase();
    domainKeys.push(domainKeys.length === 0 ? value : `${domainKeys.at(-1)}\n${value}`);
  }
  return { instance, labels, domainKeys };
});

export function locate(instance: Instance, levels: readonly Level[]): Located {
  return located(instance, levels.map(({ name }) => name).join('\n'));
}

/** A level with its failure domains. */
export interface TopLevel extends Level {
  readonly index: number;
  readonly domains: readonly Domain[];
}

/** Returns the first level that splits the stores. At coarser levels, all stores are in one domain. */
export function topLevel({ levels, domains }: Locations): TopLevel | undefined {
  const index = levels.findIndex((_, level) => domains(level).length > 1);
  const level = levels[index];
  return level && { index, domains: domains(index), ...level };
}

/** Returns the display name of a domain, such as `r1 (z1)`. */
export function domainName(locations: Locations, domain: Domain): string {
  const path = domain.stores[0].labels
    .slice(0, domain.level + 1)
    .map((label, level) => `${locations.levels[level]?.name ?? ''}=${label?.value ?? ''}`)
    .join('/');
  return partName(path);
}

/** Returns the place of the domain's label on its first store. */
export function domainPlace({ level, stores: [first] }: Domain): Place {
  return first.labels[level]?.valueAt ?? first.instance.head;
}

/** Groups the stores by host address. Pods have no address and are left out. */
export function byMachine(stores: readonly Instance[]): readonly Group<Instance>[] {
  return machines(stores).all;
}

const machines = rememberedGroups(({ host }: Instance) => host?.value);

/** Returns the levels without repetitions, which have no effect in PD. */
function levelsOf(cluster: Cluster): Level[] {
  const { locationLabels, locationLabelPlaces } = cluster.replication;
  const seen = new Set<string>();
  const levels: Level[] = [];
  locationLabels.value.forEach((name, index) => {
    const at = locationLabelPlaces[index] ?? locationLabels.at ?? cluster.place;
    if (name === '' || seen.has(name.toLowerCase())) return;
    seen.add(name.toLowerCase());
    levels.push({ name, at });
  });
  return levels;
}

/** Returns the failure domains of a level, in the order of the stores. The result is cached for each list of stores. */
export function domainsOf(stores: readonly Located[], level: number): readonly Domain[] {
  return cached(madeOf(stores), level, () => grouped(stores, level));
}

const madeOf = remembered((_: readonly Located[]) => new Map<number, readonly Domain[]>());

const groupsByLevel: Record<number, (stores: readonly Located[]) => Groups<Located>> = {};

function grouped(all: readonly Located[], level: number): readonly Domain[] {
  groupsByLevel[level] ??= rememberedGroups(({ domainKeys }) => domainKeys[level]);
  return groupsByLevel[level](all).all.map((stores) => ({ level, stores }));
}
