/** Replaces a value that an instance takes from a YAML anchor. The anchor and its other users are unchanged. */

import { aliasesOf } from '../tree/alias-copy';
import type { AliasNode, Edit, MapNode, ParsedFile, YamlNode } from '../tree/node';
import { asScalar, entries, isMerge } from '../tree/walk';
import { appendYaml } from './edit';
import { stringText } from './render';

/**
 * Rewrites the edits of scalars that were reached through an alias. The new value replaces the alias, or overrides the key
 * that a merge key supplies. Returns undefined if there is no such edit.
 */
export function ownValueEdits({ documents }: ParsedFile, edits: readonly Edit[]): Edit[] | undefined {
  const merging = documents.flatMap(({ root }) => mergingMaps(root));
  const rewritten = edits.flatMap((edit) => {
    const [alias] = aliasesOf(edit.at.block);
    const own = alias === undefined ? [] : withOwnValue(edit, alias, merging);
    return own.length === 0 ? [edit] : own;
  });
  return rewritten.some((edit) => !edits.includes(edit)) ? rewritten : undefined;
}

function withOwnValue(edit: Edit, alias: AliasNode, merging: readonly MapNode[]): readonly Edit[] {
  const whole = editedScalar(alias, edit);
  if (whole !== undefined) return [{ at: alias, newText: whole }];
  const map = merging.find(({ pairs }) => pairs.some((pair) => isMerge(pair) && pair.value === alias));
  if (map === undefined) return [];
  return entries(map).flatMap(({ key, value }) => {
    const text = editedScalar(value, edit);
    return text === undefined ? [] : appendYaml(map, [[`${stringText(key.text)}: ${text}`]]);
  });
}

/** Returns the text of a scalar after an edit, or undefined if the edit is not inside of it. */
function editedScalar(node: YamlNode | undefined, { at, newText }: Edit): string | undefined {
  const scalar = asScalar(node);
  if (scalar?.block !== at.block || at.from < scalar.from || at.to > scalar.to) return undefined;
  return at.block.text.slice(scalar.from, at.from) + newText + at.block.text.slice(at.to, scalar.to);
}

function mergingMaps(node: YamlNode | undefined): MapNode[] {
  if (node?.kind === 'sequence') return node.items.flatMap(mergingMaps);
  if (node?.kind !== 'map') return [];
  return [...(node.merges ? [node] : []), ...node.pairs.flatMap(({ value }) => mergingMaps(value))];
}
