/** Edits one use of a YAML anchor's value, without changing the anchor or its other uses. */

import { aliasesOf } from '../tree/alias-copy';
import type { AliasNode, Edit, MapNode, ParsedFile, YamlNode } from '../tree/node';
import { asScalar, entries, isMerge } from '../tree/walk';
import { appendYaml } from './edit';
import { stringText } from './render';

/**
 * Rewrites the edits of scalars that were reached through an alias, so that they leave the anchor alone. If the alias
 * stands for the scalar, the new value replaces the alias. If a merge key (`<<: *alias`) supplies the scalar, the map
 * gets a key that overrides it. Returns undefined if no edit was rewritten.
 */
export function ownValueEdits({ documents }: ParsedFile, edits: readonly Edit[]): Edit[] | undefined {
  const mapsWithMergeKey = documents.flatMap(({ root }) => findMapsWithMergeKey(root));
  const rewritten = edits.flatMap((edit) => {
    const [alias] = aliasesOf(edit.at.block);
    const overrides = alias === undefined ? [] : overrideEdits(edit, alias, mapsWithMergeKey);
    return overrides.length === 0 ? [edit] : overrides;
  });
  return rewritten.some((edit) => !edits.includes(edit)) ? rewritten : undefined;
}

/** Returns the edits that give one use of an anchor the edited value, or an empty list if that is not possible. */
function overrideEdits(edit: Edit, alias: AliasNode, mapsWithMergeKey: readonly MapNode[]): readonly Edit[] {
  const aliasReplacement = editedScalar(alias, edit);
  if (aliasReplacement !== undefined) return [{ at: alias, newText: aliasReplacement }];
  const map = mapsWithMergeKey.find(({ pairs }) =>
    pairs.some((pair) => isMerge(pair) && pair.value === alias),
  );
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

/** Returns all maps in a node that have a merge key. */
function findMapsWithMergeKey(node: YamlNode | undefined): MapNode[] {
  if (node?.kind === 'sequence') return node.items.flatMap(findMapsWithMergeKey);
  if (node?.kind !== 'map') return [];
  return [...(node.merges ? [node] : []), ...node.pairs.flatMap(({ value }) => findMapsWithMergeKey(value))];
}
