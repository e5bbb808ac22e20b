/** Holds the files of a layer while they are changed in memory, so that each change can be tried with a build. */

import { checkEdits, type FileChange } from '../../../base/text/edit/checked-edits';
import { lineBreakOf } from '../../../base/text/edit/edit';
import { parseFile } from '../../../base/text/parse';
import type { ParsedFile, YamlNode } from '../../../base/text/tree/node';

import { asMap } from '../../../base/text/tree/walk';
import { deliveriesIn } from '../../../input/formats/gitops';
import type { FileTree, Layer } from '../build/types';
import { isSame } from './differences';
import { contains, itemStep, type Step } from './key-paths';
import { stringNode, withValue } from './new-nodes';
import { type Rewritten, rewrite } from './rewrite';

export interface EditDraft {
  readonly layer: Layer;
  readonly tree: FileTree;
  /** The changes that lead from the user's files to `tree`, one after the other. */
  readonly changes: readonly FileChange[];
}

/** Returns a draft in which `change` has replaced a map or a list. That may stand in a file, or in an inline patch. */
export function withChangedNode(
  draft: EditDraft,
  node: YamlNode,
  change: (node: YamlNode) => YamlNode,
): EditDraft | undefined {
  const file = parsedAt(draft.tree, node.block.path);
  const index = file?.documents.findIndex(({ root }) => root !== undefined && contains(root, node)) ?? -1;
  const root = file?.documents[index]?.root;
  if (file === undefined || root === undefined) return undefined;
  const { path, holder } = holderOf(node, root, []);
  const value = holder.kind === 'scalar' ? changedInline(holder.text, node, change) : change(holder);
  const rewritten = value && rewrite(file, index, withValue(root, path, value));
  return rewritten && withFile(draft, rewritten);
}

/** Returns a draft with a new file, which has the line ends of the layer's file. */
export function withNewFile(draft: EditDraft, path: string, text: string): EditDraft | undefined {
  const newText = text.replace(/\r?\n/g, lineBreakOf(draft.layer.root?.block.text ?? ''));
  const checked = checkEdits([{ at: { block: { path, text: '', start: 0 }, from: 0, to: 0 }, newText }], []);
  return checked.ok
    ? withFile(draft, { file: parseFile(path, newText), changes: checked.result })
    : undefined;
}

function parsedAt(tree: FileTree, path: string): ParsedFile | undefined {
  const file = tree.fileAt(path);
  return file !== undefined && 'documents' in file ? file : undefined;
}

/** Returns the node of a document that is `node`, or else the string that has it, with the path to that. */
function holderOf(
  node: YamlNode,
  holder: YamlNode,
  path: readonly Step[],
): { path: readonly Step[]; holder: YamlNode } {
  if (holder.kind === node.kind && contains(node, holder)) return { path, holder };
  if (holder.kind === 'map')
    for (const { key, value } of holder.pairs)
      if (value !== undefined && contains(value, node)) return holderOf(node, value, [...path, key.text]);
  if (holder.kind === 'sequence')
    for (const [index, item] of holder.items.entries())
      if (contains(item, node)) return holderOf(node, item, [...path, itemStep(holder, index)]);
  return { path, holder };
}

/** Returns the text of an inline patch after a change of its document that equals `node`. */
function changedInline(
  text: string,
  node: YamlNode,
  change: (node: YamlNode) => YamlNode,
): YamlNode | undefined {
  const file = parseFile('patch.yaml', text);
  const index = file.documents.findLastIndex(({ root }) => isSame(root, node));
  const root = file.documents[index]?.root;
  const rewritten = root && rewrite(file, index, change(root));
  return rewritten && stringNode(rewritten.file.text);
}

function withFile(
  { layer, tree, changes }: EditDraft,
  { file, changes: added }: Rewritten,
): EditDraft | undefined {
  const newLayer = file.path === layer.path ? layerIn(file, layer, tree) : layer;
  const paths = tree.paths.includes(file.path) ? tree.paths : [...tree.paths, file.path];
  const fileAt = (path: string) => (path === file.path ? file : tree.fileAt(path));
  return newLayer && { layer: newLayer, tree: { paths, fileAt }, changes: [...changes, ...added] };
}

/** Returns a layer of `tree` as it stands in a new version of its file. */
function layerIn(file: ParsedFile, layer: Layer, tree: FileTree): Layer | undefined {
  if (layer.delivery === undefined) return { ...layer, root: asMap(file.documents[0]?.root) };
  const old = parsedAt(tree, layer.path);
  const delivery = old && deliveriesIn(file)[deliveriesIn(old).indexOf(layer.delivery)];
  return delivery && { ...layer, root: delivery.root, delivery };
}
