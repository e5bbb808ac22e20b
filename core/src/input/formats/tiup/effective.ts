/**
 * Computes the effective values of a topology, with TiUP's defaults and derived names and directories, as after
 * `Specification.UnmarshalYAML`. Untyped maps such as `config` stay in the tree and are read on demand.
 */

import { remembered, rememberedEach } from '../../../base/collections/remembered';
import { rememberedGroups } from '../../../base/collections/remembered-groups';
import type { MapNode, Place, YamlNode } from '../../../base/text/tree/node';
import { asScalar, entries, find, firstToken, mapAt } from '../../../base/text/tree/walk';
import type { Derivation, Field, ServerSection } from '../../schemas/tiup/field';
import {
  componentSources,
  componentVersions,
  global as globalSection,
  monitored as monitoredSection,
} from '../../schemas/tiup/map-sections';
import { decodeBool, isNull, meantInt } from './decode';
import { joinDirs } from './dirs';
import { tiflashDataDir } from './tiflash-dirs';

export type Value = string | number | boolean;
/** The values by field name. A missing field means empty, zero or false. */
export type Values = Readonly<Record<string, Value>>;

export interface EffectiveInstance {
  readonly section: ServerSection;
  readonly values: Values;
  readonly node: MapNode;
  readonly host: string;
  /** The address that TiUP connects to. Instances with the same address share one file system. */
  readonly machine: string;
  /** The instance's name in commands: `host:port`. */
  readonly id: string;
}

export interface EffectiveTopology {
  readonly global: Values;
  readonly monitored: Values;
  readonly componentVersions: Values;
  readonly componentSources: Values;
  /**
   * The instances in the file's order, with those of a scale-out last, so that a conflict is reported on the later
   * instance.
   */
  readonly instances: readonly EffectiveInstance[];
  /** The map that holds `global`, `server_configs` and the other top-level sections. */
  readonly root: MapNode | undefined;
  /** The place for findings about the whole topology. */
  readonly place: Place;
}

/** An item of a server section, as it is written. */
export interface Item {
  readonly section: ServerSection;
  readonly node: MapNode;
}

/** Returns the effective values. `root` has the values that instances inherit. `items` may come from several files. */
export function effectiveTopology(
  root: MapNode | undefined,
  items: readonly Item[],
  place: Place,
): EffectiveTopology {
  const global = valuesOf(mapAt(root, 'global'), globalSection.fields);
  const inherited = JSON.stringify(global);
  return {
    global,
    monitored: monitoredValues(valuesOf(mapAt(root, 'monitored'), monitoredSection.fields), global),
    componentVersions: valuesOf(mapAt(root, 'component_versions'), componentVersions.fields),
    componentSources: valuesOf(mapAt(root, 'component_sources'), componentSources.fields),
    instances: eachInstance(items, inherited, (item) => effectiveInstance(item, global, inherited)),
    root,
    place,
  };
}

function monitoredValues(own: Values, global: Values): Values {
  const name = `monitor-${own.node_exporter_port}`;
  const deployDir = textOf(own, 'deploy_dir') || joinDirs(textOf(global, 'deploy_dir'), name);
  const logDir = textOf(own, 'log_dir') || 'log';
  const placed = logDir.startsWith('/') || logDir.startsWith(deployDir);
  return {
    ...own,
    deploy_dir: deployDir,
    data_dir: textOf(own, 'data_dir') || joinDirs(textOf(global, 'data_dir'), name),
    log_dir: placed ? logDir : joinDirs(deployDir, logDir),
  };
}

/** A cache of instances by their nodes. A keystroke changes only one item, so the others are reused. */
const known = new WeakMap<MapNode, { readonly inherited: string; readonly instance: EffectiveInstance }>();

const eachInstance = rememberedEach<Item, EffectiveInstance>();

function effectiveInstance(item: Item, global: Values, inherited: string): EffectiveInstance {
  const before = known.get(item.node);
  if (before?.inherited === inherited && before.instance.section === item.section) return before.instance;
  const instance = resolveInstance(item, global);
  known.set(item.node, { inherited, instance });
  return instance;
}

function resolveInstance({ section, node }: Item, global: Values): EffectiveInstance {
  const own = valuesOf(node, section.fields);
  const values: Record<string, Value> = { ...own };
  const port = numberOf(own, section.mainPort);
  for (const { name, derived } of prepared(section.fields).derived) {
    if (Object.hasOwn(own, name)) continue;
    const value = derive(derived, section, `${section.prefix}-${port}`, own, global);
    if (value !== undefined && value !== '') values[name] = value;
  }
  for (const name of ['arch', 'os']) {
    if (Object.hasOwn(own, name)) values[name] = platformName(textOf(own, name));
  }
  const override = section.role === 'tiflash' ? tiflashDataDir(node).dirs : undefined;
  if (override !== undefined) values.data_dir = override;
  const host = textOf(own, 'host');
  return {
    section,
    values,
    node,
    host,
    machine: textOf(own, 'manage_host') || host,
    id: `${host}:${port}`,
  };
}

/**
 * Returns the value of a field that an instance does not set. `directory` is the instance's folder name, such as
 * `tikv-20160`.
 */
function derive(
  derivation: Derivation,
  section: ServerSection,
  directory: string,
  own: Values,
  global: Values,
): Value | undefined {
  const from = (name: string) => textOf(global, name);
  switch (derivation) {
    case 'global-ssh-port':
      return global.ssh_port;
    case 'deploy-dir':
      return joinDirs(from('deploy_dir'), directory);
    case 'data-dir':
      return from('data_dir').startsWith('/')
        ? `${from('data_dir')}/${directory}`
        : from('data_dir') || 'data';
    case 'log-dir':
      return from('log_dir').startsWith('/')
        ? joinDirs(from('log_dir'), directory)
        : from('log_dir') || 'log';
    case 'member-name': {
      const prefix = section.memberPrefix ?? section.prefix;
      return `${prefix}-${textOf(own, 'host')}-${numberOf(own, section.mainPort)}`;
    }
    // TiUP derives these two later: once the version is known, and when it writes the configurations.
    case 'ng-port':
    case 'listen-host':
      return undefined;
  }
}

/** Normalizes an architecture to the name in TiUP's repository: `x86_64` is `amd64`, and `aarch64` is `arm64`. */
function platformName(name: string): string {
  const lower = name.toLowerCase();
  if (lower === 'x86_64') return 'amd64';
  return lower === 'aarch64' ? 'arm64' : lower;
}

/** Indexes the fields of a typed map by name, and collects their defaults and derivations. */
const prepared = remembered((fields: readonly Field[]) => ({
  byName: new Map(fields.map((field) => [field.name, field])),
  fallbacks: Object.fromEntries(
    fields.flatMap(({ name, fallback }) => (fallback === undefined ? [] : [[name, fallback] as const])),
  ),
  derived: fields.flatMap(({ name, derived }) => (derived === undefined ? [] : [{ name, derived }])),
}));

/** Returns the scalar fields of a typed map, with defaults. A value that TiUP cannot decode is left out. */
function valuesOf(map: MapNode | undefined, fields: readonly Field[]): Values {
  const { byName, fallbacks } = prepared(fields);
  const values: Record<string, Value> = { ...fallbacks };

  // If a key is repeated, the last value wins.
  for (const { key, value: node } of entries(map)) {
    const field = byName.get(key.text);
    if (field === undefined) continue;
    const value = written(node, field) ?? field.fallback;
    if (value === undefined || value === unreadable) delete values[field.name];
    else values[field.name] = value;
  }
  return values;
}

/** Marks a value that cannot be decoded, so that the default does not replace it. */
const unreadable = Symbol('unreadable');

function written(node: YamlNode | undefined, { type }: Field): Value | typeof unreadable | undefined {
  const scalar = asScalar(node);
  if (scalar === undefined) return node === undefined ? undefined : unreadable;
  if (isNull(scalar)) return undefined;
  switch (type) {
    case 'string':
      return scalar.text === '' ? undefined : scalar.text;
    case 'int':
    case 'port':
    case 'ng-port': {
      const number = meantInt(scalar);
      if (number === undefined) return unreadable;
      return number === 0 ? undefined : number;
    }
    case 'bool':
      return decodeBool(scalar) ?? unreadable;
    default:
      return unreadable;
  }
}

export function textOf(values: Values, name: string): string {
  const value = values[name];
  return typeof value === 'string' ? value : '';
}

export function numberOf(values: Values, name: string): number {
  const value = values[name];
  return typeof value === 'number' ? value : 0;
}

export function hostOf({ host }: EffectiveInstance): string {
  return host;
}

export function machineOf({ machine }: EffectiveInstance): string {
  return machine;
}

export function idOf({ id }: EffectiveInstance): string {
  return id;
}

/** Returns the place of a field's value, or else of the instance's host, or else of its first key. */
export function placeOf({ node }: EffectiveInstance, field: string): Place {
  return find(node, field)?.value ?? find(node, 'host')?.value ?? firstToken(node);
}

/** Groups the instances by machine, in the file's order. `hostsOf` groups them by host. */
export const machinesOf = rememberedGroups(machineOf);
export const hostsOf = rememberedGroups(hostOf);

/** Returns, for each instance, whether it is the only instance on its host. */
function areAlone(instances: readonly EffectiveInstance[]): readonly boolean[] {
  return areUnique(eachHost(instances, '', hostOf));
}

const eachHost = rememberedEach<EffectiveInstance, string>();

const areUnique = remembered((hosts: readonly string[]) => {
  const isUnique = new Map<string, boolean>();
  for (const host of hosts) isUnique.set(host, !isUnique.has(host));
  return hosts.map((host) => isUnique.get(host) === true);
});

/** Returns the instances that share their host with another instance, in the file's order. */
export function sharingHosts(instances: readonly EffectiveInstance[]): readonly EffectiveInstance[] {
  const alone = areAlone(instances);
  return instances.filter((_, at) => !alone[at]);
}

/**
 * Returns the instances that may have a conflict: those that share a host, and those that conflict with themselves.
 * `tidy` is true for each instance that has no conflict with itself.
 */
export function comparable(
  instances: readonly EffectiveInstance[],
  tidy: readonly boolean[],
): readonly EffectiveInstance[] {
  const alone = areAlone(instances);
  return instances.filter((_, at) => !alone[at] || !tidy[at]);
}
