/** Builds the edits that add settings to `server_configs`. The rules use them in their fixes. */

import type { Edit } from '../base/findings/finding';
import { lineBreakOf, localOffset, setPath } from '../base/text/edit/edit';
import { type EditValue, pairLines } from '../base/text/edit/render';
import type { MapNode, Pair } from '../base/text/tree/node';
import { find, mapAt } from '../base/text/tree/walk';
import { lineStart } from '../base/text/yaml/lexical';

const sectionName = 'server_configs';

/** Returns edits that set a key for all instances of a component. They create `server_configs` if necessary. */
export function setShared(
  root: MapNode,
  component: string,
  path: readonly string[],
  value: EditValue,
): readonly Edit[] {
  if (find(root, sectionName) !== undefined) return setPath(root, [sectionName, component, ...path], value);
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
  const componentEntries = Object.entries(byComponent);
  const shared = mapAt(root, sectionName);
  if (componentEntries.length === 0) return [];
  if (shared === undefined || shared.pairs.length === 0) return addSection(root, byComponent);
  // Handle existing components before new ones. Two edits can insert text at the end of the section: a new key for the
  // last component, and a whole new component. The key must come first, or it would end up under the new component.
  componentEntries.sort(([a], [b]) => Number(!find(shared, a)) - Number(!find(shared, b)));
  return componentEntries.flatMap(([component, values]) =>
    mapAt(shared, component) === undefined
      ? setPath(shared, [component], values)
      : Object.entries(values).flatMap(([key, value]) => setPath(shared, [component, key], value)),
  );
}

/** Returns edits that write `server_configs` with this content, above the server lists if possible. */
function addSection(root: MapNode, content: EditValue): readonly Edit[] {
  const gap = find(root, sectionName) === undefined && !root.flow ? gapAboveServers(root) : undefined;
  if (gap === undefined) return setPath(root, [sectionName], content);
  const { at, usesBlankLines } = gap;
  const lineBreak = lineBreakOf(at.block.text);
  const lines = pairLines(sectionName, content, 0, lineBreak) + lineBreak;
  return [{ at, newText: lines + (usesBlankLines ? lineBreak : '') }];
}

/** An empty place between two top-level sections, where a new section can be inserted. */
interface Gap {
  readonly at: Edit['at'];
  /** True if the file separates its sections with blank lines. */
  readonly usesBlankLines: boolean;
}

/**
 * Returns the gap above the first server list, such as `pd_servers`, and above its comments. TiUP's templates have
 * `server_configs` there. Returns undefined if the gap cannot be found reliably.
 */
function gapAboveServers({ pairs }: MapNode): Gap | undefined {
  // If a top-level key is indented, the structure of the sections is unreliable.
  if (pairs.some(({ key }) => /\s/.test(key.block.text[lineStart(key.block.text, key.from)] ?? '')))
    return undefined;
  const index = pairs.findIndex(({ key }) => key.text.endsWith('_servers'));
  const [previous, firstServerList] = [pairs[index - 1], pairs[index]];
  if (firstServerList === undefined) return undefined;
  if (previous === undefined) {
    const { block, from } = firstServerList.key;
    // A comment above the first section may belong to the file or to the section, so insert only if there is none.
    return block.start + from === 0 ? { at: { block, from, to: from }, usesBlankLines: false } : undefined;
  }
  return gapBetween(previous, firstServerList);
}

/** Returns the gap between two sections, above the comment lines that precede `next`. */
function gapBetween(previous: Pair, next: Pair): Gap | undefined {
  const { block } = previous;
  if (previous.value?.kind === 'sequence') return undefined;
  const end = Math.min(block.text.length, localOffset(block, next.key, next.key.from));
  const textBeforeNext = block.text.slice(0, end);
  const comments = /(?:(?<=^|\n)#[^\n]*\n)*$/.exec(textBeforeNext)?.[0] ?? '';
  const from = end - comments.length;
  if (from < previous.to || textBeforeNext[from - 1] !== '\n') return undefined;
  return { at: { block, from, to: from }, usesBlankLines: /\n\r?\n$/.test(textBeforeNext.slice(0, from)) };
}
