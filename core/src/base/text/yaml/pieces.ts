/**
 * Spares the `yaml` package the text that it has parsed before. A keystroke changes one line of a block, many answers
 * parse edited copies of a file, and the instances of a topology repeat most of their lines. So a block is cut into
 * *pieces* at its keys and dashes, and the tree of each piece is remembered by its text.
 */

import { concat } from '../../collections/concat';
import { copyInto } from '../tree/alias-copy';
import { limits } from '../tree/limits';
import type { Block, MapNode, SequenceNode, YamlNode } from '../tree/node';
import { mergesOf } from '../tree/walk';
import { type BlockContent, duplicateKeys } from './convert';
import { cutEntries } from './cut';
import { tooDeepAt } from './depth';
import { detached } from './lexical';
import { findLookalikes } from './lookalikes';
import { readBlock } from './read-block';
import { findTemplates } from './templates';

type Collection = MapNode | SequenceNode;

/** The most characters whose trees are remembered. That is enough for the plan of 10,000 machines. */
const maxRememberedLength = 2 * 1024 * 1024;

/** The length above which a block that cannot be cut is not tried as a piece. With an error, it would be parsed twice. */
const maxUncutLength = 1000;

const treesByText = new Map<string, Collection>();
let rememberedLength = 0;

/**
 * Returns what `readBlock` returns, but parses only the pieces that are new. If a piece has a problem, an anchor or an
 * alias, the block is parsed as a whole.
 */
export function readInPieces(block: Block, repairsErrors: boolean): BlockContent {
  const { text } = block;
  // A piece by itself does not show the depth or a template that spans lines, and its look-alikes are not repaired.
  const needsWhole =
    tooDeepAt(text, limits.depth) !== undefined ||
    findTemplates(text).length > 0 ||
    findLookalikes(text).length > 0 ||
    (text.length > maxUncutLength && cutEntries(text, 0, text.length) === undefined);
  const root = needsWhole ? undefined : readRange(block, 0, text.length);
  return root ? { root, problems: [], hasAnchorsOrAliases: false } : readBlock(block, repairsErrors);
}

/** Returns the indented map or list in a range of a block, or undefined if its pieces do not make one. */
function readRange(block: Block, from: number, to: number): YamlNode | undefined {
  const cuts = cutEntries(block.text, from, to);
  if (cuts === undefined) {
    const tree = treeOf(block.text.slice(from, to));
    return tree && copyInto(block, tree, from);
  }
  const parts: YamlNode[] = [];
  for (const [index, start] of cuts.starts.entries()) {
    const part = readRange(block, start, cuts.starts[index + 1] ?? to);
    if (part === undefined) return undefined;
    parts.push(part);
  }
  return joiners[cuts.kind](parts);
}

/** Returns the tree of a piece if it is a plain map or list. When the memory is full, it starts afresh. */
function treeOf(piece: string): Collection | undefined {
  const known = treesByText.get(piece);
  if (known !== undefined) return known;
  const text = detached(piece);
  const { root, problems, hasAnchorsOrAliases } = readBlock({ path: '', text, start: 0 }, false);
  if (!isIndented(root) || problems.length > 0 || hasAnchorsOrAliases) return undefined;
  if (rememberedLength + text.length > maxRememberedLength) {
    treesByText.clear();
    rememberedLength = 0;
  }
  rememberedLength += text.length;
  treesByText.set(text, root);
  return root;
}

function isIndented(node: YamlNode | undefined): node is Collection {
  return (node?.kind === 'map' || node?.kind === 'sequence') && !node.flow && node.tag === undefined;
}

/** For each kind of cut, this has the function that joins the parts. It returns undefined if they do not fit. */
const joiners = { entries: joinEntries, value: joinKeyAndValue, item: joinItem };

function joinEntries(parts: readonly YamlNode[]): Collection | undefined {
  const [first] = parts;
  const to = parts.at(-1)?.to;
  if (!isIndented(first) || to === undefined) return undefined;
  if (parts.some(({ kind }) => kind !== first.kind)) return undefined;
  if (first.kind === 'sequence')
    return { ...first, to, items: concat(parts.map((part) => (part.kind === 'sequence' ? part.items : []))) };
  const pairs = concat(parts.map((part) => (part.kind === 'map' ? part.pairs : [])));
  return duplicateKeys(pairs).length > 0 ? undefined : { ...first, to, pairs, ...mergesOf(pairs) };
}

function joinKeyAndValue([map, value]: readonly YamlNode[]): MapNode | undefined {
  if (map?.kind !== 'map' || value === undefined) return undefined;
  return { ...map, to: value.to, pairs: map.pairs.map((pair) => ({ ...pair, to: value.to, value })) };
}

function joinItem([list, ...otherKeys]: readonly YamlNode[]): SequenceNode | undefined {
  if (list?.kind !== 'sequence' || list.items.length !== 1) return undefined;
  const item = joinEntries([...list.items, ...otherKeys]);
  return item && { ...list, to: item.to, items: [item] };
}
