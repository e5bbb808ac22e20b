/** Merges the dumps from all sources into one dump of each kind, for the folder `state`. */

import { groupBy } from '../../base/collections/maps';
import { asArray, isObject, type Json, type JsonObject, parseJsonValue } from '../../base/text/json/value';
import { sectionOfSetting } from '../../input/formats/pd/config';
import type { DumpKind } from '../../input/formats/pd/kind';
import type { ImportedDump } from '../../input/import/inventory';

/** The merge function for each kind of dump. It takes the parsed dumps, and returns undefined if they are incompatible. */
const mergers: Partial<Record<DumpKind, (dumps: readonly (Json | undefined)[]) => unknown>> = {
  config: (dumps) => dumps.map(objectOf).map(inSections).reduce(mergeObjects),
  health: (dumps) =>
    worstOf(
      dumps.flatMap(objectsOf),
      ({ name }) => name,
      (one, other) => one.health === false && other.health !== false,
    ),
  rules: (dumps) => {
    const items = dumps.flatMap((dump) => objectsOf(Array.isArray(dump) ? dump : [dump]));
    // PD prints either single rules, or bundles that each hold a group's `rules`. One list cannot mix the two forms.
    if (new Set(items.map((item) => 'rules' in item)).size > 1) return undefined;
    return worstOf(
      items,
      ({ group_id, id }) => `${group_id}/${id}`,
      () => false,
    );
  },
};

/**
 * Returns one dump of each kind. Settings are merged field by field, and lists are merged entry by entry. In a conflict
 * the first dump wins, but a node always gets its worst state. If dumps cannot be merged, the first is kept.
 */
export function mergedDumps(dumps: readonly ImportedDump[]): ImportedDump[] {
  return [...groupBy(dumps, ({ kind }) => kind).values()].map(
    (ofOneKind) => tryMerge(ofOneKind) ?? ofOneKind[0],
  );
}

/** Returns the kinds that have several dumps that cannot be merged. */
export function unmergedKinds(dumps: readonly ImportedDump[]): DumpKind[] {
  return [...groupBy(dumps, ({ kind }) => kind)].flatMap(([kind, ofOneKind]) =>
    ofOneKind.length > 1 && tryMerge(ofOneKind) === undefined ? kind : [],
  );
}

/** Merges dumps of one kind. Returns undefined if there is only one, or if they cannot be merged. */
function tryMerge(ofOneKind: readonly [ImportedDump, ...ImportedDump[]]): ImportedDump | undefined {
  const [first] = ofOneKind;
  const merger = mergers[first.kind];
  if (ofOneKind.length === 1 || merger === undefined) return undefined;
  const parsed = ofOneKind.map(({ text }) => (typeof text === 'string' ? parseJsonValue(text) : undefined));
  const result = parsed.includes(undefined) ? undefined : merger(parsed);
  return result === undefined ? undefined : { ...first, text: `${JSON.stringify(result, undefined, 2)}\n` };
}

function objectOf(value: Json | undefined): JsonObject {
  return isObject(value) ? value : {};
}

function objectsOf(value: Json | undefined): JsonObject[] {
  return asArray(value).filter(isObject);
}

/** Puts settings into their sections. `config show schedule` and `config show replication` print keys without a section. */
function inSections(config: JsonObject): JsonObject {
  if (['replication', 'schedule', 'pd-server'].some((name) => isObject(config[name]))) return config;
  const sections = groupBy(Object.entries(config), ([key]) => sectionOfSetting(key));
  return Object.fromEntries([...sections].map(([name, pairs]) => [name, Object.fromEntries(pairs)]));
}

/** Merges two objects recursively. If both have a field, `preferred` wins. */
function mergeObjects(preferred: JsonObject, fallback: JsonObject): JsonObject {
  const mergedEntries = Object.entries(preferred).map(([key, value]) => {
    const fallbackValue = fallback[key];
    return [key, isObject(value) && isObject(fallbackValue) ? mergeObjects(value, fallbackValue) : value];
  });
  return { ...fallback, ...Object.fromEntries(mergedEntries) };
}

/** Returns one item for each key: the worst, or the first of equally bad ones. */
function worstOf(
  items: readonly JsonObject[],
  keyOf: (item: JsonObject) => unknown,
  isWorseThan: (one: JsonObject, other: JsonObject) => boolean,
): JsonObject[] {
  return [...groupBy(items, keyOf).values()].map((itemsWithKey) =>
    itemsWithKey.reduce((worst, item) => (isWorseThan(item, worst) ? item : worst)),
  );
}
