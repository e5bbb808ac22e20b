/** Finds the fields that differ between two TiUP topologies, such as directories and ports, with defaults filled in. */

import { remembered } from '../../base/collections/remembered';
import { atLeast, newestLts } from '../../base/facts/versions';
import { copyInFlowQuoted } from '../../base/text/edit/copy-yaml';
import { sameJson } from '../../base/text/json/value';
import type { Place } from '../../base/text/tree/node';
import { asMap, find, mapAt } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { decodeUntypedMap } from '../../input/formats/tiup/decode';
import type { EffectiveInstance, TiupFieldValues } from '../../input/formats/tiup/effective';
import { expandRelativeDirs } from '../../input/formats/tiup/expand';
import { isEditable } from '../../input/formats/tiup/immutable-fields';
import { topologyOf } from '../../input/formats/tiup/of-cluster';
import { type Hazard, hazardOf, settingHazard } from '../../input/schemas/changes/hazards';
import type { ChangedValues } from '../../input/schemas/changes/settings';
import { type FieldClass, fieldClass } from '../../input/schemas/changes/tiup-fields';
import type { MapSection } from '../../input/schemas/tiup/field';
import {
  componentSources,
  componentVersions,
  global,
  monitored,
} from '../../input/schemas/tiup/map-sections';
import type { InstancePair } from './settings';
import { isFilledByTiup, type SectionState, storedCollection } from './tiup-filled';

export interface FieldChange {
  /** Where the field is: a cluster-wide section such as `global`, or the id of an instance. */
  readonly owner: string;
  readonly instance: Instance | undefined;
  readonly name: string;
  /** The new value as YAML. Undefined if the field is deleted. */
  readonly newYaml: string | undefined;
  /** True if `tiup cluster edit-config` accepts the change. */
  readonly isEditable: boolean;
  /** How the field can change in a running cluster: online, by a restart, or never. */
  readonly changeClass: FieldClass | undefined;
  readonly hazard?: Hazard | undefined;
  readonly at: Place | undefined;
}

/** Returns the topology with absolute directories, and with an index of its instances by YAML node. */
const deployedTopology = remembered((cluster: Cluster) => {
  const topology = expandRelativeDirs(topologyOf(cluster));
  return { ...topology, byNode: new Map(topology.instances.map((instance) => [instance.node, instance])) };
});

/** Returns an instance as TiUP deploys it. Undefined on Kubernetes, and for a store that appears only in a dump. */
export function deployedAs(cluster: Cluster, { node }: Instance): EffectiveInstance | undefined {
  const map = asMap(node);
  return map === undefined || cluster.kubernetes !== undefined
    ? undefined
    : deployedTopology(cluster).byNode.get(map);
}

export function fieldChanges(before: Cluster, after: Cluster, kept: readonly InstancePair[]): FieldChange[] {
  if (after.kubernetes !== undefined) return [];
  const isOldFileMeta = before.kind === 'tiup-meta' && after.kind !== 'tiup-meta';
  const sectionChanges = (section: MapSection, valuesOf: (cluster: Cluster) => TiupFieldValues) => {
    const stateIn = (cluster: Cluster) => ({
      cluster,
      values: valuesOf(cluster),
      node: mapAt(asMap(cluster.root), section.name),
    });
    const changes = changesOf(section, stateIn(before), stateIn(after), isOldFileMeta);
    return changes.map((change) => ({ ...change, owner: section.name, instance: undefined }));
  };
  const clusterWide = [
    ...sectionChanges(global, (cluster) => deployedTopology(cluster).global),
    ...sectionChanges(monitored, (cluster) => deployedTopology(cluster).monitored),
    ...sectionChanges(componentVersions, (cluster) => deployedTopology(cluster).componentVersions),
    ...sectionChanges(componentSources, sourcesOf),
  ];
  const instanceChanges = kept.flatMap(([old, instance]) => {
    const [oldDeployed, newDeployed] = [deployedAs(before, old), deployedAs(after, instance)];
    const changes =
      oldDeployed === undefined || newDeployed === undefined
        ? []
        : changesOf(
            newDeployed.section,
            { cluster: before, ...oldDeployed },
            { cluster: after, ...newDeployed },
            isOldFileMeta,
          );
    return changes.map((change) => ({
      ...change,
      isEditable:
        change.isEditable ||
        onlyAppendsDirectories(change.name, asWritten(before, oldDeployed), asWritten(after, newDeployed)),
      owner: instance.id,
      instance,
    }));
  });
  // Ignore a change of TiFlash's `http_port` from v7.1 on, because TiFlash no longer uses that port.
  const isUsed = ({ name, instance }: FieldChange) =>
    name !== 'http_port' || instance?.role !== 'tiflash' || !atLeast(after.version.value, 'v7.1.0');
  return [...clusterWide, ...instanceChanges.filter(isUsed)];
}

/** Returns the values of the section `component_sources` as strings. */
function sourcesOf({ root }: Cluster): TiupFieldValues {
  const sources = Object.entries(decodeUntypedMap(mapAt(asMap(root), componentSources.name)));
  return Object.fromEntries(sources.map(([key, value]) => [key, String(value)]));
}

/** Returns the same instance before its directories are made absolute. */
function asWritten(cluster: Cluster, instance: EffectiveInstance | undefined): EffectiveInstance | undefined {
  return topologyOf(cluster).instances.find(({ node }) => node === instance?.node);
}

/**
 * Returns true if `edit-config` accepts a change to TiFlash's list of directories, which may only grow at its end
 * (`expandable`). TiUP compares the lists before it makes them absolute, so a space after a comma is no change.
 */
function onlyAppendsDirectories(
  name: string,
  old: EffectiveInstance | undefined,
  now: EffectiveInstance | undefined,
): boolean {
  const field = now?.section.fields.find((one) => one.name === name);
  return field?.mutability === 'expandable' && isEditable(field, old?.values[name], now?.values[name]);
}

/**
 * Returns the changed fields of a section. `isOldFileMeta` is true if the old file is TiUP's own meta.yaml. That file
 * also holds values that TiUP detected or derived, so only the fields written in the new file are compared.
 */
function changesOf(
  section: MapSection,
  oldState: SectionState,
  newState: SectionState,
  isOldFileMeta: boolean,
): Omit<FieldChange, 'owner' | 'instance'>[] {
  return section.fields.flatMap((field) => {
    const { name } = field;
    const [oldPair, newPair] = [find(oldState.node, name), find(newState.node, name)];
    // Skip a field that is written in neither file, because only its inherited value can differ. `data_dir` is the
    // exception.
    const isSkipped =
      newPair === undefined && (isOldFileMeta || (oldPair === undefined && name !== 'data_dir'));
    // A `managed` flag, such as `offline`, records what TiUP has done. No edit can ask for it.
    if (isSkipped || field.managed || name === 'config' || name === 'learner_config') return [];
    const [before, after] = [oldState.values[name], newState.values[name]];
    const isScalar = (before ?? after) !== undefined || (oldPair ?? newPair)?.value?.kind === 'scalar';
    const isSame = isScalar
      ? (before || '') === (after || '')
      : sameJson(storedCollection(field, oldPair?.value), storedCollection(field, newPair?.value));
    if (isSame || isFilledByTiup(name, oldState, newState)) return [];
    return [
      {
        name,
        newYaml: newPair && copyInFlowQuoted(newPair.value),
        isEditable: isEditable(field, before, after),
        changeClass: fieldClass(section.name, field),
        hazard: fieldHazard(section.name, name, {
          before: before ? `${before}` : undefined,
          after: after ? `${after}` : undefined,
        }),
        at: newPair,
      },
    ];
  });
}

/** Returns true if a new instance needs an old instance's name, or its port or directory on the same machine. */
export function clashes(old: EffectiveInstance | undefined, now: EffectiveInstance | undefined): boolean {
  if (old === undefined || now === undefined) return false;
  if (old.section === now.section && old.values.name && old.values.name === now.values.name) return true;
  if (old.host !== now.host) return false;
  const portsAndDirectories = ({ section, values }: EffectiveInstance) =>
    [...section.ports, 'data_dir', 'deploy_dir'].flatMap((name) => values[name] || []);
  return portsAndDirectories(old).some((value) => portsAndDirectories(now).includes(value));
}

/** Returns the hazard of a changed field. A field of TiCDC may stand for its setting of the same name. */
function fieldHazard(section: string, name: string, values: ChangedValues): Hazard | undefined {
  return (
    hazardOf('tiup', name, values) ??
    (section === 'cdc_servers' ? settingHazard('ticdc', name, values, newestLts) : undefined)
  );
}
