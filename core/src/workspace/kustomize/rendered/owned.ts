/** Decides which texts belong to a layer alone. Only those may be edited for it. */

import type { Place } from '../../../base/text/tree/node';
import { asScalar, itemsAt } from '../../../base/text/tree/walk';
import { folderOf, resolvePath } from '../../paths';
import { kustomizationIn } from '../build/kustomization';
import type { AppliedPatch, BuiltObject, Layer } from '../build/types';
import type { EditDraft } from './draft';
import { contains } from './key-paths';

/** Returns the patches of an object that the layer owns, the latest first. `objects` are all that the layer renders. */
export function ownedPatches(
  draft: EditDraft,
  object: BuiltObject,
  objects: readonly BuiltObject[],
): AppliedPatch[] {
  const isListedElsewhere = ({ root }: AppliedPatch) =>
    objects.some(({ patches }) =>
      patches.some((one) => !isLayer(one.layer, draft) && isSamePlace(one.root, root)),
    );
  return object.patches
    .filter(
      (patch) =>
        isLayer(patch.layer, draft) && ownsFile(draft, patch.root.block.path) && !isListedElsewhere(patch),
    )
    .reverse();
}

/** Returns whether a patch matches no other object. */
export function appliesAlone({ root }: AppliedPatch, objects: readonly BuiltObject[]): boolean {
  return objects.filter(({ patches }) => patches.some((one) => isSamePlace(one.root, root))).length === 1;
}

/** Returns whether a kustomization lists an object's file directly, and owns it. */
export function ownsResource(draft: EditDraft, { source }: BuiltObject): boolean {
  const { layer } = draft;
  const { path } = source.block;
  const isListed = ['resources', 'bases']
    .flatMap((key) => itemsAt(layer.root, key))
    .some((item) => resolvePath(layer.path, asScalar(item)?.text ?? '') === path);
  return layer.delivery === undefined && isListed && ownsFile(draft, path);
}

/** A file below the layer's folder is not its own if a nearer folder has a kustomization. */
function ownsFile({ layer, tree }: EditDraft, path: string): boolean {
  if (path === layer.path) return true;
  if (layer.delivery !== undefined) return false;
  for (let folder = folderOf(path); folder !== layer.folder; folder = folderOf(folder))
    if (folder === '' || /(?:^|\/)\.\.$/.test(folder) || kustomizationIn(folder, tree) !== undefined)
      return false;
  return true;
}

const isLayer = ({ path, root }: Layer, { layer }: EditDraft) =>
  path === layer.path && root !== undefined && layer.root !== undefined && contains(layer.root, root);

const isSamePlace = (a: Place, b: Place) => a.block.path === b.block.path && contains(a, b) && contains(b, a);
