/** Builds the edits that change store labels and PD's location labels. */

import type { Edit } from '../base/findings/finding';
import { insertItem, insertKey, setPath } from '../base/text/edit/edit';
import { stringText } from '../base/text/edit/render';
import type { MapNode, Place } from '../base/text/tree/node';
import { asMap, find, mapAt, resolve } from '../base/text/tree/walk';
import type { Cluster, Instance, Label } from '../input/cluster/cluster';
import { sharedConfig } from '../input/config/component-maps';
import { setShared } from './set-shared';

/** Returns the place of a label's own key, such as `zone` in `server.labels.zone: z1`. */
export function keyPlace(label: Label): Place {
  const { block, from, to } = label.keyAt;
  const start = block.text.slice(from, to).lastIndexOf(label.key);
  return start < 0 ? label.keyAt : { block, from: from + start, to: from + start + label.key.length };
}

export function renameKey(label: Label, newKey: string): Edit {
  return { at: keyPlace(label), newText: newKey };
}

export function setValue(label: Label, newValue: string): Edit {
  return replaceWord(label.valueAt, label.value, newValue);
}

/** Returns an edit that replaces a name and keeps the quotes and escapes around it, also in TOML inside YAML. */
export function replaceWord(at: Place, oldName: string, newName: string): Edit {
  const { block, from, to } = at;
  const written = block.text.slice(from, to);
  const start = written === oldName || oldName === '' ? -1 : written.indexOf(oldName);
  if (start < 0 || !/^[-\w./]*$/.test(newName)) return { at, newText: stringText(newName) };
  return { at: { block, from: from + start, to: from + start + oldName.length }, newText: newName };
}

/** Returns edits that add labels to a store. Returns none if its configuration is shared through an alias. */
export function addLabels(store: Instance, labels: Readonly<Record<string, string>>): readonly Edit[] {
  const node = store.node?.kind === 'map' ? store.node : undefined;
  const home = store.role === 'tiflash' ? 'learner_config' : 'config';
  const pair = node?.pairs.find(({ key }) => key.text === home);
  if (node === undefined) return [];
  if (pair === undefined) return insertKey(node, home, { 'server.labels': labels });
  const config = pair.value;
  if (config === undefined) return setPath(node, [home, 'server.labels'], labels);
  if (config.kind !== 'map' || find(config, '<<') !== undefined) return [];
  return addToConfig(config, labels);
}

/** Returns edits that add labels to `server.labels`, dotted or nested as the configuration already is. */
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

function addToMap(
  config: MapNode,
  path: readonly string[],
  labels: Readonly<Record<string, string>>,
): readonly Edit[] {
  let at: MapNode | undefined = config;
  for (const key of path) {
    const value: MapNode['pairs'][number]['value'] = at?.pairs.find((pair) => pair.key.text === key)?.value;
    if (value === undefined) return setPath(config, path, labels);
    at = value.kind === 'map' ? value : undefined;
  }
  return at === undefined ? [] : Object.entries(labels).flatMap(([key, value]) => insertKey(at, key, value));
}

/** Returns edits that set `replication.location-labels` in TiUP's `server_configs.pd`, creating that if necessary. */
export function setLocationLabels(cluster: Cluster, levels: readonly string[]): readonly Edit[] {
  const root = asMap(cluster.root);
  if (root === undefined) return [];
  const nested = mapAt(sharedConfig(cluster, 'pd'), 'replication') !== undefined;
  const path = nested ? ['replication', 'location-labels'] : ['replication.location-labels'];
  return setShared(root, 'pd', path, levels);
}

/** Returns edits that append a finest level to the list of location labels. */
export function appendLevel(list: MapNode['pairs'][number]['value'], level: string): readonly Edit[] {
  return list?.kind === 'sequence' ? insertItem(list, level) : [];
}
