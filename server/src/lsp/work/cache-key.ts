/** Decides which edits change no answer, so that a kept answer still serves. */

import { cached, type Pair, parseTomlText, remembered, render } from '#core/base';
import { clusterErrors } from '#core/check';
import { type Cluster, isMachineLevel, isStandIn, type Plan } from '#core/input';
import { ignoredValues, overlayNotes, unreadFiles, type Workspace } from '#core/workspace';
import { mentionsIn } from './renames/mentions';

/** The number of answers that a cache of the side bar keeps. With fewer than it has clusters, each showing starts anew. */
export const keptClusters = 64;

/** Returns the cache key of an answer about a cluster. Places are omitted, so an edit that only moves text keeps the key. */
export function answerCacheKey(cluster: Cluster, plan: Plan | undefined, request: object): string {
  return writtenParts(cluster, plan, request)
    .map(({ shape, hostLabels }) => shape + hostLabels.map(keyOfText).join())
    .join(' ');
}

/** A key whose `shape` has a number in the place of each of the `names`. */
export interface NamelessKey {
  readonly shape: string;
  readonly names: readonly string[];
}

/** Every version of TiKV and PD accepts such a value. Any other may be an error. */
const plainValue = /^[a-z\d](?:[\w.-]*[a-z\d])?$/i;

/**
 * Works like `answerCacheKey`, but says of the host labels only which of them are equal, exactly or as PD compares them.
 * A value stays in the key if any other text holds it, such as an address or a placement rule. The values of coarser
 * levels always stay, because they are sorted and may name a city or a cloud's zone.
 */
export function namelessKey(cluster: Cluster, plan: Plan | undefined, request: object): NamelessKey {
  const parts = writtenParts(cluster, plan, request);
  const isUsedElsewhere = mentionsIn(parts.flatMap(({ texts }) => [...texts]));
  const [keys, numbers, names] = [new Map<string, string>(), new Map<string, number>(), [] as string[]];
  const keyOfName = (name: string) =>
    !plainValue.test(name) || isStandIn(name.toLowerCase()) || isUsedElsewhere(name)
      ? keyOfText(name)
      : `${names.push(name)}=${cached(numbers, name.toLowerCase(), () => numbers.size)}`;
  const shapes = parts.map(
    ({ shape, hostLabels }) =>
      shape + hostLabels.map((name) => cached(keys, name, () => keyOfName(name))).join(),
  );
  return { shape: shapes.join(' '), names };
}

/** Returns all texts in an answer. */
export function textsIn(answer: unknown): string[] {
  const { texts, hostLabels } = written(answer);
  return [...texts, ...hostLabels];
}

/** Returns the key of all clusters of a workspace. */
export function clustersKey({ clusters, plans }: Workspace, request: object): string {
  return clusters.map((cluster) => answerCacheKey(cluster, plans.get(cluster), request)).join('\n');
}

/** Returns the key of an answer that also depends on errors and on unread files. A wrong log level can be such an error. */
export function checkedCacheKey(cluster: Cluster, workspace: Workspace, request: object): string {
  return answerCacheKey(cluster, workspace.plans.get(cluster), [request, faultsOf(cluster, workspace)]);
}

/** Works like `checkedCacheKey`, but returns a `namelessKey`. */
export function checkedNamelessKey(cluster: Cluster, workspace: Workspace, request: object): NamelessKey {
  return namelessKey(cluster, workspace.plans.get(cluster), [request, faultsOf(cluster, workspace)]);
}

function faultsOf(cluster: Cluster, workspace: Workspace): unknown[] {
  return [
    ...clusterErrors(cluster, workspace).map(({ code }) => code),
    ...unreadFiles(cluster, workspace).map(({ reason }) => render(reason, 'en')),
    ...overlayNotes(cluster, workspace).map((note) => render(note, 'en')),
    // An answer names these by their lines, which the key of the plan omits.
    ...ignoredValues(cluster, workspace).map(({ line }) => line),
  ];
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

/** What `keyOf` finds in a value: the values of the host labels in their order, and all other texts. */
interface Found {
  readonly hostLabels: string[];
  readonly texts: Set<string>;
}

/** The value of a host label in a tree. */
class HostLabel {
  constructor(readonly value: string) {}
}

/** Writes a value. Its `shape` has `#` in the place of each host label. */
function written(value: unknown): Found & { readonly shape: string } {
  const found: Found = { hostLabels: [], texts: new Set() };
  return { shape: keyOf(value, found), ...found };
}

function writtenParts(cluster: Cluster, plan: Plan | undefined, request: object) {
  return [written(request), writtenOnce(cluster), ...(plan ? [writtenOnce(plan)] : [])];
}

const writtenOnce = remembered((value: object) => written(value));

/** A keystroke leaves most maps of a file the same objects, and a cluster points to each from several places. */
const writtenMap = remembered((map: object) => written(contentOf(map)));

/** The length marks the end of a text, so that nothing needs to be escaped. */
const keyOfText = (text: string) => `${text.length}"${text}`;

let tableCount = 0;

/** A table of Regions has megabytes, and stays the same object while its file is unchanged. So its identity is its key. */
const keyOfTable = remembered((_: object) => `table ${++tableCount}`);

/** Writes a value without its places. `JSON.stringify` with a replacer takes several times as long on a large cluster. */
function keyOf(value: unknown, found: Found): string {
  if (typeof value === 'string') {
    found.texts.add(value);
    return keyOfText(value);
  }
  if (typeof value !== 'object' || value === null) return typeof value === 'function' ? '' : String(value);
  if (value instanceof HostLabel) {
    found.hostLabels.push(value.value);
    return '#';
  }
  if ('ids' in value && ArrayBuffer.isView(value.ids)) return keyOfTable(value);
  if (Array.isArray(value)) return `[${value.map((item) => keyOf(item, found)).join()}]`;
  if ('pairs' in value && 'block' in value) {
    const { shape, hostLabels, texts } = writtenMap(value);
    for (const label of hostLabels) found.hostLabels.push(label);
    for (const text of texts) found.texts.add(text);
    return shape;
  }
  const content = contentOf(value);
  if (content !== value) return keyOf(content, found);
  const host = hostLabelOf(value);
  let fields = '';
  for (const name in value) {
    const field: unknown = value[name as keyof typeof value];
    // The place of a label's value is a node with the same text.
    const own =
      host && (name === 'value' || name === 'valueAt') && contentOf(field) === host.value ? host : field;
    if (own !== undefined) fields += `${keyOfText(name)}${keyOf(own, found)},`;
  }
  return `{${fields}}`;
}

function hostLabelOf(label: object): HostLabel | undefined {
  return 'valueAt' in label && 'key' in label && 'value' in label && isMachineLevel(String(label.key))
    ? new HostLabel(String(label.value))
    : undefined;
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
  return pairs.flatMap(({ key, value }): unknown[] => {
    const name = key.kind === 'scalar' ? key.text : '';
    const path = `${parent}.${name}`;
    if (settingsWithoutEffect.has(name) || settingsWithoutEffect.has(path)) return [];
    const level = /(?:^|\.)labels\.(.+)/.exec(path)?.[1];
    if (level && value?.kind === 'scalar' && isMachineLevel(level)) return [[key, new HostLabel(value.text)]];
    // A manifest has its settings, and their comments, in a string of TOML.
    const toml = name === 'config' && value?.kind === 'scalar' ? parseTomlText(value.text) : undefined;
    const content = toml?.problems.length === 0 ? toml.root : value;
    return [[key, content?.kind === 'map' ? entriesOf(content.pairs, name) : content]];
  });
}
