/** Settings that a fix adds to `server_configs`. */

import type { Edit } from '../base/findings/finding';
import { lineBreakOf, localOffset, setPath } from '../base/text/edit/edit';
import { type EditValue, pairLines } from '../base/text/edit/render';
import type { MapNode, Pair } from '../base/text/tree/node';
import { find, mapAt } from '../base/text/tree/walk';
import { lineStart } from '../base/text/yaml/lexical';

const section = 'server_configs';

/** Sets a key of a component for all of its instances, in a section that need not be there yet. */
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

/** Sets keys of several components at once. */
export function setAllShared(
  root: MapNode,
  byComponent: Readonly<Record<string, Readonly<Record<string, EditValue>>>>,
): readonly Edit[] {
  const all = Object.entries(byComponent);
  const shared = mapAt(root, section);
  if (all.length === 0) return [];
  if (shared === undefined || shared.pairs.length === 0) return addSection(root, byComponent);
  // A new component goes behind the keys that the last one gets.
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
  /** The sections of the file stand apart. */
  readonly blank: boolean;
}

/** Before the first list of servers and the comments on it, as in TiUP's own templates; nothing where that cannot be told. */
function aboveServers({ pairs }: MapNode): Gap | undefined {
  // Where the left edge holds anything else, the sections are not what they seem.
  if (pairs.some(({ key }) => /\s/.test(key.block.text[lineStart(key.block.text, key.from)] ?? '')))
    return undefined;
  const index = pairs.findIndex(({ key }) => key.text.endsWith('_servers'));
  const [before, first] = [pairs[index - 1], pairs[index]];
  if (first === undefined) return undefined;
  if (before === undefined) {
    const { block, from } = first.key;
    // Comments above may be on the whole file or on this section.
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
