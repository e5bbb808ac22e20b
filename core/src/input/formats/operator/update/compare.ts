/**
 * Reports updates of a TidbCluster that pass all validation but cause harm. Findings are placed in the new manifest,
 * or in the old manifest if the field was removed.
 */

import type { Finding } from '../../../../base/findings/finding';
import { tr } from '../../../../base/messages/message';
import { sameJson } from '../../../../base/text/json/value';
import type { MapNode, Place, YamlNode } from '../../../../base/text/tree/node';
import {
  asScalar,
  asSequence,
  find,
  firstToken,
  itemsAt,
  mapAt,
  scalarAt,
} from '../../../../base/text/tree/walk';
import { parseKubernetesQuantity } from '../../../../base/units/bytes';
import { components } from '../../../schemas/operator/tidb-cluster';
import { decodeReplicas } from '../decode';
import { effectiveJson } from '../json';
import { risk } from '../problem';
import { claimsRequestedStorage } from '../resources';
import { componentOf, itemsOf, textOf } from '../validate/component';

const messages = {
  appended: tr(
    '{where} has {count} more volumes than before. The StatefulSet cannot get them while it exists: TiDB Operator refuses every update of the component, and all that comes after it waits. Delete the StatefulSet with --cascade=orphan first.',
  ),
  removed: tr(
    '{where} has {count} fewer volumes than before. The StatefulSet keeps them and the Pods no longer mount them: the data there is out of reach. Scale the component in first, or keep the list.',
  ),
  reordered: tr(
    '{where} holds the same volumes in another order. The place in the list is the identity: data0 would become what data1 was. Put them back in order.',
  ),
  shrunk: tr(
    'The volume shrinks from {before} to {text}. Kubernetes cannot shrink it: the Pods that are there keep their size, new ones get the small one. Keep the size.',
  ),
  tiflash: tr(
    'This removes “tiflash” while it has replicas: TiDB Operator then ignores it, its Pods and stores stay, and PD still places Regions there. Remove the TiFlash replicas of all tables, scale it to 0, wait until the stores are gone, then remove it.',
  ),
  component: tr(
    'This removes “{name}” while it has replicas: TiDB Operator then ignores it, and its Pods and volumes stay. Set “replicas: 0” and let it scale in first.',
  ),
  subDirectory: tr(
    '“dataSubDir” of {name} changes: the Pods restart one by one on an empty folder, and each comes back without its data. Keep the old value.',
  ),
};

/** Returns the findings for the update from `old` to `root`. Both must be TidbClusters. */
export function compareTidbClusters(root: MapNode, old: MapNode): Finding[] {
  const spec = mapAt(root, 'spec');
  const before = mapAt(old, 'spec');
  if (spec === undefined || before === undefined) return [];
  return [
    ...removedComponents(spec, before),
    ...components.flatMap(({ key }) => {
      const [now, was] = [componentOf(spec, key), componentOf(before, key)];
      if (now === undefined || was === undefined) return [];
      return [
        ...subDirectory(key, now.map, was.map, now.head),
        ...(claimsRequestedStorage(key) ? shrunkRequest(now.map, was.map) : []),
        // A component without Pods is recreated with the new volumes, so their list may change.
        ...(replicasOf(was.map) === 0 ? [] : volumeLists(key, now.map, was.map)),
      ];
    }),
  ];
}

function removedComponents(spec: MapNode, before: MapNode): Finding[] {
  return components.flatMap(({ key }) => {
    const was = componentOf(before, key);
    if (was === undefined || find(spec, key) !== undefined || replicasOf(was.map) === 0) return [];
    if (key === 'tiflash') return [risk('k8s/tiflash-removed-early', was.head, messages.tiflash)];
    return [risk('k8s/component-removed', was.head, messages.component, { name: key })];
  });
}

function subDirectory(name: string, now: MapNode, was: MapNode, head: Place): Finding[] {
  if (name !== 'tikv' && name !== 'pd') return [];
  if ((textOf(now, 'dataSubDir') ?? '') === (textOf(was, 'dataSubDir') ?? '')) return [];
  const at = scalarAt(now, 'dataSubDir') ?? scalarAt(now, 'replicas') ?? head;
  return [risk('k8s/data-subdir-changed', at, messages.subDirectory, { name })];
}

function shrunkRequest(now: MapNode, was: MapNode): Finding[] {
  const storage = (map: MapNode) => find(mapAt(map, 'requests'), 'storage')?.value;
  return shrunk(storage(now), storage(was));
}

function shrunk(now: YamlNode | undefined, was: YamlNode | undefined): Finding[] {
  const [scalar, before] = [asScalar(now), asScalar(was)];
  if (scalar === undefined || before === undefined) return [];
  const [bytes, bytesBefore] = [scalar, before].map(({ text }) => parseKubernetesQuantity(text));
  if (bytes === undefined || bytesBefore === undefined || bytes >= bytesBefore) return [];
  const args = { text: scalar.text, before: before.text };
  return [risk('k8s/storage-shrunk', scalar, messages.shrunk, args)];
}

function volumeLists(name: string, now: MapNode, was: MapNode): Finding[] {
  const list = name === 'tiflash' ? 'storageClaims' : 'storageVolumes';
  const pair = find(now, list);
  const items = asSequence(pair?.value)?.items ?? [];
  const before = itemsAt(was, list);
  const tokens = items.map(firstToken);
  const where = `spec.${name}.${list}`;
  const count = Math.abs(items.length - before.length);
  if (items.length > before.length) {
    const first = tokens[before.length] ?? pair?.key ?? now;
    return [risk('k8s/storage-claims-appended', first, messages.appended, { where, count })];
  }
  if (items.length < before.length) {
    const place = tokens[0] ?? scalarAt(now, 'replicas') ?? now;
    return [risk('k8s/storage-claims-removed', place, messages.removed, { where, count })];
  }
  const values = (nodes: readonly YamlNode[]) => nodes.map((node) => effectiveJson(node, undefined) ?? null);
  const [list1, list2] = [values(items), values(before)];
  const moved = list1.findIndex((item, index) => !sameJson(item, list2[index]));
  const permuted = moved >= 0 && list1.map(canonical).sort().join() === list2.map(canonical).sort().join();
  if (permuted && name === 'tiflash') {
    const place = tokens[moved] ?? now;
    return [risk('k8s/storage-claims-reordered', place, messages.reordered, { where })];
  }
  return permuted ? [] : shrunkItems(name, now, was, list);
}

function shrunkItems(name: string, now: MapNode, was: MapNode, list: string): Finding[] {
  const size = (map: MapNode | undefined): YamlNode | undefined => {
    if (name !== 'tiflash') return find(map, 'storageSize')?.value;
    return find(mapAt(map, 'resources', 'requests'), 'storage')?.value;
  };
  const before = itemsOf(was, list);
  return itemsOf(now, list).flatMap(({ index, map }) => {
    const same =
      name === 'tiflash'
        ? before.find((item) => item.index === index)
        : before.find((item) => textOf(item.map, 'name') === textOf(map, 'name'));
    return shrunk(size(map), size(same?.map));
  });
}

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
