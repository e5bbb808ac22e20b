/** Builds the edits that change store labels and PD's location labels. */

import type { Edit } from '../base/findings/finding';
import { insertItem, insertKey, setPath } from '../base/text/edit/edit';
import { stringText } from '../base/text/edit/render';
import type { MapNode, Place } from '../base/text/tree/node';
import { asMap, find, mapAt, resolve } from '../base/text/tree/walk';
import type { Cluster, Instance, Label } from '../input/cluster/cluster';
import { sharedConfig } from '../input/config/component-maps';
import { setShared } from './set-shared';

/** Returns the place of the last part of a label's dotted key, such as `zone` in `server.labels.zone: z1`. */
export function keyPlace(label: Label): Place {
  const { block, from, to } = label.keyAt;
  const start = block.text.slice(from, to).lastIndexOf(label.key);
  return start < 0 ? label.keyAt : { block, from: from + start, to: from + start + label.key.length };
}

export function renameLabelKey(label: Label, newKey: string): Edit {
  return { at: keyPlace(label), newText: newKey };
}

export function setLabelValue(label: Label, newValue: string): Edit {
  return replaceWord(label.valueAt, label.value, newValue);
}

/** Returns an edit that replaces a name and keeps the quotes and escapes around it, also in TOML inside YAML. */
export function replaceWord(at: Place, oldName: string, newName: string): Edit {
  const { block, from, to } = at;
  const written = block.text.slice(from, to);
  const start = written === oldName || oldName === '' ? -1 : written.indexOf(oldName);
  // Replace the whole scalar if the name has nothing around it or is not found, or if the new name may need quotes.
  if (start < 0 || !/^[-\w./]*$/.test(newName)) return { at, newText: stringText(newName) };
  return { at: { block, from: from + start, to: from + start + oldName.length }, newText: newName };
}

/** Returns edits that add labels to a store. Returns none if its configuration is shared through an alias. */
export function addLabels(store: Instance, labels: Readonly<Record<string, string>>): readonly Edit[] {
  const storeMap = store.node?.kind === 'map' ? store.node : undefined;
  const configField = store.role === 'tiflash' ? 'learner_config' : 'config';
  const pair = storeMap?.pairs.find(({ key }) => key.text === configField);
  if (storeMap === undefined) return [];
  if (pair === undefined) return insertKey(storeMap, configField, { 'server.labels': labels });
  const config = pair.value;
  if (config === undefined) return setPath(storeMap, [configField, 'server.labels'], labels);
  // An alias, or a merge key (`<<`), shares the configuration with other stores.
  if (config.kind !== 'map' || find(config, '<<') !== undefined) return [];
  return addToConfig(config, labels);
}

/** Returns edits that give a store these labels. Its own labels are changed, and those of `server_configs` overridden. */
export function setLabels(store: Instance, labels: Readonly<Record<string, string>>): readonly Edit[] {
  const ownLabel = (key: string) =>
    store.labels.find((label) => label.key === key && ['config', 'learner-config'].includes(label.where));
  const added = Object.entries(labels).filter(([key]) => ownLabel(key) === undefined);
  return [
    ...Object.entries(labels).flatMap(([key, value]) => {
      const label = ownLabel(key);
      return label === undefined || label.value === value ? [] : setLabelValue(label, value);
    }),
    ...(added.length === 0 ? [] : addLabels(store, Object.fromEntries(added))),
  ];
}

/**
 * Returns edits that add labels to `server.labels`. They follow the configuration's style: dotted keys or nested maps.
 */
function addToConfig(config: MapNode, labels: Readonly<Record<string, string>>): readonly Edit[] {
  const dotted = config.pairs.find(({ key }) => key.text === 'server.labels');
  if (dotted !== undefined) return addToMap(config, ['server.labels'], labels);
  const server = resolve(config.pairs.find(({ key }) => key.text === 'server')?.value);
  if (server?.kind === 'map' && server.pairs.some(({ key }) => key.text === 'labels')) {
    return addToMap(config, ['server', 'labels'], labels);
  }
  if (config.pairs.some(({ key }) => key.text.startsWith('server.labels.'))) {
    return Object.entries(labels).flatMap(([key, value]) => insertKey(config, `server.labels.${key}`, value));
  }
  return insertKey(config, 'server.labels', labels);
}

/** Returns edits that add labels to the map at `path`. The map is created if it is missing. */
function addToMap(
  config: MapNode,
  path: readonly string[],
  labels: Readonly<Record<string, string>>,
): readonly Edit[] {
  let map: MapNode | undefined = config;
  for (const key of path) {
    const value: MapNode['pairs'][number]['value'] = map?.pairs.find((pair) => pair.key.text === key)?.value;
    if (value === undefined) return setPath(config, path, labels);
    map = value.kind === 'map' ? value : undefined;
  }
  return map === undefined
    ? []
    : Object.entries(labels).flatMap(([key, value]) => setPath(map, [key], value));
}

/** Returns edits that set `replication.location-labels` in TiUP's `server_configs.pd`, creating that if necessary. */
export function setLocationLabels(cluster: Cluster, levels: readonly string[]): readonly Edit[] {
  const root = asMap(cluster.root);
  if (root === undefined) return [];
  const isNested = mapAt(sharedConfig(cluster, 'pd'), 'replication') !== undefined;
  const path = isNested ? ['replication', 'location-labels'] : ['replication.location-labels'];
  return setShared(root, 'pd', path, levels);
}

/** Returns edits that append a level to the list of location labels, where it becomes the finest level. */
export function appendLevel(list: MapNode['pairs'][number]['value'], level: string): readonly Edit[] {
  return list?.kind === 'sequence' ? insertItem(list, level) : [];
}
