/** Looks up the settings of components, for rules on keys that the cluster model does not have. */

import { cached } from '../base/collections/maps';
import { remembered, rememberedEach } from '../base/collections/remembered';
import type { MapNode, Place, ScalarNode } from '../base/text/tree/node';
import { booleanOf } from '../base/text/tree/scalar';
import { asMap, asScalar, mapAt, textAt } from '../base/text/tree/walk';
import type { Cluster, Instance, Role } from '../input/cluster/cluster';
import { componentMaps, sharedConfig } from '../input/config/component-maps';
import type { Found } from '../input/formats/keys';
import { type ConfigEntry, configEntries, findPath } from '../input/formats/keys';
import type { RuleContext } from './context';

/** Returns the distinct configuration maps of a component, those of single instances first. */
export function configMaps(cluster: Cluster, context: RuleContext, role: Role): readonly MapNode[] {
  return cached(mapsByRole(context), role, () => componentMaps(cluster, role, context.ofRole(role)));
}

/** The cached maps for each context. A context belongs to one run over one cluster. */
const mapsByRole = remembered((_: RuleContext) => new Map<Role, readonly MapNode[]>());

/** Returns every place that sets a key of a component, whether it is dotted or nested. */
export function findSetting(
  cluster: Cluster,
  context: RuleContext,
  role: Role,
  path: string,
): readonly Found[] {
  const all = cached(settingsByRole(context), role, () => settingsIn(configMaps(cluster, context, role)));
  return all.keys.has(path) ? cached(all.found, path, () => withKey(all.maps, path)) : [];
}

function withKey(maps: readonly Keyed[], path: string): Found[] {
  const found: Found[] = [];
  for (const { entries } of maps) {
    for (const { key, pair } of entries) if (key === path) found.push({ pair, value: pair.value });
  }
  return found;
}

const settingsByRole = remembered((_: RuleContext) => new Map<Role, Settings>());

/** The settings in a component's maps, with a cache of the lookups so far. */
interface Settings {
  readonly maps: readonly Keyed[];
  /** The keys of all maps. Most of the keys that rules ask for are not set, so this test comes first. */
  readonly keys: ReadonlySet<string>;
  readonly found: Map<string, readonly Found[]>;
}

/** The entries of a map. `shape` is their keys as one string, which most instances of a component share. */
interface Keyed {
  readonly entries: readonly ConfigEntry[];
  readonly shape: string;
}

const eachKeyed = rememberedEach<MapNode, Keyed>();

function settingsIn(maps: readonly MapNode[]): Settings {
  const keyed = eachKeyed(maps, '', (map) => {
    const entries = configEntries(map);
    return { entries, shape: entries.map(({ key }) => key).join('\n') };
  });
  const shapes = new Map<string, Keyed>();
  for (const one of keyed) shapes.set(one.shape, one);
  const keys = new Set([...shapes.values()].flatMap(({ entries }) => entries.map(({ key }) => key)));
  return { maps: keyed, keys, found: new Map() };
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

/** Returns true if the manifest sets `acrossK8s`, so that other members and stores run in other Kubernetes clusters. */
export function spansKubernetesClusters(cluster: Cluster): boolean {
  const spec = mapAt(asMap(cluster.root), 'spec');
  return booleanOf(textAt(spec, 'acrossK8s'), 'kubernetes') === true;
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
