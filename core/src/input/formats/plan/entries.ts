/** Writes values into the text of a plan. Comments and all other keys stay as they are written. */

import { groupBy } from '../../../base/collections/maps';
import { message, tr } from '../../../base/messages/message';
import type { Result } from '../../../base/result';
import { checkEdits } from '../../../base/text/edit/checked-edits';
import { lineBreakOf, setPath } from '../../../base/text/edit/edit';
import { removeBranch } from '../../../base/text/edit/remove-branch';
import { type EditValue, pairLines } from '../../../base/text/edit/render';
import { parseFile } from '../../../base/text/parse';
import type { Edit, MapNode, ParsedFile, YamlNode } from '../../../base/text/tree/node';
import { absolute } from '../../../base/text/tree/place';
import { asMap, asSequence, find, mapAt } from '../../../base/text/tree/walk';

/** A value for the plan, as YAML on one line. */
export interface PlanEntry {
  /** The path of keys. A number is a list index. A missing list is created with one item. */
  readonly path: readonly (string | number)[];
  /** An empty text removes the key. */
  readonly yaml: string;
  /** A sibling of the last key of `path`. The entry replaces that key on its line. */
  readonly insteadOf?: string;
}

/** Matches the numbered placeholders that the edits write first. Writing a quantity directly would put it in quotes. */
const marks = /(["']?)REGIONWISE_VALUE_(\d+)\1/g;

const blocked = tr(
  '{key} cannot be written: the plan has an alias, a list or a single value above it. Edit the plan there.',
);

/**
 * Returns the text of the plan at `path` with all entries set. Refuses if an alias, a list or a scalar blocks an
 * entry's path.
 */
export function withPlanEntries(path: string, text: string, all: readonly PlanEntry[]): Result<string> {
  const entries = all.filter(({ yaml }) => yaml !== '');
  const marked = entries.map((entry, at) => ({ path: entry.path, yaml: `REGIONWISE_VALUE_${at}` }));
  const steps = [
    ...entries.flatMap((entry) =>
      entry.insteadOf === undefined ? [] : (file: ParsedFile) => renameKey(file, entry),
    ),
    ...byFirstKey(marked).map(
      ([key, below]) =>
        (file: ParsedFile) =>
          writeKey(file, `${key}`, below),
    ),
    ...all.flatMap((entry) => (entry.yaml === '' ? (file: ParsedFile) => removeKey(file, entry) : [])),
  ];
  let result = text;
  for (const step of steps) {
    const next = edited(path, result, step);
    if (!next.ok) return next;
    result = next.result;
  }
  const found = [...result.matchAll(marks)];
  const missing = entries.find((_, at) => !found.some((mark) => mark[2] === `${at}`));
  if (missing !== undefined) return { ok: false, problem: message(blocked, { key: missing.path.join('.') }) };
  const block = { path, text: result, start: 0 };
  return edited(path, result, () =>
    found.map(({ 0: mark, 2: at, index }) => ({
      at: { block, from: index, to: index + mark.length },
      newText: entries[Number(at)]?.yaml ?? '',
    })),
  );
}

function edited(path: string, text: string, editsFor: (file: ParsedFile) => readonly Edit[]): Result<string> {
  const file = parseFile(path, text);
  const checked = checkEdits(editsFor(file), [file]);
  return checked.ok ? { ok: true, result: checked.result[0]?.after ?? text } : checked;
}

/** Returns the value at a path of keys and indexes. */
export function planNodeAt(root: YamlNode | undefined, path: PlanEntry['path']): YamlNode | undefined {
  return path.reduce<YamlNode | undefined>(
    (node, key) => asSequence(node)?.items[Number(key)] ?? find(asMap(node), `${key}`)?.value,
    root,
  );
}

/** Removes the key of an entry. A trailing comment stays on its line. */
function removeKey({ text, documents }: ParsedFile, { path }: PlanEntry): readonly Edit[] {
  const map = asMap(planNodeAt(documents[0]?.root, path.slice(0, -1)));
  const pair = find(map, `${path.at(-1)}`);
  if (map === undefined || pair === undefined) return [];
  const { from, to } = absolute(pair);
  const gap = /^[ \t]+(?=#)/.exec(text.slice(to))?.[0].length;
  if (gap === undefined || map.flow) return removeBranch(map, pair);
  return [{ at: { block: { path: pair.block.path, text, start: 0 }, from, to: to + gap }, newText: '' }];
}

function renameKey({ documents }: ParsedFile, { path, insteadOf = '' }: PlanEntry): Edit[] {
  const map = mapAt(asMap(documents[0]?.root), ...path.slice(0, -1).map(String));
  const [old, name] = [find(map, insteadOf), `${path.at(-1)}`];
  return old === undefined || find(map, name) ? [] : [{ at: old.key, newText: name }];
}

function writeKey(
  { path, text, documents }: ParsedFile,
  key: string,
  below: readonly PlanEntry[],
): readonly Edit[] {
  const root = asMap(documents[0]?.root);
  if (root !== undefined) return editsOf(root, key, below);
  const lineBreak = lineBreakOf(text);
  const lead = text === '' || text.endsWith('\n') ? '' : lineBreak;
  const end = { block: { path, text, start: 0 }, from: text.length, to: text.length };
  return [{ at: end, newText: lead + pairLines(key, nested(below), 0, lineBreak) + lineBreak }];
}

/** Groups the entries by their first key, and removes that key from their paths. */
function byFirstKey(entries: readonly PlanEntry[]): (readonly [string | number, PlanEntry[]])[] {
  return [...groupBy(entries, ({ path }) => path[0] ?? '')].map(([key, below]) => [
    key,
    below.map(({ path, yaml }) => ({ path: path.slice(1), yaml })),
  ]);
}

function nested(entries: readonly PlanEntry[]): EditValue {
  const leaf = entries.find(({ path }) => path.length === 0);
  if (leaf !== undefined) return leaf.yaml;
  const inner = byFirstKey(entries).map(([key, below]) => [key, nested(below)] as const);
  return typeof inner[0]?.[0] === 'number' ? inner.map(([, item]) => item) : Object.fromEntries(inner);
}

function editsOf(map: MapNode, key: string, below: readonly PlanEntry[]): readonly Edit[] {
  const old = find(map, key)?.value;
  const isEmpty =
    old === undefined ||
    (old.kind === 'map' && old.pairs.length === 0) ||
    (old.kind === 'sequence' && old.items.length === 0);
  if (isEmpty || below.some(({ path }) => path.length === 0)) return setPath(map, [key], nested(below));
  if (old.kind !== 'sequence') return editsBelow(old, below);
  return byFirstKey(below).flatMap(([at, rest]) =>
    typeof at === 'number' ? editsBelow(old.items[at], rest) : [],
  );
}

function editsBelow(node: YamlNode | undefined, entries: readonly PlanEntry[]): readonly Edit[] {
  // An edit through an alias would change the other keys that use its anchor.
  if (node?.kind !== 'map') return [];
  // Existing keys come first, because the last key's new values and the new keys are inserted at the same offset.
  return byFirstKey(entries)
    .sort(([a], [b]) => Number(!find(node, `${a}`)) - Number(!find(node, `${b}`)))
    .flatMap(([key, rest]) => editsOf(node, `${key}`, rest));
}
