/** Every configuration map of a cluster, with what judges it: its program, its version, who deploys it. */

import { concat } from '../../base/collections/concat';
import { remembered, rememberedEach } from '../../base/collections/remembered';
import type { MapNode, YamlNode } from '../../base/text/tree/node';
import { asMap, asScalar, find, mapAt } from '../../base/text/tree/walk';
import type { Cluster, Instance, Role } from '../cluster/cluster';
import { type ConfigComponent, configComponents } from '../schemas/config/catalogue';

export interface ConfigMap {
  readonly component: ConfigComponent;
  readonly map: MapNode;
  /** Empty where the program's own version is not known. */
  readonly version: string;
  /** No file says the version: what depends on it is a guess. */
  readonly guessed: boolean;
  /** TiUP lets each server check its file before it starts; TiDB Operator does not. */
  readonly deployer: 'tiup' | 'operator';
  /** The file is the state of a cluster that runs. */
  readonly deployed: boolean;
}

/** Returns the maps of the file itself, each once: those that all instances share, then those of single ones. */
export const configMapsOf = remembered((cluster: Cluster): readonly ConfigMap[] => {
  const judges = new Map(configComponents.map((component) => [component, judgedBy(cluster, component)]));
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
    // Also of Pods whose number is missing, or is none: their settings are not less wrong.
    ...(cluster.kubernetes?.podSets ?? []).map(ownMaps),
  ]);
  const seen = new Set<MapNode>();
  return all.filter(({ map }) => !seen.has(map) && seen.add(map));
});

const eachInstance = rememberedEach<Instance, readonly ConfigMap[]>();

/** A scale-out file has no shared settings of its own: its cluster's are judged in the cluster's file. */
function sharedOf(cluster: Cluster): YamlNode | undefined {
  if (cluster.kind !== 'tiup' && cluster.kind !== 'tiup-meta') return undefined;
  return find(asMap(cluster.root), 'server_configs')?.value;
}

/** TiUP's name of a component in `server_configs`. */
export function componentOfSection(name: string): ConfigComponent | undefined {
  return name === 'cdc' ? 'ticdc' : configComponents.find((component) => component === name);
}

export function componentOfRole(role: Role): ConfigComponent | undefined {
  return configComponents.find((component) => component === role);
}

const byMap = new WeakMap<MapNode, readonly ConfigMap[]>();

/**
 * Returns the one of before where nothing about it changed, so that what is made of it can be kept, too. Two are kept, because a rule
 * may run for a second version.
 */
function kept(component: ConfigComponent, map: MapNode, judge: Judge): ConfigMap {
  const before = byMap.get(map) ?? [];
  const same = before.find((one) => one.component === component && isSame(one, judge));
  if (same !== undefined) return same;
  const config = { component, map, ...judge };
  byMap.set(map, [config, ...before.slice(0, 1)]);
  return config;
}

function isSame(a: Judge, b: Judge): boolean {
  return (
    a.version === b.version &&
    a.guessed === b.guessed &&
    a.deployer === b.deployer &&
    a.deployed === b.deployed
  );
}

type Judge = Omit<ConfigMap, 'component' | 'map'>;

/** What judges the settings of a component. */
export function judgedBy(cluster: Cluster, component: ConfigComponent): Judge {
  const own = ownVersion(cluster, component);
  // TiProxy's releases are counted apart from the cluster's.
  const version = own ?? (component === 'tiproxy' ? '' : cluster.version.value);
  return {
    version,
    guessed: own === undefined && cluster.version.origin === 'default',
    deployer: cluster.kind.startsWith('tiup') ? 'tiup' : 'operator',
    deployed: cluster.kind === 'tiup-meta',
  };
}

/** `component_versions.tikv` of TiUP, `spec.tikv.version` of a manifest. */
function ownVersion(cluster: Cluster, component: ConfigComponent): string | undefined {
  const root = asMap(cluster.root);
  const name = component === 'tiflash-learner' ? 'tiflash' : component;
  const inTiUP = find(mapAt(root, 'component_versions'), name === 'ticdc' ? 'cdc' : name);
  const part = mapAt(root, 'spec', name);
  const text = asScalar((inTiUP ?? find(part, 'version'))?.value)?.text;
  return text === undefined || text === '' ? undefined : text;
}
