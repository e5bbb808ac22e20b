/** Finds the fields that differ between two TiUP topologies, such as directories and ports, with defaults filled in. */

import { remembered } from '../../../base/collections/remembered';
import { atLeast } from '../../../base/facts/versions';
import { quotedInFlow } from '../../../base/text/edit/copy-yaml';
import { sameJson } from '../../../base/text/json/value';
import type { MapNode, Place } from '../../../base/text/tree/node';
import { asMap, find, mapAt } from '../../../base/text/tree/walk';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { plain, plainMap } from '../../../input/formats/tiup/decode';
import type { EffectiveInstance, Values } from '../../../input/formats/tiup/effective';
import { expandRelativeDirs } from '../../../input/formats/tiup/expand';
import { isEditable } from '../../../input/formats/tiup/immutable-fields';
import { topologyOf } from '../../../input/formats/tiup/of-cluster';
import { type FieldClass, fieldClass, isDoubtfulField } from '../../../input/schemas/changes/tiup-fields';
import type { MapSection } from '../../../input/schemas/tiup/field';
import {
  componentSources,
  componentVersions,
  global,
  monitored,
} from '../../../input/schemas/tiup/map-sections';
import type { Kept } from './settings';

export interface FieldChange {
  /** `global`, or the id of an instance. */
  readonly owner: string;
  readonly instance: Instance | undefined;
  readonly name: string;
  /** The new value as YAML. Undefined if the field is deleted. */
  readonly written: string | undefined;
  /** True if `tiup cluster edit-config` accepts the change. */
  readonly isEditable: boolean;
  readonly way: FieldClass | undefined;
  /** True if the harm of the change depends on facts that no file shows. */
  readonly isDoubtful?: boolean;
  readonly at: Place | undefined;
}

interface Level {
  readonly values: Values;
  readonly node: MapNode | undefined;
}

const deployed = remembered((cluster: Cluster) => {
  const topology = expandRelativeDirs(topologyOf(cluster));
  return { ...topology, byNode: new Map(topology.instances.map((instance) => [instance.node, instance])) };
});

/** Returns an instance as TiUP deploys it. Undefined on Kubernetes, and for a store that appears only in a dump. */
export function deployedAs(cluster: Cluster, { node }: Instance): EffectiveInstance | undefined {
  const map = asMap(node);
  return map === undefined || cluster.kubernetes !== undefined
    ? undefined
    : deployed(cluster).byNode.get(map);
}

export function fieldChanges(before: Cluster, after: Cluster, kept: readonly Kept[]): FieldChange[] {
  if (after.kubernetes !== undefined) return [];
  const isMeta = before.kind === 'tiup-meta' && after.kind !== 'tiup-meta';
  const ofCluster = (section: MapSection, valuesOf: (cluster: Cluster) => Values) => {
    const levelOf = (cluster: Cluster) => ({
      values: valuesOf(cluster),
      node: mapAt(asMap(cluster.root), section.name),
    });
    const changes = changesOf(section, levelOf(before), levelOf(after), isMeta);
    return changes.map((change) => ({ ...change, owner: section.name, instance: undefined }));
  };
  const shared = [
    ...ofCluster(global, (cluster) => deployed(cluster).global),
    ...ofCluster(monitored, (cluster) => deployed(cluster).monitored),
    ...ofCluster(componentVersions, (cluster) => deployed(cluster).componentVersions),
    ...ofCluster(componentSources, sourcesOf),
  ];
  const own = kept.flatMap(([old, instance]) => {
    const [was, is] = [deployedAs(before, old), deployedAs(after, instance)];
    const changes = was === undefined || is === undefined ? [] : changesOf(is.section, was, is, isMeta);
    return changes.map((change) => ({
      ...change,
      isEditable:
        change.isEditable || keepsDirectories(change.name, asWritten(before, was), asWritten(after, is)),
      owner: instance.id,
      instance,
    }));
  });
  // TiFlash has not used this port since v7.1.
  const isUsed = ({ name, instance }: FieldChange) =>
    name !== 'http_port' || instance?.role !== 'tiflash' || !atLeast(after.version.value, 'v7.1.0');
  return [...shared, ...own.filter(isUsed)];
}

function sourcesOf({ root }: Cluster): Values {
  const sources = Object.entries(plainMap(mapAt(asMap(root), componentSources.name)));
  return Object.fromEntries(sources.map(([key, value]) => [key, String(value)]));
}

function asWritten(cluster: Cluster, instance: EffectiveInstance | undefined): EffectiveInstance | undefined {
  return topologyOf(cluster).instances.find(({ node }) => node === instance?.node);
}

/**
 * Returns true if `edit-config` accepts a change to TiFlash's directories. It compares them before they are made
 * absolute, so a space after a comma is no change.
 */
function keepsDirectories(
  name: string,
  was: EffectiveInstance | undefined,
  is: EffectiveInstance | undefined,
): boolean {
  const field = is?.section.fields.find((one) => one.name === name);
  return field?.mutability === 'expandable' && isEditable(field, was?.values[name], is?.values[name]);
}

/**
 * Returns the changed fields of a section. `isMeta` is true if the old file is TiUP's own, which also has detected
 * and derived values. Only the fields in the new file count then.
 */
function changesOf(
  section: MapSection,
  was: Level,
  is: Level,
  isMeta: boolean,
): Omit<FieldChange, 'owner' | 'instance'>[] {
  return section.fields.flatMap((field) => {
    const { name } = field;
    const [old, now] = [find(was.node, name), find(is.node, name)];
    const [before, after] = [was.values[name], is.values[name]];
    const isScalar = (before ?? after) !== undefined || (old ?? now)?.value?.kind === 'scalar';
    const isSame = isScalar
      ? (before || '') === (after || '')
      : sameJson(plain(old?.value), plain(now?.value));
    const isLeftOut = now === undefined && (isMeta || (old === undefined && name !== 'data_dir'));
    if (isSame || isLeftOut || name === 'config' || name === 'learner_config') return [];
    return [
      {
        name,
        written: now && quotedInFlow(now.value),
        isEditable: isEditable(field, before, after),
        way: fieldClass(section.name, field),
        isDoubtful: isDoubtfulField(section.name, name, {
          before: before ? `${before}` : undefined,
          after: after ? `${after}` : undefined,
        }),
        at: now,
      },
    ];
  });
}

/** Returns true if a new instance needs an old instance's name, or its port or directory on the same machine. */
export function clashes(old: EffectiveInstance | undefined, now: EffectiveInstance | undefined): boolean {
  if (old === undefined || now === undefined) return false;
  if (old.section === now.section && old.values.name && old.values.name === now.values.name) return true;
  if (old.host !== now.host) return false;
  const taken = ({ section, values }: EffectiveInstance) =>
    [...section.ports, 'data_dir', 'deploy_dir'].flatMap((name) => values[name] || []);
  return taken(old).some((value) => taken(now).includes(value));
}
