/** Builds the edits with which fixes add settings to `server_configs`. */

import type { Edit } from '../base/findings/finding';
import { lineBreakOf, localOffset, setPath } from '../base/text/edit/edit';
import { type EditValue, pairLines } from '../base/text/edit/render';
import type { MapNode, Pair } from '../base/text/tree/node';
import { find, mapAt } from '../base/text/tree/walk';
import { lineStart } from '../base/text/yaml/lexical';

const section = 'server_configs';

/** Returns edits that set a key for all instances of a component. They create `server_configs` if necessary. */
export function setShared(
  root: MapNode,
  component: string,
  path: readonly string[],
  value: EditValue,
): readonly Edit[] {
  if (find(root, section) !== undefined) return setPath(root, [section, component, ...path], value);
  return addSection(
    root,
    [component, ...path].reduceRight<EditValue>((inner, key) => ({ [key]: inner }), value),
  );
}

/** Returns edits that set keys of several components at once. */
export function setAllShared(
  root: MapNode,
  byComponent: Readonly<Record<string, Readonly<Record<string, EditValue>>>>,
): readonly Edit[] {
  const all = Object.entries(byComponent);
  const shared = mapAt(root, section);
  if (all.length === 0) return [];
  if (shared === undefined || shared.pairs.length === 0) return addSection(root, byComponent);
  // Edit existing components first, so that a new component is inserted after the keys added to the last one.
  all.sort(([a], [b]) => Number(!find(shared, a)) - Number(!find(shared, b)));
  return all.flatMap(([component, values]) =>
    mapAt(shared, component) === undefined
      ? setPath(shared, [component], values)
      : Object.entries(values).flatMap(([key, value]) => setPath(shared, [component, key], value)),
  );
}

function addSection(root: MapNode, nested: EditValue): readonly Edit[] {
  const place = find(root, section) === undefined && !root.flow ? aboveServers(root) : undefined;
  if (place === undefined) return setPath(root, [section], nested);
  const { at, blank } = place;
  const lineBreak = lineBreakOf(at.block.text);
  const lines = pairLines(section, nested, 0, lineBreak) + lineBreak;
  return [{ at, newText: lines + (blank ? lineBreak : '') }];
}

interface Gap {
  readonly at: Edit['at'];
  /** True if the file separates its sections with blank lines. */
  readonly blank: boolean;
}

/** Returns the place before the first server list and its comments, as in TiUP's templates. Undefined if that is unclear. */
function aboveServers({ pairs }: MapNode): Gap | undefined {
  // If a top-level key is indented, the structure of the sections is unreliable.
  if (pairs.some(({ key }) => /\s/.test(key.block.text[lineStart(key.block.text, key.from)] ?? '')))
    return undefined;
  const index = pairs.findIndex(({ key }) => key.text.endsWith('_servers'));
  const [before, first] = [pairs[index - 1], pairs[index]];
  if (first === undefined) return undefined;
  if (before === undefined) {
    const { block, from } = first.key;
    // A comment above the first section may belong to the file or to the section, so insert only if there is none.
    return block.start + from === 0 ? { at: { block, from, to: from }, blank: false } : undefined;
  }
  return behind(before, first);
}

function behind(before: Pair, next: Pair): Gap | undefined {
  const { block } = before;
  if (before.value?.kind === 'sequence') return undefined;
  const end = Math.min(block.text.length, localOffset(block, next.key, next.key.from));
  const between = block.text.slice(0, end);
  const comments = /(?:(?<=^|\n)#[^\n]*\n)*$/.exec(between)?.[0] ?? '';
  const from = end - comments.length;
  if (from < before.to || between[from - 1] !== '\n') return undefined;
  return { at: { block, from, to: from }, blank: /\n\r?\n$/.test(between.slice(0, from)) };
}
