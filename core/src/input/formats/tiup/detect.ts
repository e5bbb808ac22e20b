/** Detects from its content whether a document is a TiUP topology. */

import { isNearMatch } from '../../../base/findings/nearest';
import type { MapNode, ParsedFile, YamlNode } from '../../../base/text/tree/node';
import { asMap, entries, find, mapAt, resolve } from '../../../base/text/tree/walk';
import type { DocumentKind } from '../../cluster/cluster';
import { mapSections, serverSections } from '../../schemas/tiup/topology';
import { readReplication } from '../replication';
import { serverItems } from './items';

/** The score from which a map is a topology. One or two TiUP sections reach it, but `global` or one common word does not. */
const enough = 3;

const serverFields = new Map(
  serverSections.map((section) => [section.name, new Set(section.fields.map((field) => field.name))]),
);
const mapKeys = new Map(
  mapSections.map((section) => [section.name, new Set(section.fields.map((field) => field.name))]),
);
/** The section names that only TiUP uses. */
const distinctive = new Set(['tikv_servers', 'tidb_servers', 'pd_servers', 'tiflash_servers']);
/** Keys that mark a similar but different format: TiDB Data Migration, TiDB Enterprise Manager or Kubernetes. */
const foreign = ['master_servers', 'worker_servers', 'em_cluster_servers', 'apiVersion'];

/** Returns a score for how much a map looks like a topology. A score of `enough` or more means that it is one. */
function topologyScore(map: MapNode | undefined): number {
  if (map === undefined || foreign.some((key) => find(map, key) !== undefined)) return 0;
  let score = 0;
  // Ansible's variable files have lists of names under the same keys, next to keys of their own.
  const hasOthers = entries(map).some(({ key }) => !serverFields.has(key.text) && !mapKeys.has(key.text));
  for (const pair of entries(map)) {
    const name = pair.key.text;
    if (hasOthers && holdsTexts(pair.value)) continue;
    if (serverFields.has(name)) score += sectionScore(name, pair.value);
    else if (mapKeys.has(name)) score += mapScore(name, pair.value, map);
    else if (holdsHosts(pair.value)) score += misspelt(name);
  }
  return score;
}

function sectionScore(name: string, value: YamlNode | undefined): number {
  if (holdsHosts(value) || holdsFields(value, serverFields.get(name))) return 3;
  // Under a TiUP-only name, an undefined alias must be a mistake in a topology.
  if (distinctive.has(name) && value?.kind === 'alias' && resolve(value) === undefined) return 3;
  const map = asMap(value);
  // Ansible inventories have groups of the same names, as maps with `hosts`.
  if (map !== undefined && ['hosts', 'children', 'vars'].some((key) => find(map, key) !== undefined))
    return 0;
  return distinctive.has(name) ? 2 : 1;
}

/** Returns whether a value is a list in which at least one map has a `host`. */
function holdsHosts(value: YamlNode | undefined): boolean {
  const list = resolve(value);
  if (list?.kind !== 'sequence') return false;
  return list.items.some((item) => find(asMap(item), 'host') !== undefined);
}

function holdsTexts(value: YamlNode | undefined): boolean {
  const list = resolve(value);
  return (
    list?.kind === 'sequence' && list.items.length > 0 && list.items.every(({ kind }) => kind === 'scalar')
  );
}

/** Returns whether a value is a list of maps with only the section's fields. Such items may lack only their host. */
function holdsFields(value: YamlNode | undefined, fields: ReadonlySet<string> | undefined): boolean {
  const list = resolve(value);
  if (list?.kind !== 'sequence' || fields === undefined) return false;
  const maps = list.items.map(asMap).filter((map) => map !== undefined);
  const keys = maps.flatMap((map) => map.pairs.map((pair) => pair.key.text));
  return keys.length > 0 && keys.every((key) => fields.has(key));
}

/**
 * Returns the score of an unknown section. A near miss such as `tidb_server` is decisive, and another server list
 * adds 1.
 */
function misspelt(name: string): number {
  if ([...serverFields.keys()].some((known) => isNearMatch(name, known))) return 3;
  return /_(server|servers|masters|workers)$/.test(name) ? 1 : 0;
}

function mapScore(name: string, value: YamlNode | undefined, topology: MapNode): number {
  const map = asMap(value);
  const known = mapKeys.get(name);
  // A top-level `tidb` next to an empty `server_configs` suggests settings with the wrong indentation.
  if (map === undefined && name === 'server_configs') return find(topology, 'tidb') === undefined ? 1 : 3;
  if (map === undefined || known === undefined) return 0;
  const recognised = entries(map).filter((pair) => known.has(pair.key.text) && pair.key.text !== 'grafana');
  if (recognised.length === 0) return 0;
  return name === 'server_configs' || name === 'monitored' ? 3 : 1;
}

export interface Detected {
  readonly kind: Extract<DocumentKind, 'tiup' | 'tiup-meta' | 'tiup-scale-out'>;
  readonly topology: MapNode;
  /** The outer map of a `meta.yaml`, which contains the topology. */
  readonly meta: MapNode | undefined;
  /** True if the file is only a part of a cluster, so that cluster-wide rules do not apply. */
  readonly fragment: boolean;
  /** True if the file lacks sections that a cluster needs. A cluster of only stores is incomplete, but not a fragment. */
  readonly isIncomplete: boolean;
}

export function detectTopology(root: YamlNode | undefined, file: ParsedFile): Detected | undefined {
  const map = asMap(root);
  if (map === undefined) return undefined;
  const wrapped = mapAt(map, 'topology');
  const isMeta =
    wrapped !== undefined && ['user', 'tidb_version'].some((key) => find(map, key) !== undefined);
  if (isMeta && topologyScore(wrapped) >= enough) {
    return { kind: 'tiup-meta', topology: wrapped, meta: map, fragment: false, isIncomplete: false };
  }
  if (topologyScore(map) < enough) return undefined;
  const found = shapeOf(map);
  const shape = found === 'servers' && isClusterOfStores(map) && !isCalledScaleOut(file) ? 'stores' : found;
  return {
    kind: shape === 'servers' ? 'tiup-scale-out' : 'tiup',
    topology: map,
    meta: undefined,
    fragment: shape !== 'whole' && shape !== 'stores',
    isIncomplete: shape !== 'whole',
  };
}

/**
 * Returns whether a file has location labels, which a scale-out file cannot set, and a store for each replica. TiDB's
 * page "Schedule Replicas by Topology Labels" shows such a file without PD.
 */
function isClusterOfStores(topology: MapNode): boolean {
  const pd = mapAt(topology, 'server_configs', 'pd');
  const { locationLabels, maxReplicas } = readReplication([pd]);
  if (locationLabels.value.length === 0) return false;
  const stores = serverItems(topology).find(({ section }) => section.role === 'tikv')?.items ?? [];
  return stores.length >= maxReplicas.value;
}

/**
 * Returns whether the name or a `base` directive marks a scale-out file. Its content can mislead, as users copy
 * settings into it.
 */
function isCalledScaleOut({ path, directives }: ParsedFile): boolean {
  return /scale[-_ .]?out[^/]*$/i.test(path) || directives.some(({ name }) => name === 'base');
}

/**
 * Classifies a topology as a whole cluster, servers to add, or a part. A part has only settings (a snippet for
 * `edit-config`), or has servers under a half-typed section name.
 */
function shapeOf(topology: MapNode): 'whole' | 'servers' | 'part' {
  const names = new Set(serverItems(topology).map(({ section }) => section.name));
  const has = (key: string) => names.has(key) || find(topology, key) !== undefined;
  const anyServers = entries(topology).some((pair) =>
    /_(server|servers|masters|workers)$/.test(pair.key.text),
  );
  if (!anyServers) return 'part';
  const workers = has('tikv_servers') || has('tidb_servers');
  const isTyping = entries(topology).some(
    ({ key, value }) => !serverFields.has(key.text) && !names.has(key.text) && holdsHosts(value),
  );
  if (isTyping && has('global') && !has('pd_servers')) return 'part';
  if (has('pd_servers')) return workers || has('global') ? 'whole' : 'servers';
  return has('global') && has('tikv_servers') && has('tidb_servers') ? 'whole' : 'servers';
}
