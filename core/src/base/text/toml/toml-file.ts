/** Parses a TOML file, such as `tikv.toml`, into the same tree as a YAML file. */

import type { Block, ParsedFile, ScalarNode } from '../tree/node';
import { findDirectives } from '../yaml/directives';
import { parseToml } from './toml';

/** Returns whether a path names a TOML file. */
export function isToml(path: string): boolean {
  return /\.toml$/i.test(path);
}

/** Returns a whole file as one scalar, which is the form in which a manifest holds its TOML. */
export function scalarOfFile({ path, text }: Pick<Block, 'path' | 'text'>): ScalarNode {
  // A space stands for a byte order mark, so that no position shifts.
  const block = { path, text: text.replace(/^\ufeff/, ' '), start: 0 };
  return { kind: 'scalar', block, from: 0, to: text.length, style: 'literal', text: block.text };
}

/** Returns the tree of a file. Its syntax errors are left to the reader of the settings, as in a manifest. */
export function parseTomlFile(block: Block): ParsedFile {
  const { path, text } = block;
  const documents = [
    { root: parseToml(scalarOfFile(block)).root, place: { block, from: 0, to: text.length } },
  ];
  return { path, text, documents, problems: [], directives: findDirectives(block, documents) };
}
