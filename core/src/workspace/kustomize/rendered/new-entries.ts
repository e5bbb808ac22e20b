/** Gives a layer a new patch or a new resource. */

import { applyEdits, replaceScalar } from '../../../base/text/edit/edit';
import type { MapNode, YamlNode } from '../../../base/text/tree/node';
import { absolute } from '../../../base/text/tree/place';
import { asMap, mapAt, scalarAt, textAt } from '../../../base/text/tree/walk';
import { isSameName } from '../../paths';
import { pathFrom } from '../build/kustomization';
import { type EditDraft, withChangedNode, withNewFile } from './draft';
import { follow } from './key-paths';
import { objectNameOf, type PatchName, withoutAffixes } from './names';
import { mapNode, stringNode, withItem, withValue } from './new-nodes';
import { printNode, printObjects } from './print';

/** Returns a strategic merge patch that names an object, and changes nothing yet. */
export function emptyPatch(object: MapNode, name: PatchName): MapNode {
  const [apiVersion, kind] = [scalarAt(object, 'apiVersion'), scalarAt(object, 'kind')];
  return mapNode({ apiVersion, kind, metadata: mapNode({ ...name }) });
}

/** Lists a merge patch last. A kustomization gets a file whose name ends in `ending`, and Flux or Argo CD an inline patch. */
export function withMergePatch(draft: EditDraft, patch: YamlNode, ending: string): EditDraft | undefined {
  const root = asMap(patch);
  if (root === undefined) return undefined;
  if (draft.layer.delivery !== undefined) return withInlinePatch(draft, 'patches', root, root);
  return withListedFile(draft, freeFileName(draft, root, ending), printObjects([root]), 'patches');
}

/** Lists an inline patch last under a key, with a target that selects the object which `named` names. */
export function withInlinePatch(
  draft: EditDraft,
  key: string,
  named: MapNode,
  patch: YamlNode,
): EditDraft | undefined {
  const [version, group] = (textAt(named, 'apiVersion') ?? '').split('/').reverse();
  const api = key === 'patchesJson6902' ? { group, version } : {};
  const target = mapNode({ ...api, kind: textAt(named, 'kind'), ...objectNameOf(named) });
  return withEntry(draft, key, mapNode({ target, patch: stringNode(`${printNode(patch, '')}\n`) }));
}

/** Gives a kustomization a file with an object of the text `text`. The object keeps its comments. */
export function withResource(draft: EditDraft, text: string, object: MapNode): EditDraft | undefined {
  const name = scalarAt(mapAt(object, 'metadata'), 'name');
  if (draft.layer.delivery !== undefined || name === undefined) return undefined;
  const ownName = withoutAffixes(name.text, draft.layer);
  const renamed = ownName === name.text ? text : applyEdits(text, replaceScalar(name, ownName));
  const { from, to } = absolute(object);
  // The last line may end in a comment.
  const end = `${renamed}\n`.indexOf('\n', to - 1 + renamed.length - text.length);
  const fileName = freeFileName(draft, emptyPatch(object, { name: ownName, namespace: undefined }), '');
  return withListedFile(draft, fileName, `${renamed.slice(from, end)}\n`, 'resources');
}

function withListedFile(
  draft: EditDraft,
  name: string,
  text: string,
  key: 'patches' | 'resources',
): EditDraft | undefined {
  const withFile = withNewFile(draft, pathFrom(draft.layer.folder, name), text);
  return withFile && withEntry(withFile, key, key === 'patches' ? mapNode({ path: name }) : stringNode(name));
}

/** Returns a name such as `tikv-group-patch.yaml`. If that is taken, it gets the object's name, and then a number. */
function freeFileName(draft: EditDraft, object: MapNode, ending: string): string {
  const words = (text = '') => text.toLowerCase().match(/[a-z0-9]+/g) ?? [];
  const kind = words(textAt(object, 'kind')?.replace(/(?<!^Ti)(?=[A-Z][a-z])/g, '-'));
  for (let count = 0; ; count++) {
    const parts = [...kind, ...(count > 0 ? words(objectNameOf(object).name) : []), ...words(ending)];
    const name = `${[...parts, ...(count > 1 ? [count] : [])].join('-')}.yaml`;
    const path = pathFrom(draft.layer.folder, name);
    if (!draft.tree.paths.some((one) => isSameName(one, path))) return name;
  }
}

/** Appends an item to one of the layer's lists, and creates the list if it is missing. */
function withEntry(draft: EditDraft, key: string, item: YamlNode): EditDraft | undefined {
  const { root, delivery } = draft.layer;
  const settings = delivery === undefined ? root : delivery.edits[0];
  // A source of Argo CD has its settings under `kustomize`, which may be missing.
  const holder = settings ?? delivery?.options;
  const path = settings === undefined ? ['kustomize', key] : [key];
  return (
    holder &&
    withChangedNode(draft, holder, (node) => withValue(node, path, withItem(follow(node, path)?.value, item)))
  );
}
