/**
 * Reports updates of a TidbCluster that pass all validation but cause harm. Findings are placed in the new manifest,
 * or in the old manifest if the field was removed.
 */

import type { Finding } from '../../../../base/findings/finding';
import { tr } from '../../../../base/messages/message';
import { sameJson } from '../../../../base/text/json/value';
import type { MapNode, Place, YamlNode } from '../../../../base/text/tree/node';
import { asSequence, find, firstToken, itemsAt, mapAt, scalarAt } from '../../../../base/text/tree/walk';
import { components } from '../../../schemas/operator/tidb-cluster';
import { decodeReplicas } from '../decode';
import { effectiveJson } from '../json';
import { manifestRisk } from '../problem';
import { componentOf, itemsOf, textOf } from '../validate/component';
import { shrunkVolumes } from './shrunk-volumes';

const messages = {
  appended: tr(
    '{where} has {count} more volumes than before. The StatefulSet cannot get them while it exists: TiDB Operator refuses every update of the component, and all that comes after it waits. Delete the StatefulSet with --cascade=orphan first.',
  ),
  removed: tr(
    '{where} has {count} fewer volumes than before. The StatefulSet keeps them and the Pods no longer mount them: the data there is out of reach. Scale the component in first, or keep the list.',
  ),
  replaced: tr(
    '{where} no longer mounts the volume “{name}” at the same path, so the Pods cannot find its data. Keep its name and its mountPath.',
  ),
  reordered: tr(
    '{where} holds the same volumes in another order. A volume is identified by its position in the list: data0 would become what data1 was. Put them back in order.',
  ),
  tiflash: tr(
    'This removes “tiflash” while it has Pods: TiDB Operator then ignores it, its Pods and stores stay, and PD still places Regions there. Remove the TiFlash replicas of all tables, scale it to 0, wait until the stores are gone, then remove it.',
  ),
  component: tr(
    'This removes “{name}” while it has Pods: TiDB Operator then ignores it, and its Pods and volumes stay. Set “replicas: 0” and let it scale in first.',
  ),
  subDirectory: tr(
    '“dataSubDir” of {name} changes: the Pods restart one by one on an empty folder, and each comes back without its data. Keep the old value.',
  ),
};

/** Returns the findings for the update from `old` to `root`. Both must be TidbClusters. */
export function compareTidbClusters(root: MapNode, old: MapNode): Finding[] {
  const spec = mapAt(root, 'spec');
  const oldSpec = mapAt(old, 'spec');
  if (spec === undefined || oldSpec === undefined) return [];
  return [
    ...removedComponents(spec, oldSpec),
    ...components.flatMap(({ key }) => {
      const [newComponent, oldComponent] = [componentOf(spec, key), componentOf(oldSpec, key)];
      if (newComponent === undefined || oldComponent === undefined) return [];
      // Skip the list of volumes if the component had no Pods, because it is then recreated with the new volumes.
      const listFindings =
        replicasOf(oldComponent.map) === 0
          ? undefined
          : checkVolumeList(key, newComponent.map, oldComponent.map);
      return [
        ...checkDataSubDir(key, newComponent.map, oldComponent.map, newComponent.head),
        // The sizes in a list can only be compared if it has the same volumes.
        ...shrunkVolumes(root, old, key, listFindings?.length === 0),
        ...(listFindings ?? []),
      ];
    }),
  ];
}

function removedComponents(spec: MapNode, oldSpec: MapNode): Finding[] {
  return components.flatMap(({ key }) => {
    const oldComponent = componentOf(oldSpec, key);
    if (oldComponent === undefined || find(spec, key) !== undefined || replicasOf(oldComponent.map) === 0)
      return [];
    if (key === 'tiflash')
      return [manifestRisk('k8s/tiflash-removed-early', oldComponent.head, messages.tiflash)];
    return [manifestRisk('k8s/component-removed', oldComponent.head, messages.component, { name: key })];
  });
}

/** Reports a changed `dataSubDir`. `componentPlace` is the place of the finding if no field can be underlined. */
function checkDataSubDir(
  name: string,
  newComponent: MapNode,
  oldComponent: MapNode,
  componentPlace: Place,
): Finding[] {
  if (name !== 'tikv' && name !== 'pd') return [];
  if ((textOf(newComponent, 'dataSubDir') ?? '') === (textOf(oldComponent, 'dataSubDir') ?? '')) return [];
  const place = scalarAt(newComponent, 'dataSubDir') ?? scalarAt(newComponent, 'replicas') ?? componentPlace;
  return [manifestRisk('k8s/data-subdir-changed', place, messages.subDirectory, { name })];
}

/**
 * Reports volumes that are added, removed or reordered. TiFlash's volumes are identified by their position in
 * the list, and those of other components by their name.
 */
function checkVolumeList(name: string, newComponent: MapNode, oldComponent: MapNode): Finding[] {
  const listKey = name === 'tiflash' ? 'storageClaims' : 'storageVolumes';
  const pair = find(newComponent, listKey);
  const items = asSequence(pair?.value)?.items ?? [];
  const oldItems = itemsAt(oldComponent, listKey);
  const itemPlaces = items.map(firstToken);
  const listPath = `spec.${name}.${listKey}`;
  const count = Math.abs(items.length - oldItems.length);
  const replaced = name === 'tiflash' ? undefined : firstUnmountedVolume(newComponent, oldComponent);
  if (replaced !== undefined && items.length >= oldItems.length) {
    const args = { where: listPath, name: textOf(replaced.map, 'name') ?? '' };
    return [
      manifestRisk(
        'k8s/storage-claims-removed',
        itemPlaces[replaced.index] ?? newComponent,
        messages.replaced,
        args,
      ),
    ];
  }
  if (items.length > oldItems.length) {
    const firstAddedPlace = itemPlaces[oldItems.length] ?? pair?.key ?? newComponent;
    return [
      manifestRisk('k8s/storage-claims-appended', firstAddedPlace, messages.appended, {
        where: listPath,
        count,
      }),
    ];
  }
  if (items.length < oldItems.length) {
    const place = itemPlaces[0] ?? scalarAt(newComponent, 'replicas') ?? newComponent;
    return [manifestRisk('k8s/storage-claims-removed', place, messages.removed, { where: listPath, count })];
  }
  const toJsonValues = (nodes: readonly YamlNode[]) =>
    nodes.map((node) => effectiveJson(node, undefined) ?? null);
  const [newValues, oldValues] = [toJsonValues(items), toJsonValues(oldItems)];
  const firstChangedIndex = newValues.findIndex((item, index) => !sameJson(item, oldValues[index]));
  const isReordered =
    firstChangedIndex >= 0 &&
    newValues.map(canonical).sort().join() === oldValues.map(canonical).sort().join();
  if (isReordered && name === 'tiflash') {
    const place = itemPlaces[firstChangedIndex] ?? newComponent;
    return [manifestRisk('k8s/storage-claims-reordered', place, messages.reordered, { where: listPath })];
  }
  return [];
}

/** Returns the first of the old `storageVolumes` for which no new one has the same name and mount path. */
function firstUnmountedVolume(newComponent: MapNode, oldComponent: MapNode) {
  const mountOf = ({ map }: { readonly map: MapNode }) =>
    `${textOf(map, 'name')} ${textOf(map, 'mountPath')}`;
  const newMounts = itemsOf(newComponent, 'storageVolumes').map(mountOf);
  return itemsOf(oldComponent, 'storageVolumes').find((volume) => !newMounts.includes(mountOf(volume)));
}

/** Returns a text that is equal for equal JSON values, whatever the order of their keys. */
function canonical(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonical).join()}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const pairs = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${pairs.map(([key, inner]) => `${JSON.stringify(key)}:${canonical(inner)}`).join()}}`;
}

/** Returns how many Pods a component asks for, or undefined if the number is unreadable. */
export function replicasOf(map: MapNode): number | undefined {
  return decodeReplicas(find(map, 'replicas')?.value);
}
