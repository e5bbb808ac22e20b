/**
 * Computes the stores' location labels, from coarse to fine, and their failure domains. As in PD, keys and values are
 * compared without case, and an empty value counts as none. Source: tikv/pd pkg/core/store.go, GetLabelValue and
 * CompareLocation.
 */

import { cached } from '../base/collections/maps';
import { remembered, rememberedEach } from '../base/collections/remembered';
import { type Groups, type NonEmptyGroup, rememberedGroups } from '../base/collections/remembered-groups';
import type { Place } from '../base/text/tree/node';
import type { Cluster, Instance, Label } from '../input/cluster/cluster';
import { partName } from '../model/results/names';

/** One entry of PD's `location-labels`, such as `zone`. */
export interface LocationLabel {
  readonly name: string;
  readonly at: Place;
}

/** A store with its label for each level. A missing label is undefined. */
export interface LocatedStore {
  readonly instance: Instance;
  readonly labels: readonly (Label | undefined)[];
  /**
   * The key of the store's domain at each level, such as `['z1', 'z1\nr1']`. The list ends at the first missing label.
   */
  readonly domainKeys: readonly string[];
}

/** The stores of one failure domain. A domain is identified by its whole path, such as `zone=z1/rack=r1`. */
export interface StoreDomain {
  /** The index of the domain's level, from 0 for the coarsest. */
  readonly level: number;
  readonly stores: readonly [LocatedStore, ...LocatedStore[]];
}

/** A cluster's levels and TiKV stores. */
export interface Locations {
  readonly levels: readonly LocationLabel[];
  readonly stores: readonly LocatedStore[];
  /** True if every store has a value for every level, so that `domains` covers all stores. */
  readonly complete: boolean;
  /** Returns the domains of a level in file order. Stores without a value at or above that level are in no domain. */
  readonly domains: (level: number) => readonly StoreDomain[];
}

export function locationsOf(cluster: Cluster, stores: readonly Instance[]): Locations {
  const levels = levelsOf(cluster);
  const levelsKey = levels.map(({ name }) => name).join('\n');
  const locatedStores = cachedLocations(stores, levelsKey, (instance) => locateByKey(instance, levelsKey));
  const complete = !cachedCompleteness(
    locatedStores,
    '',
    ({ labels }) => !labels.includes(undefined),
  ).includes(false);
  return { levels, stores: locatedStores, complete, domains: (level) => domainsOf(locatedStores, level) };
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

/**
 * Cached versions of `Array.map`, which reuse the results for unchanged items. The second argument is an extra cache
 * key.
 */
const cachedCompleteness = rememberedEach<LocatedStore, boolean>();
const cachedLocations = rememberedEach<Instance, LocatedStore>();

/**
 * Returns a store with its labels. `levelsKey` has one level name on each line. It is a string instead of a list, so
 * that it can be a cache key.
 */
const locateByKey = remembered((instance: Instance, levelsKey): LocatedStore => {
  const labels = levelsKey === '' ? [] : levelsKey.split('\n').map((level) => labelOf(instance, level));
  const domainKeys: string[] = [];
  for (const label of labels) {
    if (label === undefined) break;
    const value = label.value.toLowerCase();
    domainKeys.push(domainKeys.length === 0 ? value : `${domainKeys.at(-1)}\n${value}`);
  }
  return { instance, labels, domainKeys };
});

export function locate(instance: Instance, levels: readonly LocationLabel[]): LocatedStore {
  return locateByKey(instance, levels.map(({ name }) => name).join('\n'));
}

/** A level with its index among the levels, and its failure domains. */
export interface LevelWithDomains extends LocationLabel {
  readonly index: number;
  readonly domains: readonly StoreDomain[];
}

/** Returns the coarsest level that has several domains. */
export function firstSplittingLevel({ levels, domains }: Locations): LevelWithDomains | undefined {
  const index = levels.findIndex((_, level) => domains(level).length > 1);
  const level = levels[index];
  return level && { index, domains: domains(index), ...level };
}

/** Returns the display name of a domain, such as `r1 (z1)`. */
export function domainName(locations: Locations, domain: StoreDomain): string {
  const path = domain.stores[0].labels
    .slice(0, domain.level + 1)
    .map((label, level) => `${locations.levels[level]?.name ?? ''}=${label?.value ?? ''}`)
    .join('/');
  return partName(path);
}

/** Returns the place of the domain's label on its first store. */
export function domainPlace({ level, stores: [first] }: StoreDomain): Place {
  return first.labels[level]?.valueAt ?? first.instance.head;
}

/** Groups the stores by host address. Pods have no address and are left out. */
export function byMachine(stores: readonly Instance[]): readonly NonEmptyGroup<Instance>[] {
  return groupByHost(stores).all;
}

const groupByHost = rememberedGroups(({ host }: Instance) => host?.value);

/** Returns the levels without repetitions, which have no effect in PD. */
function levelsOf(cluster: Cluster): LocationLabel[] {
  const { locationLabels, locationLabelPlaces } = cluster.replication;
  const seen = new Set<string>();
  const levels: LocationLabel[] = [];
  locationLabels.value.forEach((name, index) => {
    const at = locationLabelPlaces[index] ?? locationLabels.at ?? cluster.place;
    if (name === '' || seen.has(name.toLowerCase())) return;
    seen.add(name.toLowerCase());
    levels.push({ name, at });
  });
  return levels;
}

/** Returns the failure domains of a level, in the order of the stores. The result is cached for each list of stores. */
export function domainsOf(stores: readonly LocatedStore[], level: number): readonly StoreDomain[] {
  return cached(domainsCacheOf(stores), level, () => groupIntoDomains(stores, level));
}

const domainsCacheOf = remembered((_: readonly LocatedStore[]) => new Map<number, readonly StoreDomain[]>());

/** One grouping function for each level, because each of them caches its last result. */
const groupersByLevel: Record<number, (stores: readonly LocatedStore[]) => Groups<LocatedStore>> = {};

function groupIntoDomains(locatedStores: readonly LocatedStore[], level: number): readonly StoreDomain[] {
  groupersByLevel[level] ??= rememberedGroups(({ domainKeys }) => domainKeys[level]);
  return groupersByLevel[level](locatedStores).all.map((stores) => ({ level, stores }));
}
