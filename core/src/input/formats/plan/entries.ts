/** Writes values into the text of a plan. Comments and all other keys stay as they are written. */

import { groupBy } from '../../../base/collections/maps';
import { applyEdits, lineBreakOf, setPath } from '../../../base/text/edit/edit';
import { type EditValue, pairLines } from '../../../base/text/edit/render';
import { parseFile } from '../../../base/text/parse';
import type { Edit, MapNode, YamlNode } from '../../../base/text/tree/node';
import { asMap, find } from '../../../base/text/tree/walk';

/** A value for the plan, as YAML on one line. */
export interface PlanEntry {
  /** A number is an item of a list. A list that is not there yet gets one item. */
  readonly path: readonly (string | number)[];
  readonly yaml: string;
  /** A key beside the last one of `path`, whose line the entry takes. */
  readonly insteadOf?: string;
}

/** The edits would quote a quantity, so they write numbered marks, which the values replace. */
const marks = /(["']?)REGIONWISE_VALUE_(\d+)\1/g;

/** The text with all entries. Undefined if an alias, a list or a scalar is in the way of one. */
export function withPlanEntries(text: string, entries: readonly PlanEntry[]): string | undefined {
  const marked = entries.map(({ path }, at) => ({ path, yaml: `REGIONWISE_VALUE_${at}` }));
  let result = entries.reduce(withKeyRenamed, text);
  for (const [key, below] of byFirstKey(marked)) {
    const root = rootOf(result);
    result =
      root === undefined
        ? appended(result, `${key}`, below)
        : applyEdits(result, editsOf(root, `${key}`, below));
  }
  if ((result.match(marks) ?? []).length !== entries.length) return undefined;
  return result.replace(marks, (_mark, _quote, at: string) => entries[Number(at)]?.yaml ?? '');
}

function rootOf(text: string): MapNode | undefined {
  return asMap(parseFile('plan.yaml', text).documents[0]?.root);
}

function withKeyRenamed(text: string, { path, insteadOf }: PlanEntry): string {
  if (insteadOf === undefined) return text;
  const map = path.slice(0, -1).reduce((above, key) => asMap(find(above, `${key}`)?.value), rootOf(text));
  const [old, name] = [find(map, insteadOf), `${path.at(-1)}`];
  return old === undefined || find(map, name) ? text : applyEdits(text, [{ at: old.key, newText: name }]);
}

/** The entries by their first key, each with the rest of its path. */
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

function appended(text: string, key: string, below: readonly PlanEntry[]): string {
  const lineBreak = lineBreakOf(text);
  const lead = text === '' || text.endsWith('\n') ? '' : lineBreak;
  return text + lead + pairLines(key, nested(below), 0, lineBreak) + lineBreak;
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
  // An edit behind an alias would change the other keys that use its anchor.
  if (node?.kind !== 'map') return [];
  // Listed keys come first: the last one's new values and the new keys are inserted at the same offset.
  return byFirstKey(entries)
    .sort(([a], [b]) => Number(!find(node, `${a}`)) - Number(!find(node, `${b}`)))
    .flatMap(([key, rest]) => editsOf(node, `${key}`, rest));
}
