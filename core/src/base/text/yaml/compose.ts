/**
 * Joins the separately parsed blocks of a YAML document into one tree. A section is a top-level key with its value. A
 * section that holds a list was parsed as a head block (its key) and one block for each item.
 */

import { concat } from '../../collections/concat';
import type { Block, MapNode, Pair, Place, SequenceNode, SyntaxProblem, YamlNode } from '../tree/node';
import { absolute } from '../tree/place';
import { mergesOf } from '../tree/walk';
import type { ReadBlock } from './blocks';
import { duplicateKeys } from './convert';

export interface ComposedDocument {
  readonly root: YamlNode | undefined;
  /** The problems that involve two blocks, which are duplicate keys. The problems within a block are not included. */
  readonly problems: readonly SyntaxProblem[];
}

/**
 * Returns the tree of a document. The root and the lists that were cut into items span several blocks, so they are
 * created here, with places in `fileBlock`, which covers the whole file. All other nodes keep their own block.
 */
export function composeDocument(fileBlock: Block, blocks: readonly ReadBlock[]): ComposedDocument {
  const [firstBlock] = blocks;
  if (firstBlock?.kind === 'document') return { root: firstBlock.content.root, problems: [] };
  const sections: (readonly Pair[])[] = [];
  for (let index = 0; index < blocks.length; ) {
    const head = blocks[index];
    let next = index + 1;
    while (blocks[next]?.kind === 'item') next++;
    if (head !== undefined) sections.push(sectionPairs(fileBlock, head, blocks.slice(index + 1, next)));
    index = next;
  }
  const pairs = sections.flat();
  const [first] = pairs;
  const last = pairs.at(-1);
  if (first === undefined || last === undefined) return { root: undefined, problems: [] };
  const root: MapNode = {
    ...placeSpanning(fileBlock, first, last),
    kind: 'map',
    flow: false,
    pairs,
    ...mergesOf(pairs),
  };
  // Duplicates within one block have already been reported.
  return { root, problems: duplicateKeys(pairs).filter(({ at, related }) => at.block !== related?.block) };
}

/** Returns the pairs of a section's first block. If item blocks follow it, they become the value of its one pair. */
function sectionPairs(fileBlock: Block, head: ReadBlock, itemBlocks: readonly ReadBlock[]): readonly Pair[] {
  const { root } = head.content;
  if (root?.kind !== 'map') return [];
  const [pair] = root.pairs;
  const lists = itemBlocks.map(({ content }) => content.root).filter((list) => list?.kind === 'sequence');
  const [first] = lists;
  const last = lists.at(-1);
  if (pair === undefined || first === undefined || last === undefined) return root.pairs;
  const items = concat(lists.map((list) => list.items));
  const value: SequenceNode = {
    ...placeSpanning(fileBlock, first, last),
    kind: 'sequence',
    flow: false,
    items,
  };
  return [{ ...placeSpanning(fileBlock, pair, last), key: pair.key, value }];
}

/** Returns a place in the whole file, from the start of `first` to the end of `last`. */
function placeSpanning(fileBlock: Block, first: Place, last: Place): Place {
  return { block: fileBlock, from: absolute(first).from, to: absolute(last).to };
}
