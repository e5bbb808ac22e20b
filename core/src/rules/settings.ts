/** Looks up settings in the files' configuration maps. Rules use this for settings that are not fields of `Cluster`. */

import { cached } from '../base/collections/maps';
import { remembered, rememberedEach } from '../base/collections/remembered';
import { isNearMatch } from '../base/findings/nearest';
import type { MapNode, Place, ScalarNode } from '../base/text/tree/node';
import { asMap, asScalar } from '../base/text/tree/walk';
import type { Cluster, Instance, Role } from '../input/cluster/cluster';
import { componentMaps, sharedConfig } from '../input/config/component-maps';
import type { Found } from '../input/formats/keys';
import { type ConfigEntry, configEntries, findPath } from '../input/formats/keys';
import type { RuleContext } from './context';

/** Returns the distinct configuration maps of a component. Per-instance maps come before shared maps. */
export function configMaps(cluster: Cluster, context: RuleContext, role: Role): readonly MapNode[] {
  return cached(mapsCacheOf(context), role, () => componentMaps(cluster, role, context.ofRole(role)));
}

/** The cached maps for each context. A context belongs to one run over one cluster. */
const mapsCacheOf = remembered((_: RuleContext) => new Map<Role, readonly MapNode[]>());

/** Returns every YAML key-value pair that sets `path` for a role. `a.b` matches both `a.b: 1` and `a: {b: 1}`. */
export function findSetting(
  cluster: Cluster,
  context: RuleContext,
  role: Role,
  path: string,
): readonly Found[] {
  const settings = settingsOf(cluster, context, role);
  return settings.keys.has(path)
    ? cached(settings.lookupCache, path, () => pairsWithKey(settings.maps, path))
    : [];
}

/** Returns the first setting of a role whose key is a likely misspelling of `path`. */
export function findMisspelt(
  cluster: Cluster,
  context: RuleContext,
  role: Role,
  path: string,
): Found | undefined {
  const key = [...settingsOf(cluster, context, role).keys].find(
    (one) => one !== path && isNearMatch(one, path),
  );
  return key === undefined ? undefined : findSetting(cluster, context, role, key)[0];
}

function settingsOf(cluster: Cluster, context: RuleContext, role: Role): Settings {
  return cached(settingsCacheOf(context), role, () => settingsIn(configMaps(cluster, context, role)));
}

function pairsWithKey(maps: readonly MapEntries[], path: string): Found[] {
  const found: Found[] = [];
  for (const { entries } of maps) {
    for (const { key, pair } of entries) if (key === path) found.push({ pair, value: pair.value });
  }
  return found;
}

const settingsCacheOf = remembered((_: RuleContext) => new Map<Role, Settings>());

/** The settings in a component's maps, with a cache of the lookups so far. */
interface Settings {
  readonly maps: readonly MapEntries[];
  /** The keys of all maps. Most lookups are for absent keys, which can thus be answered without a search. */
  readonly keys: ReadonlySet<string>;
  readonly lookupCache: Map<string, readonly Found[]>;
}

/**
 * The entries (keys with their values) of one map. `shape` is all its keys as one string. Most instances of a
 * component have the same shape, so each shape's keys are collected only once.
 */
interface MapEntries {
  readonly entries: readonly ConfigEntry[];
  readonly shape: string;
}

/**
 * Calls a function for each configuration map, and reuses the results for unchanged maps. Its second argument is an
 * extra cache key, which this file leaves empty.
 */
const cachedForEachMap = rememberedEach<MapNode, MapEntries>();

function settingsIn(maps: readonly MapNode[]): Settings {
  const entriesOfMaps = cachedForEachMap(maps, '', (map) => {
    const entries = configEntries(map);
    return { entries, shape: entries.map(({ key }) => key).join('\n') };
  });
  const exampleByShape = new Map<string, MapEntries>();
  for (const mapEntries of entriesOfMaps) exampleByShape.set(mapEntries.shape, mapEntries);
  const keys = new Set([...exampleByShape.values()].flatMap(({ entries }) => entries.map(({ key }) => key)));
  return { maps: entriesOfMaps, keys, lookupCache: new Map() };
}

/** Returns a setting of one instance: its own, or else the one in `server_configs`. */
export function settingOf(cluster: Cluster, { config, role }: Instance, path: string): Found | undefined {
  return findPath(asMap(config), path) ?? findPath(sharedConfig(cluster, role), path);
}

/** Returns the value that the file gives an instance's setting, if it is a scalar. */
export function scalarSetting(cluster: Cluster, instance: Instance, path: string): ScalarNode | undefined {
  return asScalar(settingOf(cluster, instance, path)?.value);
}

/** Returns true if the cluster is described by a TiUP file. */
export function isTiUP(cluster: Cluster): boolean {
  return cluster.kind === 'tiup' || cluster.kind === 'tiup-meta' || cluster.kind === 'tiup-scale-out';
}

/** Returns true if any version of TiDB Operator runs the cluster. */
export function onKubernetes(cluster: Cluster): boolean {
  return cluster.kubernetes !== undefined;
}

/** Returns the key of a role's section, or the cluster's own place if there is no such section. */
export function sectionKey(cluster: Cluster, role: Role): Place {
  return cluster.sections.find((section) => section.role === role)?.key ?? cluster.place;
}

/** Returns the place that gives the number of a role's instances: `replicas` on Kubernetes, or else the section's key. */
export function countPlace(cluster: Cluster, role: Role): Place {
  if (!onKubernetes(cluster)) return sectionKey(cluster, role);
  return cluster.instances.find((instance) => instance.role === role)?.head ?? sectionKey(cluster, role);
}
