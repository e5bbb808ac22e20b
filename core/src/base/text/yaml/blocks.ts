import { concat } from '../../collections/concat';
import { limits } from '../tree/limits';
import type { Block, MapNode, Pair, ScalarNode, YamlNode } from '../tree/node';
import type { BlockContent } from './convert';
import { type Cut, cutDocument } from './cut';
import { readLean } from './lean';
import { readBlock } from './read-block';

/** A block of a file with its parsed content. An edit elsewhere in the file only changes the block's start. */
export interface ReadBlock {
  readonly kind: Cut['kind'] | 'document';
  readonly block: Block;
  readonly content: BlockContent;
}

/** The blocks of the previous parse. Each can be reused once. */
export class BlockCache {
  private next = 0;

  constructor(
    private readonly blocks: readonly ReadBlock[],
    /** True if the parser repairs syntax errors. False for very long files. */
    readonly mend: boolean,
  ) {}

  /** Returns the cached block with the text of the range `[from, to)`, if any, and moves its start to `from`. */
  take(kind: ReadBlock['kind'], text: string, from: number, to: number): ReadBlock | undefined {
    // Edits are local, so the block is the next in order, or follows a few deleted blocks.
    const end = Math.min(this.blocks.length, this.next + lookAhead);
    for (let index = this.next; index < end; index++) {
      const found = this.blocks[index];
      if (found?.kind !== kind || found.block.text.length !== to - from) continue;
      // This is twenty times as fast as `startsWith`, which compares one character at a time.
      if (text.slice(from, to) !== found.block.text) continue;
      this.next = index + 1;
      found.block.start = from;
      return found;
    }
    return undefined;
  }

  /** Returns a copy of a range. A mere slice would keep the whole old version of the file in memory. */
  detach(text: string, from: number, to: number): string {
    const slice = text.slice(from, to);
    return this.blocks.length === 0 ? slice : ` ${slice}`.slice(1);
  }
}

/** How many cached blocks are searched for the next unchanged block. */
const lookAhead = 100;

/**
 * Parses the document in the range `[from, to)` as blocks. Each block comes from the cache, or else from the lean
 * reader (a fast parser for ordinary YAML), or else from the full parser. The document is one block if it has
 * anchors, or if its parts cannot be parsed separately.
 */
export function readDocument(
  path: string,
  text: string,
  from: number,
  to: number,
  cache: BlockCache,
): readonly ReadBlock[] {
  const read = (kind: ReadBlock['kind'], start: number, end: number): ReadBlock => {
    const kept = cache.take(kind, text, start, end);
    return kept ?? readPart(kind, { path, text: cache.detach(text, start, end), start }, cache.mend);
  };
  const cuts = cutDocument(text, from, to);
  if (cuts === undefined || cuts.length > limits.blocks) return [read('document', from, to)];
  const sections: (readonly ReadBlock[])[] = [];
  for (let index = 0; index < cuts.length; ) {
    const next = sectionEnd(cuts, index);
    const parts = cuts.slice(index, next).map((cut) => read(cut.kind, cut.from, cut.to));
    const start = cuts[index]?.from ?? from;
    const end = cuts[next - 1]?.to ?? to;
    sections.push(parts.every(hasExpectedShape) ? parts : [read('section', start, end)]);
    index = next;
  }
  const blocks = concat(sections);
  const apart = blocks.every((part) => hasExpectedShape(part) && !part.content.linked);
  return apart ? blocks : [read('document', from, to)];
}

function readPart(kind: ReadBlock['kind'], block: Block, mend: boolean): ReadBlock {
  const lean = readLean(block);
  if (lean !== undefined) return { kind, block, content: { root: lean, problems: [], linked: false } };
  const content = readBlock(block, mend);
  const unread = kind === 'section' && content.root === undefined;
  return { kind, block, content: unread ? { ...content, root: headAlone(block) } : content };
}

/** Returns only the key of a section that cannot be parsed, so that the section does not appear to be missing. */
function headAlone(block: Block): MapNode | undefined {
  const text = /^[A-Za-z_][\w./-]*(?=:)/.exec(block.text)?.[0];
  if (text === undefined) return undefined;
  const to = text.length;
  const key: ScalarNode = { kind: 'scalar', block, from: 0, to, style: 'plain', text };
  const pair: Pair = { block, from: 0, to: to + 1, key, value: undefined };
  return { kind: 'map', block, from: 0, to: to + 1, flow: false, pairs: [pair] };
}

/** Returns the index after the last cut of the section that starts at `index`. */
function sectionEnd(cuts: readonly Cut[], index: number): number {
  let end = index + 1;
  while (cuts[end]?.kind === 'item') end++;
  return end;
}

/** Returns whether a block has the shape of its kind or reports a problem, so that the blocks can be joined. */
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
