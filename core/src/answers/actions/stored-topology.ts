/** Models the topology that TiUP stores for a deployed cluster, as editable maps. Each value is one line of YAML. */

import { groupBy } from '../../base/collections/maps';
import { copyInFlowQuoted } from '../../base/text/edit/copy-yaml';
import { stringText } from '../../base/text/edit/render';
import type { MapNode, Pair, YamlNode } from '../../base/text/tree/node';
import { asMap, entries, find, mapAt } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { configEntries } from '../../input/formats/keys';
import { decodeUntyped } from '../../input/formats/tiup/decode';
/** The values of one map by key, each as one line of YAML. */
export type YamlValues = ReadonlyMap<string, string>;

export interface StoredTopology {
  /** The instances by id, as they were when they joined the cluster. Their current values are in `maps`. */
  readonly servers: ReadonlyMap<string, Instance>;
  /**
   * The maps of the topology by their owner, which is the map's position in the file: `global`,
   * `server_configs > tikv`, an instance's id, or `ID > config`. Nested settings are flattened to dotted keys.
   */
  readonly maps: ReadonlyMap<string, YamlValues>;
  /** The maps of settings by their owner, as they were deployed. TiUP keeps their nesting. */
  readonly written: ReadonlyMap<string, MapNode | undefined>;
  /** The ids of the stores that were scaled in. TiUP lists these stores until they are pruned. */
  readonly leaving: ReadonlySet<string>;
}

const topLevelSections = ['global', 'monitored', 'component_versions', 'component_sources'];
/** The keys of an instance that hold its settings. Each becomes a map of its own. */
const configMaps = ['config', 'learner_config'];
export const labelsKey = 'server.labels';

const noTopology: StoredTopology = {
  servers: new Map(),
  maps: new Map(),
  written: new Map(),
  leaving: new Set(),
};

export function storedTopologyOf({ root, instances, kubernetes }: Cluster): StoredTopology {
  if (kubernetes !== undefined) return noTopology;
  const top = asMap(root);
  const maps = new Map(topLevelSections.map((name) => [name, fieldsOf(find(top, name)?.value)]));
  const written = new Map(
    pairsIn(find(top, 'server_configs')?.value).map(({ key, value }) => [
      `server_configs > ${key.text}`,
      asMap(value),
    ]),
  );
  for (const [owner, settings] of written) maps.set(owner, settingsOf(settings));
  return withServers({ ...noTopology, maps, written }, instances);
}

export function withServers(topology: StoredTopology, instances: readonly Instance[]): StoredTopology {
  const [servers, maps, written] = [
    new Map(topology.servers),
    new Map(topology.maps),
    new Map(topology.written),
  ];
  for (const instance of instances) {
    const { id, node } = instance;
    servers.set(id, instance);
    maps.set(id, fieldsOf(node));
    for (const name of configMaps) {
      const settings = mapAt(asMap(node), name);
      maps.set(`${id} > ${name}`, settingsOf(settings));
      written.set(`${id} > ${name}`, settings);
    }
  }
  return { ...topology, servers, maps, written };
}

export function withoutServers(topology: StoredTopology, ids: readonly string[]): StoredTopology {
  return {
    ...topology,
    servers: new Map([...topology.servers].filter(([id]) => !ids.includes(id))),
    leaving: new Set([...topology.leaving].filter((id) => !ids.includes(id))),
  };
}

function pairsIn(node: YamlNode | undefined): readonly Pair[] {
  const map = asMap(node);
  return map === undefined ? [] : entries(map);
}

/** Returns the fields of a YAML map, without null values and without the keys in `configMaps`. */
function fieldsOf(node: YamlNode | undefined): YamlValues {
  return new Map(
    pairsIn(node).flatMap(({ key, value }) =>
      configMaps.includes(key.text) || decodeUntyped(value) === null
        ? []
        : [[key.text, copyInFlowQuoted(value)]],
    ),
  );
}

/** Returns the settings by dotted key. The labels are joined into one value under `server.labels`. */
function settingsOf(map: MapNode | undefined): YamlValues {
  const settings = new Map<string, string>();
  const labels = new Map<string, string>();
  for (const { key, value } of map === undefined ? [] : configEntries(map)) {
    if (value === undefined || value.kind === 'map') continue;
    if (key.startsWith(`${labelsKey}.`)) labels.set(key.slice(labelsKey.length + 1), copyInFlowQuoted(value));
    else settings.set(key, copyInFlowQuoted(value));
  }
  return labels.size === 0 ? settings : settings.set(labelsKey, mapText(labels));
}

function mapText(values: Iterable<readonly [string, string]> = []): string {
  return `{ ${[...values].map(([key, value]) => `${stringText(key)}: ${value}`).join(', ')} }`;
}

/** Returns the topology as the text of a file. Stores that appear only in a dump have no YAML node, and are left out. */
export function topologyText({ servers, maps }: StoredTopology): string {
  const nestedMaps = (owner: string, names: readonly string[]) =>
    names.flatMap((name) => {
      const values = maps.get(`${owner} > ${name}`);
      return values?.size ? [[name, mapText(values)] as const] : [];
    });
  const configuredComponents = [...maps.keys()].flatMap(
    (owner) => /^server_configs > (.*)/.exec(owner)?.[1] ?? [],
  );
  const sections = groupBy(
    [...servers.values()].filter(({ node }) => node !== undefined),
    ({ section }) => section,
  );
  return [
    ...topLevelSections.map((name) => `${name}: ${mapText(maps.get(name))}`),
    `server_configs: ${mapText(nestedMaps('server_configs', configuredComponents))}`,
    ...[...sections].flatMap(([section, instances]) => [
      `${section}:`,
      ...instances.map(
        ({ id }) => `  - ${mapText([...(maps.get(id) ?? []), ...nestedMaps(id, configMaps)])}`,
      ),
    ]),
    '',
  ].join('\n');
}
