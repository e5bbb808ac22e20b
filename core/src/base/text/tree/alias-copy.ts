/**
 * Gives each YAML alias (`*name`) its own copy of the node that it refers to. The copy has the same positions as the
 * original, but its block records the alias in `via`. An edit of a copied node can therefore be traced to the alias
 * through which the node was reached.
 */

import type { AliasNode, Block, Pair, YamlNode } from './node';

/** The text of another block, reached through an alias. */
class AliasedBlock implements Block {
  readonly path: string;
  readonly text: string;

  constructor(readonly via: AliasNode) {
    this.path = via.block.path;
    this.text = via.block.text;
  }

  /** Reads the start from the original block each time, because an edit earlier in the file moves that block. */
  get start(): number {
    return this.via.block.start;
  }
}

/** Returns the alias with a copy of `anchoredNode` as its target. Both must be in the same block. */
export function aliasTo(alias: Omit<AliasNode, 'target'>, anchoredNode: YamlNode | undefined): AliasNode {
  const node: Omit<AliasNode, 'target'> & { target: YamlNode | undefined } = { ...alias, target: undefined };
  node.target = anchoredNode && copyInto(new AliasedBlock(node), anchoredNode);
  return node;
}

function copyInto(block: Block, node: YamlNode): YamlNode {
  switch (node.kind) {
    case 'scalar':
      return { ...node, block };
    case 'sequence':
      return { ...node, block, items: node.items.map((item) => copyInto(block, item)) };
    case 'map':
      return { ...node, block, pairs: node.pairs.map((pair) => copyPair(block, pair)) };
    case 'alias':
      return aliasTo({ ...node, block }, node.target);
  }
}

function copyPair(block: Block, pair: Pair): Pair {
  return { ...pair, block, key: { ...pair.key, block }, value: pair.value && copyInto(block, pair.value) };
}

/** Returns the aliases through which a block was reached, the outermost first. */
export function aliasesOf({ via }: Block): AliasNode[] {
  return via === undefined ? [] : [...aliasesOf(via.block), via];
}
