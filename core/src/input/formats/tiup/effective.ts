/**
 * Computes the effective values of a TiUP topology, as TiUP's `Specification.UnmarshalYAML` does: the written values,
 * the defaults, and the derived names and directories. Only scalar fields are decoded. Free-form maps such as `config`
 * stay in the YAML tree and are read on demand.
 */

import { remembered, rememberedEach } from '../../../base/collections/remembered';
import { rememberedGroups } from '../../../base/collections/remembered-groups';
import type { MapNode, Place, YamlNode } from '../../../base/text/tree/node';
import { asScalar, entries, find, firstToken, mapAt } from '../../../base/text/tree/walk';
import type { DerivedDefault, ServerSection, TopologyField } from '../../schemas/tiup/field';
import {
  componentSources,
  componentVersions,
  global as globalSection,
  monitored as monitoredSection,
} from '../../schemas/tiup/map-sections';
import { decodeBool, decodeIntLeniently, isNull } from './decode';
import { joinDirs } from './dirs';
import { tiflashDataDir } from './tiflash-dirs';

export type TiupFieldValue = string | number | boolean;
/** The values by field name. A missing field means empty, zero or false. */
export type TiupFieldValues = Readonly<Record<string, TiupFieldValue>>;

export interface EffectiveInstance {
  readonly section: ServerSection;
  readonly values: TiupFieldValues;
  readonly node: MapNode;
  readonly host: string;
  /** The address that TiUP connects to. Instances with the same address share one file system. */
  readonly machine: string;
  /** The instance's name in commands: `host:port`. */
  readonly id: string;
}

export interface EffectiveTopology {
  readonly global: TiupFieldValues;
  readonly monitored: TiupFieldValues;
  readonly componentVersions: TiupFieldValues;
  readonly componentSources: TiupFieldValues;
  /**
   * The instances in the file's order. Instances from a scale-out file come last, so that a conflict is reported on the
   * new instance.
   */
  readonly instances: readonly EffectiveInstance[];
  /** The map that holds `global`, `server_configs` and the other top-level sections. */
  readonly root: MapNode | undefined;
  /** The place for findings about the whole topology. */
  readonly place: Place;
}

/** An item of a server section such as `tikv_servers`, as it is written. */
export interface ServerItem {
  readonly section: ServerSection;
  readonly node: MapNode;
}

/** Returns the effective values. `root` has the values that instances inherit. `items` may come from several files. */
export function effectiveTopology(
  root: MapNode | undefined,
  items: readonly ServerItem[],
  place: Place,
): EffectiveTopology {
  const global = valuesOf(mapAt(root, 'global'), globalSection.fields);
  // The cached instances stay valid as long as this text is the same.
  const globalJson = JSON.stringify(global);
  return {
    global,
    monitored: monitoredValues(valuesOf(mapAt(root, 'monitored'), monitoredSection.fields), global),
    componentVersions: valuesOf(mapAt(root, 'component_versions'), componentVersions.fields),
    componentSources: valuesOf(mapAt(root, 'component_sources'), componentSources.fields),
    instances: mapToInstances(items, globalJson, (item) => effectiveInstance(item, global, globalJson)),
    root,
    place,
  };
}

/** Adds the derived directories to the values of `monitored`, the section for the exporters on every machine. */
function monitoredValues(ownValues: TiupFieldValues, global: TiupFieldValues): TiupFieldValues {
  const name = `monitor-${ownValues.node_exporter_port}`;
  const deployDir = textOf(ownValues, 'deploy_dir') || joinDirs(textOf(global, 'deploy_dir'), name);
  const logDir = textOf(ownValues, 'log_dir') || 'log';
  const isLogDirResolved = logDir.startsWith('/') || logDir.startsWith(deployDir);
  return {
    ...ownValues,
    deploy_dir: deployDir,
    data_dir: textOf(ownValues, 'data_dir') || joinDirs(textOf(global, 'data_dir'), name),
    log_dir: isLogDirResolved ? logDir : joinDirs(deployDir, logDir),
  };
}

/**
 * The effective instances by their YAML nodes. A keystroke changes only one item, so the others are reused.
 * `globalJson` identifies the global values that an instance was computed with.
 */
const instanceCache = new WeakMap<
  MapNode,
  { readonly globalJson: string; readonly instance: EffectiveInstance }
>();

/** Maps items to instances, and reuses the previous results for unchanged items. */
const mapToInstances = rememberedEach<ServerItem, EffectiveInstance>();

function effectiveInstance(item: ServerItem, global: TiupFieldValues, globalJson: string): EffectiveInstance {
  const cached = instanceCache.get(item.node);
  if (cached?.globalJson === globalJson && cached.instance.section === item.section) return cached.instance;
  const instance = resolveInstance(item, global);
  instanceCache.set(item.node, { globalJson, instance });
  return instance;
}

function resolveInstance({ section, node }: ServerItem, global: TiupFieldValues): EffectiveInstance {
  const ownValues = valuesOf(node, section.fields);
  const values: Record<string, TiupFieldValue> = { ...ownValues };
  const port = numberOf(ownValues, section.mainPort);
  for (const { name, derived } of fieldIndexOf(section.fields).derived) {
    if (Object.hasOwn(ownValues, name)) continue;
    const value = derive(derived, section, `${section.prefix}-${port}`, ownValues, global);
    if (value !== undefined && value !== '') values[name] = value;
  }
  for (const name of ['arch', 'os']) {
    if (Object.hasOwn(ownValues, name)) values[name] = platformName(textOf(ownValues, name));
  }
  // TiFlash's `storage` lists replace its `data_dir`.
  const storageDirs = section.role === 'tiflash' ? tiflashDataDir(node).dirs : undefined;
  if (storageDirs !== undefined) values.data_dir = storageDirs;
  const host = textOf(ownValues, 'host');
  return {
    section,
    values,
    node,
    host,
    machine: textOf(ownValues, 'manage_host') || host,
    id: `${host}:${port}`,
  };
}

/**
 * Returns the value of a field that an instance does not set. `directory` is the instance's folder name, such as
 * `tikv-20160`.
 */
function derive(
  derivation: DerivedDefault,
  section: ServerSection,
  directory: string,
  ownValues: TiupFieldValues,
  global: TiupFieldValues,
): TiupFieldValue | undefined {
  const globalText = (name: string) => textOf(global, name);
  switch (derivation) {
    case 'global-ssh-port':
      return global.ssh_port;
    case 'deploy-dir':
      return joinDirs(globalText('deploy_dir'), directory);
    case 'data-dir':
      return globalText('data_dir').startsWith('/')
        ? `${globalText('data_dir')}/${directory}`
        : globalText('data_dir') || 'data';
    case 'log-dir':
      return globalText('log_dir').startsWith('/')
        ? joinDirs(globalText('log_dir'), directory)
        : globalText('log_dir') || 'log';
    case 'member-name': {
      const prefix = section.memberPrefix ?? section.prefix;
      return `${prefix}-${textOf(ownValues, 'host')}-${numberOf(ownValues, section.mainPort)}`;
    }
    // TiUP derives these two later: `ng-port` once the version is known, and `listen-host` when it writes the
    // configurations.
    case 'ng-port':
    case 'listen-host':
      return undefined;
  }
}

/** Normalizes an architecture to the name in TiUP's repository: `x86_64` is `amd64`, and `aarch64` is `arm64`. */
export function platformName(name: string): string {
  const lower = name.toLowerCase();
  if (lower === 'x86_64') return 'amd64';
  return lower === 'aarch64' ? 'arm64' : lower;
}

/**
 * Indexes a section's fields by name, and collects their constant defaults (`fallbacks`) and the rules for their
 * derived defaults.
 */
const fieldIndexOf = remembered((fields: readonly TopologyField[]) => ({
  byName: new Map(fields.map((field) => [field.name, field])),
  fallbacks: Object.fromEntries(
    fields.flatMap(({ name, fallback }) => (fallback === undefined ? [] : [[name, fallback] as const])),
  ),
  derived: fields.flatMap(({ name, derived }) => (derived === undefined ? [] : [{ name, derived }])),
}));

/**
 * Decodes the scalar `fields` of a map, and fills in the defaults. A field whose value is `unreadable` for TiUP is left
 * out, and gets no default.
 */
function valuesOf(map: MapNode | undefined, fields: readonly TopologyField[]): TiupFieldValues {
  const { byName, fallbacks } = fieldIndexOf(fields);
  const values: Record<string, TiupFieldValue> = { ...fallbacks };

  // If a key is repeated, the last value wins.
  for (const { key, value: node } of entries(map)) {
    const field = byName.get(key.text);
    if (field === undefined) continue;
    const value = decodeField(node, field) ?? field.fallback;
    if (value === undefined || value === unreadable) delete values[field.name];
    else values[field.name] = value;
  }
  return values;
}

/** Marks a value that cannot be decoded, so that the default does not replace it. */
const unreadable = Symbol('unreadable');

/** Decodes the value of a field. Returns undefined for null, an empty text and 0, for which TiUP uses the default. */
function decodeField(
  node: YamlNode | undefined,
  { type }: TopologyField,
): TiupFieldValue | typeof unreadable | undefined {
  const scalar = asScalar(node);
  if (scalar === undefined) return node === undefined ? undefined : unreadable;
  if (isNull(scalar)) return undefined;
  switch (type) {
    case 'string':
      return scalar.text === '' ? undefined : scalar.text;
    case 'int':
    case 'port':
    case 'ng-port': {
      const number = decodeIntLeniently(scalar);
      if (number === undefined) return unreadable;
      return number === 0 ? undefined : number;
    }
    case 'bool':
      return decodeBool(scalar) ?? unreadable;
    default:
      return unreadable;
  }
}

export function textOf(values: TiupFieldValues, name: string): string {
  const value = values[name];
  return typeof value === 'string' ? value : '';
}

export function numberOf(values: TiupFieldValues, name: string): number {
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

/** Groups the instances by machine, in the file's order. */
export const machinesOf = rememberedGroups(machineOf);
export const hostsOf = rememberedGroups(hostOf);

/** Returns, for each instance, whether it is the only instance on its host. */
function areAloneOnHost(instances: readonly EffectiveInstance[]): readonly boolean[] {
  return areUnique(mapToHosts(instances, '', hostOf));
}

/** Maps instances to hosts. It returns the previous array if no host changed, so that `areUnique` can reuse its result. */
const mapToHosts = rememberedEach<EffectiveInstance, string>();

const areUnique = remembered((hosts: readonly string[]) => {
  const isUnique = new Map<string, boolean>();
  for (const host of hosts) isUnique.set(host, !isUnique.has(host));
  return hosts.map((host) => isUnique.get(host) === true);
});

/** Returns the instances that share their host with another instance, in the file's order. */
export function instancesSharingHosts(instances: readonly EffectiveInstance[]): readonly EffectiveInstance[] {
  const isAlone = areAloneOnHost(instances);
  return instances.filter((_, index) => !isAlone[index]);
}

/**
 * Returns the instances whose ports or directories may conflict, with another instance on the same host or with each
 * other. `isSelfConsistent[i]` is true if the fields of instance `i` do not conflict with each other.
 */
export function conflictCandidates(
  instances: readonly EffectiveInstance[],
  isSelfConsistent: readonly boolean[],
): readonly EffectiveInstance[] {
  const isAlone = areAloneOnHost(instances);
  return instances.filter((_, index) => !isAlone[index] || !isSelfConsistent[index]);
}
