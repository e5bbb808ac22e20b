/** Decides which edits change no answer, so that a kept answer still serves. */

import { type Pair, parseTomlText, remembered, render } from '#core/base';
import { clusterErrors } from '#core/check';
import type { Cluster, Plan } from '#core/input';
import { ignoredValues, overlayNotes, unreadFiles, type Workspace } from '#core/workspace';

/** The number of answers that a cache of the side bar keeps. With fewer than it has clusters, each showing starts anew. */
export const keptClusters = 64;

/** Returns the cache key of an answer about a cluster. Places are omitted, so an edit that only moves text keeps the key. */
export function answerCacheKey(cluster: Cluster, plan: Plan | undefined, request: object): string {
  return `${keyOf(request)} ${cachedKeyOf(cluster)} ${plan && cachedKeyOf(plan)}`;
}

/** Returns the key of all clusters of a workspace. */
export function clustersKey({ clusters, plans }: Workspace, request: object): string {
  return clusters.map((cluster) => answerCacheKey(cluster, plans.get(cluster), request)).join('\n');
}

/** Returns the key of an answer that also depends on errors and on unread files. A wrong log level can be such an error. */
export function checkedCacheKey(cluster: Cluster, workspace: Workspace, request: object): string {
  const faults = [
    ...clusterErrors(cluster, workspace).map(({ code }) => code),
    ...unreadFiles(cluster, workspace).map(({ reason }) => render(reason, 'en')),
    ...overlayNotes(cluster, workspace).map((note) => render(note, 'en')),
    // An answer names these by their lines, which the key of the plan omits.
    ...ignoredValues(cluster, workspace).map(({ line }) => line),
  ];
  return answerCacheKey(cluster, workspace.plans.get(cluster), [request, faults]);
}

/** The settings that only the rules read. Every other setting counts, also an unknown one. */
const settingsWithoutEffect: ReadonlySet<string> = new Set([
  'log-level',
  'log.level',
  'log.format',
  'log.enable-timestamp',
  'log.slow-threshold',
  'log.expensive-threshold',
  'logger.level',
  'instance.tidb_slow_log_threshold',
]);

const cachedKeyOf = remembered((value: object) => keyOf(value));

/** A keystroke leaves most maps of a file the same objects, and a cluster points to each from several places. */
const keyOfMap = remembered((map: object) => keyOf(contentOf(map)));

let tableCount = 0;

/** A table of Regions has megabytes, and stays the same object while its file is unchanged. So its identity is its key. */
const keyOfTable = remembered((_: object) => `table ${++tableCount}`);

/** Writes a value without its places. `JSON.stringify` with a replacer takes several times as long on a large cluster. */
function keyOf(value: unknown): string {
  // The length marks the end of a text, so that nothing needs to be escaped.
  if (typeof value === 'string') return `${value.length}"${value}`;
  if (typeof value !== 'object' || value === null) return typeof value === 'function' ? '' : String(value);
  if ('ids' in value && ArrayBuffer.isView(value.ids)) return keyOfTable(value);
  if (Array.isArray(value)) return `[${value.map(keyOf).join()}]`;
  if ('pairs' in value && 'block' in value) return keyOfMap(value);
  const content = contentOf(value);
  if (content !== value) return keyOf(content);
  let fields = '';
  for (const name in value) {
    const field: unknown = value[name as keyof typeof value];
    if (field !== undefined) fields += `${name.length}"${name}${keyOf(field)},`;
  }
  return `{${fields}}`;
}

/**
 * Removes the places from a value. A YAML node, such as a cluster's settings, becomes its content, and a bare place
 * becomes undefined. Both are recognised by their `block` field.
 */
function contentOf(value: unknown): unknown {
  if (value instanceof Map || value instanceof Set) return [...value];
  if (typeof value !== 'object' || value === null || !('block' in value)) return value;
  // The cases are a scalar, a map, a key-value pair, a list and an alias.
  if ('text' in value) return value.text;
  if ('pairs' in value) return entriesOf(value.pairs as readonly Pair[]);
  if ('key' in value && 'value' in value) return [value.key, value.value];
  if ('items' in value) return value.items;
  return 'target' in value ? contentOf(value.target) : undefined;
}

/** Returns the keys and values of a map that an answer may read. `parent` is the map's own key. */
function entriesOf(pairs: readonly Pair[], parent = ''): unknown[] {
  return pairs.flatMap(({ key, value }) => {
    const name = key.kind === 'scalar' ? key.text : '';
    if (settingsWithoutEffect.has(name) || settingsWithoutEffect.has(`${parent}.${name}`)) return [];
    // A manifest has its settings, and their comments, in a string of TOML.
    const toml = name === 'config' && value?.kind === 'scalar' ? parseTomlText(value.text) : undefined;
    const content = toml?.problems.length === 0 ? toml.root : value;
    return [[key, content?.kind === 'map' ? entriesOf(content.pairs, name) : content]];
  });
}
