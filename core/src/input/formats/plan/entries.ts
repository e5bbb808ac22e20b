/** Writes values into the text of a plan. Comments and all other keys stay as they are written. */

import { groupBy } from '../../../base/collections/maps';
import { message, tr } from '../../../base/messages/message';
import type { Result } from '../../../base/result';
import { checkEdits } from '../../../base/text/edit/checked-edits';
import { insertItem, lineBreakOf, setPath } from '../../../base/text/edit/edit';
import { removeBranch, removeItem } from '../../../base/text/edit/remove-branch';
import { type EditValue, pairLines } from '../../../base/text/edit/render';
import { parseFile } from '../../../base/text/parse';
import type { Edit, MapNode, ParsedFile, YamlNode } from '../../../base/text/tree/node';
import { absolute } from '../../../base/text/tree/place';
import { asMap, asSequence, find } from '../../../base/text/tree/walk';

/** The list index that adds an item at the end of the list. */
export const newItem = -1;

/** A value to write into the plan, with the path of its key. */
export interface PlanEntry {
  /** The path of keys. A number is a list index. A missing list is created with one item. */
  readonly path: readonly (string | number)[];
  /** The value, as YAML on one line. An empty text removes the key or the item. */
  readonly yaml: string;
  /**
   * An existing key that this entry replaces, in the same map. It is renamed to the last key of `path`, so the new
   * value takes over its line.
   */
  readonly insteadOf?: string;
}

/**
 * Matches a numbered placeholder, with any quotes around it. The editing functions would put a quantity in quotes, so
 * each value is first written as a placeholder, which is then replaced with the entry's exact text.
 */
const placeholderPattern = /(["']?)REGIONWISE_VALUE_(\d+)\1/g;

const blockedPathMessage = tr(
  '{key} cannot be written: its parent in the plan file is an alias, a list or a single value. Edit it by hand.',
);

/**
 * Returns the text of the plan file at `path` with all entries applied. Fails if an entry's path needs a map but runs
 * into an alias, a list or a scalar.
 */
export function withPlanEntries(
  path: string,
  text: string,
  allEntries: readonly PlanEntry[],
): Result<string> {
  const entriesToSet = allEntries.filter(({ yaml }) => yaml !== '');
  const placeholderEntries = entriesToSet.map((entry, index) => ({
    path: entry.path,
    yaml: `REGIONWISE_VALUE_${index}`,
  }));
  // Each step edits the result of the previous one: rename keys, write placeholders, then remove keys.
  const steps = [
    ...entriesToSet.flatMap((entry) =>
      entry.insteadOf === undefined ? [] : (file: ParsedFile) => renameKey(file, entry),
    ),
    ...byFirstKey(placeholderEntries).map(
      ([key, subentries]) =>
        (file: ParsedFile) =>
          writeKey(file, `${key}`, subentries),
    ),
    ...allEntries.flatMap((entry) => (entry.yaml === '' ? (file: ParsedFile) => removeKey(file, entry) : [])),
  ];
  let editedText = text;
  for (const step of steps) {
    const next = editText(path, editedText, step);
    if (!next.ok) return next;
    editedText = next.result;
  }
  const placeholders = [...editedText.matchAll(placeholderPattern)];
  // An entry whose placeholder is missing could not be written.
  const blockedEntry = entriesToSet.find(
    (_, index) => !placeholders.some((match) => match[2] === `${index}`),
  );
  if (blockedEntry !== undefined)
    return { ok: false, problem: message(blockedPathMessage, { key: blockedEntry.path.join('.') }) };
  const block = { path, text: editedText, start: 0 };
  return editText(path, editedText, () =>
    placeholders.map(({ 0: placeholder, 2: entryIndex, index }) => ({
      at: { block, from: index, to: index + placeholder.length },
      newText: entriesToSet[Number(entryIndex)]?.yaml ?? '',
    })),
  );
}

/** Parses `text`, applies the edits that `editsFor` returns for it, and returns the new text. */
function editText(
  path: string,
  text: string,
  editsFor: (file: ParsedFile) => readonly Edit[],
): Result<string> {
  const file = parseFile(path, text);
  const checked = checkEdits(editsFor(file), [file]);
  return checked.ok ? { ok: true, result: checked.result[0]?.after ?? text } : checked;
}

/** Returns the YAML node at a path of keys and list indexes. */
export function planNodeAt(root: YamlNode | undefined, path: PlanEntry['path']): YamlNode | undefined {
  return path.reduce<YamlNode | undefined>(
    (node, key) => asSequence(node)?.items[Number(key)] ?? find(asMap(node), `${key}`)?.value,
    root,
  );
}

/** Returns the edits that remove the key of an entry. A trailing comment stays on its line. */
function removeKey(file: ParsedFile, { path }: PlanEntry): readonly Edit[] {
  const { text, documents } = file;
  const parent = planNodeAt(documents[0]?.root, path.slice(0, -1));
  if (parent?.kind === 'sequence' && parent.items[Number(path.at(-1))] !== undefined)
    return parent.items.length > 1
      ? removeItem(parent, Number(path.at(-1)))
      : removeKey(file, { path: path.slice(0, -1), yaml: '' });
  const map = asMap(parent);
  const pair = find(map, `${path.at(-1)}`);
  if (map === undefined || pair === undefined) return [];
  const { from, to } = absolute(pair);
  const spacesBeforeComment = /^[ \t]+(?=#)/.exec(text.slice(to))?.[0].length;
  if (spacesBeforeComment === undefined || map.flow) return removeBranch(map, pair);
  return [
    {
      at: { block: { path: pair.block.path, text, start: 0 }, from, to: to + spacesBeforeComment },
      newText: '',
    },
  ];
}

/** Returns the edit that renames the key `insteadOf` to the entry's key, unless the entry's key exists already. */
function renameKey({ documents }: ParsedFile, { path, insteadOf = '' }: PlanEntry): Edit[] {
  const map = asMap(planNodeAt(documents[0]?.root, path.slice(0, -1)));
  const [oldPair, newKey] = [find(map, insteadOf), `${path.at(-1)}`];
  return oldPair === undefined || find(map, newKey) ? [] : [{ at: oldPair.key, newText: newKey }];
}

/** Returns the edits that write a top-level key. The paths of `subentries` are relative to that key. */
function writeKey(
  { path, text, documents }: ParsedFile,
  key: string,
  subentries: readonly PlanEntry[],
): readonly Edit[] {
  const root = asMap(documents[0]?.root);
  if (root !== undefined) return editsForKey(root, key, subentries);
  const lineBreak = lineBreakOf(text);
  const leadingBreak = text === '' || text.endsWith('\n') ? '' : lineBreak;
  const end = { block: { path, text, start: 0 }, from: text.length, to: text.length };
  return [
    { at: end, newText: leadingBreak + pairLines(key, nestedValue(subentries), 0, lineBreak) + lineBreak },
  ];
}

/** Groups the entries by their first key, and removes that key from their paths. */
function byFirstKey(entries: readonly PlanEntry[]): (readonly [string | number, PlanEntry[]])[] {
  return [...groupBy(entries, ({ path }) => path[0] ?? '')].map(([key, subentries]) => [
    key,
    subentries.map(({ path, yaml }) => ({ path: path.slice(1), yaml })),
  ]);
}

/** Builds the nested maps and lists that hold the values of the entries. */
function nestedValue(entries: readonly PlanEntry[]): EditValue {
  const leaf = entries.find(({ path }) => path.length === 0);
  if (leaf !== undefined) return leaf.yaml;
  const children = byFirstKey(entries).map(([key, subentries]) => [key, nestedValue(subentries)] as const);
  return typeof children[0]?.[0] === 'number'
    ? children.map(([, item]) => item)
    : Object.fromEntries(children);
}

/** Returns the edits that write `subentries` under one key of a map. Their paths are relative to that key. */
function editsForKey(map: MapNode, key: string, subentries: readonly PlanEntry[]): readonly Edit[] {
  const pair = find(map, key);
  const oldValue = pair?.value;
  const isEmpty =
    oldValue === undefined ||
    (oldValue.kind === 'map' && oldValue.pairs.length === 0) ||
    (oldValue.kind === 'sequence' && oldValue.items.length === 0);
  if (isEmpty || subentries.some(({ path }) => path.length === 0))
    return setPath(map, [key], nestedValue(subentries));
  // A value that `<<` merges in belongs to another key, which an edit inside it would change too.
  if (!map.pairs.some((own) => own === pair)) return [];
  if (oldValue.kind !== 'sequence') return editsInMap(oldValue, subentries);
  return byFirstKey(subentries).flatMap(([index, rest]) => {
    if (index === newItem) return insertItem(oldValue, nestedValue(rest));
    return typeof index === 'number' ? editsInMap(oldValue.items[index], rest) : [];
  });
}

/** Returns the edits that write the entries into `node`. Their paths are relative to it. */
function editsInMap(node: YamlNode | undefined, entries: readonly PlanEntry[]): readonly Edit[] {
  // Only a map is edited. An edit through an alias would also change the other keys that use its anchor.
  if (node?.kind !== 'map') return [];
  // Edit the existing keys before adding new ones. A new value for the map's last key is inserted at the same offset
  // as the new keys, and must come before them.
  return byFirstKey(entries)
    .sort(([a], [b]) => Number(!find(node, `${a}`)) - Number(!find(node, `${b}`)))
    .flatMap(([key, rest]) => editsForKey(node, `${key}`, rest));
}
