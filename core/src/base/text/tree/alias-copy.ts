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

/**
 * Returns a copy of a node for another block, in which its text stands `shift` characters later. The targets of
 * aliases are not shifted.
 */
export function copyInto(block: Block, node: YamlNode, shift = 0): YamlNode {
  const from = node.from + shift;
  const to = node.to + shift;
  switch (node.kind) {
    case 'scalar':
      return { ...node, block, from, to };
    case 'sequence':
      return { ...node, block, from, to, items: node.items.map((item) => copyInto(block, item, shift)) };
    case 'map':
      return { ...node, block, from, to, pairs: node.pairs.map((pair) => copyPair(block, pair, shift)) };
    case 'alias':
      return aliasTo({ ...node, block, from, to }, node.target);
  }
}

function copyPair(block: Block, { from, to, key, value }: Pair, shift: number): Pair {
  return {
    block,
    from: from + shift,
    to: to + shift,
    key: { ...key, block, from: key.from + shift, to: key.to + shift },
    value: value && copyInto(block, value, shift),
  };
}

/** Returns the aliases through which a block was reached, the outermost first. */
export function aliasesOf({ via }: Block): AliasNode[] {
  return via === undefined ? [] : [...aliasesOf(via.block), via];
}
