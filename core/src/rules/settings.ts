/** Settings that stand for all instances of a component, for rules on keys that the model does not carry. */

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

/** The maps that configure a component, those of single instances first, each once. */
export function configMaps(cluster: Cluster, context: RuleContext, role: Role): readonly MapNode[] {
  return cached(mapsByRole(context), role, () => componentMaps(cluster, role, context.ofRole(role)));
}

/** A context belongs to one run over one cluster. */
const mapsByRole = remembered((_: RuleContext) => new Map<Role, readonly MapNode[]>());

/** Every place that sets a key of a component, in whatever spelling. */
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

/** The settings of a component's maps, with what was asked for. */
interface Settings {
  readonly maps: readonly Keyed[];
  /** Those of all maps: most of the hundred that rules ask for stand in none. */
  readonly keys: ReadonlySet<string>;
  readonly found: Map<string, readonly Found[]>;
}

/** A map's settings; `shape` is their keys as one text, the same for most instances of a component. */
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

/** Returns a setting of one instance: its own, else the one in `server_configs`. */
export function settingOf(cluster: Cluster, { config, role }: Instance, path: string): Found | undefined {
  return findPath(asMap(config), path) ?? findPath(sharedConfig(cluster, role), path);
}

/** Returns the value of that setting, if it is a scalar. */
export function typedSetting(cluster: Cluster, instance: Instance, path: string): ScalarNode | undefined {
  return asScalar(settingOf(cluster, instance, path)?.value);
}

/** TiUP deploys it: a file that TiUP writes or reads. */
export function isTiUP(cluster: Cluster): boolean {
  return cluster.kind === 'tiup' || cluster.kind === 'tiup-meta' || cluster.kind === 'tiup-scale-out';
}

/** TiDB Operator runs it, whichever version. */
export function onKubernetes(cluster: Cluster): boolean {
  return cluster.kubernetes !== undefined;
}

/** The file shows a part of the members and stores only: the others run in other Kubernetes clusters. */
export function spansKubernetesClusters(cluster: Cluster): boolean {
  const spec = mapAt(asMap(cluster.root), 'spec');
  return booleanOf(textAt(spec, 'acrossK8s'), 'kubernetes') === true;
}

/** The key of a role's section, where a finding about the number of its instances stands. */
export function sectionKey(cluster: Cluster, role: Role): Place {
  return cluster.sections.find((section) => section.role === role)?.key ?? cluster.place;
}

/** Where the number of a role's instances is said: on Kubernetes `replicas`, else the key of the section. */
export function countPlace(cluster: Cluster, role: Role): Place {
  if (!onKubernetes(cluster)) return sectionKey(cluster, role);
  return cluster.instances.find((instance) => instance.role === role)?.head ?? sectionKey(cluster, role);
}
