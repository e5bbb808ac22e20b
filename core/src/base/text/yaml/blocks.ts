/**
 * Parses a YAML document as separate blocks, and reuses the blocks that an edit has not changed.
 * - A *section* is a top-level key with its value, and is normally one block.
 * - A section that holds a list is split further: into a *head*, which is its key, and one block for each *item*.
 * - A *cut* is the range and the kind of a block.
 */

import { concat } from '../../collections/concat';
import { limits } from '../tree/limits';
import type { Block, MapNode, Pair, ScalarNode, YamlNode } from '../tree/node';
import type { BlockContent } from './convert';
import { cutDocument, type YamlSlice } from './cut';
import { detached } from './lexical';
import { readInPieces } from './pieces';
import { indentationProblem } from './read-block';

/** A block of a file with its parsed content. An edit elsewhere in the file only changes the block's start. */
export interface ReadBlock {
  readonly kind: YamlSlice['kind'] | 'document';
  readonly block: Block;
  readonly content: BlockContent;
}

/** The blocks of the previous parse. Each can be reused once. */
export class BlockCache {
  /** The index after the last block that was reused. */
  private nextIndex = 0;

  constructor(
    private readonly blocks: readonly ReadBlock[],
    /** True if the parser repairs syntax errors. False for very long files. */
    readonly repairsErrors: boolean,
  ) {}

  /** Returns the cached block with the text of the range `[from, to)`, if any, and moves its start to `from`. */
  take(kind: ReadBlock['kind'], text: string, from: number, to: number): ReadBlock | undefined {
    // Edits are local, so the wanted block is the next one in order, or follows a few deleted blocks.
    const end = Math.min(this.blocks.length, this.nextIndex + maxLookAhead);
    for (let index = this.nextIndex; index < end; index++) {
      const candidate = this.blocks[index];
      if (candidate?.kind !== kind || candidate.block.text.length !== to - from) continue;
      // Comparing a slice is twenty times as fast as `startsWith`, which compares one character at a time.
      if (text.slice(from, to) !== candidate.block.text) continue;
      this.nextIndex = index + 1;
      candidate.block.start = from;
      return candidate;
    }
    return undefined;
  }
}

/** How many cached blocks are searched for the next unchanged block. */
const maxLookAhead = 100;

/**
 * Parses the document in the range `[from, to)` as blocks. The whole document is one block if it has anchors or
 * aliases, or if its parts cannot be parsed separately.
 */
export function readDocument(
  path: string,
  text: string,
  from: number,
  to: number,
  cache: BlockCache,
): readonly ReadBlock[] {
  const read = (kind: ReadBlock['kind'], start: number, end: number): ReadBlock => {
    const cachedBlock = cache.take(kind, text, start, end);
    return (
      cachedBlock ??
      withStraySpace(
        readPart(kind, { path, text: detached(text.slice(start, end)), start }, cache.repairsErrors),
      )
    );
  };
  const cuts = cutDocument(text, from, to);
  if (cuts === undefined || cuts.length > limits.blocks) return [read('document', from, to)];
  const sections: (readonly ReadBlock[])[] = [];
  for (let index = 0; index < cuts.length; ) {
    const next = sectionEnd(cuts, index);
    const parts = cuts.slice(index, next).map((cut) => read(cut.kind, cut.from, cut.to));
    const start = cuts[index]?.from ?? from;
    const end = cuts[next - 1]?.to ?? to;
    // If a part does not parse as its kind requires, parse the whole section as one block instead.
    sections.push(parts.every(hasExpectedShape) ? parts : [read('section', start, end)]);
    index = next;
  }
  const blocks = concat(sections);
  // An alias may refer to an anchor in another block, so blocks with either cannot be parsed separately.
  const areIndependent = blocks.every((part) => hasExpectedShape(part) && !part.content.hasAnchorsOrAliases);
  return areIndependent ? blocks : [read('document', from, to)];
}

function readPart(kind: ReadBlock['kind'], block: Block, repairsErrors: boolean): ReadBlock {
  const content = readInPieces(block, repairsErrors);
  const isUnparsedSection = kind === 'section' && content.root === undefined;
  return { kind, block, content: isUnparsedSection ? { ...content, root: keyOnlyMap(block) } : content };
}

/** Adds the problem of a section that begins with a stray space. By itself, such a block may be valid YAML. */
function withStraySpace(part: ReadBlock): ReadBlock {
  const { kind, block, content } = part;
  if (kind !== 'section' || !block.text.startsWith(' ') || content.problems.some(({ at }) => at.from === 1))
    return part;
  const problem = indentationProblem(block, { from: 0, to: 1, text: '' });
  return { ...part, content: { ...content, problems: [problem, ...content.problems] } };
}

/** Returns only the key of a section that cannot be parsed, so that the section does not appear to be missing. */
function keyOnlyMap(block: Block): MapNode | undefined {
  const text = /^[A-Za-z_][\w./-]*(?=:)/.exec(block.text)?.[0];
  if (text === undefined) return undefined;
  const to = text.length;
  const key: ScalarNode = { kind: 'scalar', block, from: 0, to, style: 'plain', text };
  const pair: Pair = { block, from: 0, to: to + 1, key, value: undefined };
  return { kind: 'map', block, from: 0, to: to + 1, flow: false, pairs: [pair] };
}

/** Returns the index after the last cut of the section that starts at `index`. */
function sectionEnd(cuts: readonly YamlSlice[], index: number): number {
  let end = index + 1;
  while (cuts[end]?.kind === 'item') end++;
  return end;
}

/**
 * Returns whether a block parsed as its kind requires, so that it can be joined with the others. A section or an item
 * with a syntax error is accepted too, so that the error stays within that block.
 */
function hasExpectedShape({ kind, content }: ReadBlock): boolean {
  const { root, problems } = content;
  switch (kind) {
    case 'document':
      return true;
    case 'section':
      return isBlockMap(root) || problems.length > 0;
    case 'head':
      return isBlockMap(root) && root.pairs.length === 1 && root.pairs[0]?.value === undefined;
    case 'item':
      if (root === undefined) return problems.length > 0;
      return root.kind === 'sequence' && !root.flow && root.items.length === 1;
  }
}

function isBlockMap(root: YamlNode | undefined): root is MapNode {
  return root?.kind === 'map' && !root.flow && root.tag === undefined && root.anchor === undefined;
}
