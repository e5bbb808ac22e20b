/** Lists the configuration maps of a cluster, each with its program, version and deployer (TiUP or TiDB Operator). */

import { concat } from '../../base/collections/concat';
import { remembered, rememberedEach } from '../../base/collections/remembered';
import type { MapNode, YamlNode } from '../../base/text/tree/node';
import { asMap, asScalar, find, mapAt } from '../../base/text/tree/walk';
import type { Cluster, Instance, Role } from '../cluster/cluster';
import { type ConfigComponent, configComponents } from '../schemas/config/catalogue';

export interface ConfigMap {
  readonly component: ConfigComponent;
  readonly map: MapNode;
  /** Empty if the program's own version is unknown. */
  readonly version: string;
  /** True if no file states the version, so that the version is a guess. */
  readonly guessed: boolean;
  /** TiUP has each server check its configuration before it starts. TiDB Operator does not. */
  readonly deployer: 'tiup' | 'operator';
  /** True if the file is TiUP's record of a deployed cluster. */
  readonly deployed: boolean;
}

/** Returns the file's own configuration maps without duplicates: the shared maps, and then those of single instances. */
export const configMapsOf = remembered((cluster: Cluster): readonly ConfigMap[] => {
  const judges = new Map(
    configComponents.map((component) => [component, configContextOf(cluster, component)]),
  );
  const judged = (component: ConfigComponent | undefined, node: YamlNode | undefined): ConfigMap[] => {
    const [map, judge] = [asMap(node), component && judges.get(component)];
    return component === undefined || map === undefined || judge === undefined
      ? []
      : [kept(component, map, judge)];
  };
  const ownMaps = ({ role, config, learnerConfig }: Pick<Instance, 'role' | 'config' | 'learnerConfig'>) =>
    judged(componentOfRole(role), config).concat(judged('tiflash-learner', learnerConfig));
  const all = concat([
    ...(asMap(sharedOf(cluster))?.pairs ?? []).map(({ key, value }) =>
      judged(componentOfSection(key.text), value),
    ),
    concat(eachInstance(cluster.instances, JSON.stringify([...judges.values()]), ownMaps)),
    // Include Pod sets whose replica count is missing or 0, because their settings can still be wrong.
    ...(cluster.kubernetes?.podSets ?? []).map(ownMaps),
  ]);
  const seen = new Set<MapNode>();
  return all.filter(({ map }) => !seen.has(map) && seen.add(map));
});

const eachInstance = rememberedEach<Instance, readonly ConfigMap[]>();

/** Returns `server_configs`. A scale-out file has none of its own; the settings of its base are checked in the base. */
function sharedOf(cluster: Cluster): YamlNode | undefined {
  if (cluster.kind !== 'tiup' && cluster.kind !== 'tiup-meta') return undefined;
  return find(asMap(cluster.root), 'server_configs')?.value;
}

/** Returns the component that a key of TiUP's `server_configs` names. */
export function componentOfSection(name: string): ConfigComponent | undefined {
  return name === 'cdc' ? 'ticdc' : configComponents.find((component) => component === name);
}

export function componentOfRole(role: Role): ConfigComponent | undefined {
  return configComponents.find((component) => component === role);
}

const byMap = new WeakMap<MapNode, readonly ConfigMap[]>();

/**
 * Returns the cached `ConfigMap` if nothing changed, so that caches keyed by it stay valid. Two are cached for each
 * map, because a rule may run for a second version.
 */
function kept(component: ConfigComponent, map: MapNode, judge: ConfigContext): ConfigMap {
  const before = byMap.get(map) ?? [];
  const same = before.find((one) => one.component === component && isSame(one, judge));
  if (same !== undefined) return same;
  const config = { component, map, ...judge };
  byMap.set(map, [config, ...before.slice(0, 1)]);
  return config;
}

function isSame(a: ConfigContext, b: ConfigContext): boolean {
  return (
    a.version === b.version &&
    a.guessed === b.guessed &&
    a.deployer === b.deployer &&
    a.deployed === b.deployed
  );
}

type ConfigContext = Omit<ConfigMap, 'component' | 'map'>;

/** Returns the version and the deployer against which a component's settings are checked. */
export function configContextOf(cluster: Cluster, component: ConfigComponent): ConfigContext {
  const own = ownVersion(cluster, component);
  // TiProxy has its own version numbers.
  const version = own ?? (component === 'tiproxy' ? '' : cluster.version.value);
  return {
    version,
    guessed: own === undefined && cluster.version.origin === 'default',
    deployer: cluster.kind.startsWith('tiup') ? 'tiup' : 'operator',
    deployed: cluster.kind === 'tiup-meta',
  };
}

/** Returns a component's own version: `component_versions.tikv` in TiUP, or `spec.tikv.version` in a manifest. */
function ownVersion(cluster: Cluster, component: ConfigComponent): string | undefined {
  const root = asMap(cluster.root);
  const name = component === 'tiflash-learner' ? 'tiflash' : component;
  const inTiUP = find(mapAt(root, 'component_versions'), name === 'ticdc' ? 'cdc' : name);
  const part = mapAt(root, 'spec', name);
  const text = asScalar((inTiUP ?? find(part, 'version'))?.value)?.text;
  return text === undefined || text === '' ? undefined : text;
}
