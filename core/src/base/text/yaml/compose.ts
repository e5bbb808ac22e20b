import { concat } from '../../collections/concat';
import type { Block, MapNode, Pair, Place, SequenceNode, SyntaxProblem, YamlNode } from '../tree/node';
import { absolute } from '../tree/place';
import { mergesOf } from '../tree/walk';
import type { ReadBlock } from './blocks';
import { duplicateKeys } from './convert';

export interface ComposedDocument {
  readonly root: YamlNode | undefined;
  /** The problems that span blocks. Each block has its own problems besides. */
  readonly problems: readonly SyntaxProblem[];
}

/**
 * Joins the blocks of a document into one tree. Nodes that span blocks (the root, and a list that was cut into items)
 * are created here, with places in `whole`, the block of the whole file. All other nodes keep their own block.
 */
export function composeDocument(whole: Block, blocks: readonly ReadBlock[]): ComposedDocument {
  const [only] = blocks;
  if (only?.kind === 'document') return { root: only.content.root, problems: [] };
  const sections: (readonly Pair[])[] = [];
  for (let index = 0; index < blocks.length; ) {
    const head = blocks[index];
    let next = index + 1;
    while (blocks[next]?.kind === 'item') next++;
    if (head !== undefined) sections.push(sectionPairs(whole, head, blocks.slice(index + 1, next)));
    index = next;
  }
  const pairs = sections.flat();
  const [first] = pairs;
  const last = pairs.at(-1);
  if (first === undefined || last === undefined) return { root: undefined, problems: [] };
  const root: MapNode = {
    ...stretch(whole, first, last),
    kind: 'map',
    flow: false,
    pairs,
    ...mergesOf(pairs),
  };
  // Duplicates within one block have already been reported.
  return { root, problems: duplicateKeys(pairs).filter(({ at, related }) => at.block !== related?.block) };
}

/** Returns the pairs of a section. A head and its item blocks become one pair. */
function sectionPairs(whole: Block, head: ReadBlock, parts: readonly ReadBlock[]): readonly Pair[] {
  const { root } = head.content;
  if (root?.kind !== 'map') return [];
  const [pair] = root.pairs;
  const lists = parts.map(({ content }) => content.root).filter((list) => list?.kind === 'sequence');
  const [first] = lists;
  const last = lists.at(-1);
  if (pair === undefined || first === undefined || last === undefined) return root.pairs;
  const items = concat(lists.map((list) => list.items));
  const value: SequenceNode = { ...stretch(whole, first, last), kind: 'sequence', flow: false, items };
  return [{ ...stretch(whole, pair, last), key: pair.key, value }];
}

/** Returns a place in the whole file, from the start of `first` to the end of `last`. */
function stretch(whole: Block, first: Place, last: Place): Place {
  return { block: whole, from: absolute(first).from, to: absolute(last).to };
}
