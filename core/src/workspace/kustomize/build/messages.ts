/** Words the reasons why Kustomize would fail. They quote keys, names and paths, but no other value. */

import { type MessageArguments, type Template, tr } from '../../../base/messages/message';
import type { Place } from '../../../base/text/tree/node';

/** A place at which Kustomize would fail, with the reason. */
export interface BuildFault {
  readonly at: Place;
  readonly template: Template;
  readonly args?: MessageArguments;
}

export const messages = {
  missing: tr('{path} is missing, so Kustomize fails. Correct the path, or remove this entry.'),
  noKustomization: tr(
    'The kustomization of the folder {path} is missing, so Kustomize fails. Add one, or name a file.',
  ),
  unreadable: tr('{path} cannot be read, so the overlay cannot be built. {problem}'),
  syntax: tr('Kustomize cannot read a file. {problem}'),
  inlineSyntax: tr('This patch is not valid YAML, so Kustomize fails. Correct its syntax here.'),
  notJson: tr(
    'A patch that starts with `[` must be strict JSON, or Kustomize fails. Quote its keys and strings, or write one `- op:` for each operation.',
  ),
  empty: tr('This kustomization is empty, so Kustomize fails. List its files under `resources`.'),
  twoKustomizations: tr('Kustomize fails on a folder with two kustomizations. Remove {one} or {other}.'),
  unknownKey: tr('Kustomize does not know the key `{key}` here, and fails. Remove it.'),
  misspeltKey: tr('Kustomize does not know the key `{key}` here, and fails. Did you mean `{near}`?'),
  head: tr('Kustomize fails on this `{key}`. Write `{expected}`.'),
  types: {
    text: tr(
      'Kustomize needs a string under `{key}`, and fails. Write one, in quotes if it looks like a number or a boolean.',
    ),
    flag: tr(
      'Kustomize needs `true` or `false` under `{key}`, and fails. Write one of them, without quotes.',
    ),
    list: tr('Kustomize needs a list under `{key}`, and fails. Start each item with `-`.'),
    map: tr('Kustomize needs keys with values under `{key}`, and fails. Write them as `KEY: VALUE`.'),
  },
  cycle: tr('{path} includes itself through this entry, so Kustomize fails. Remove the entry.'),
  parent: tr(
    'Kustomize refuses {path} as a cycle, because its folder contains this one. Move the base into a folder beside the overlay.',
  ),
  isComponent: tr('{path} is a component, so Kustomize fails. List it under `components`.'),
  noComponent: tr(
    '{path} is not a component, so Kustomize fails. List it under `resources`, or name a folder whose kustomization has `kind: Component`.',
  ),
  tooLarge: tr(
    'This overlay is too large to build. The limits are {kustomizations} included kustomizations, {depth} levels of them and {objects} objects. Name a smaller overlay, or give the output of `kustomize build`.',
  ),
  duplicate: tr(
    '{object} is among the resources twice, so Kustomize fails. The first is from {path}. Remove one, or turn it into a patch.',
  ),
  noObject: tr('Kustomize fails on an object without `kind` and `metadata.name`. Give it both.'),
  noPatch: tr(
    'Kustomize fails on this patch. Give it `kind` and `metadata.name`, or write a list of JSON operations.',
  ),
  emptyPatch: tr(
    'Kustomize fails if all patches under `{key}` are empty. Write this patch, or remove the entry.',
  ),
  pathOrPatch: tr('Kustomize fails unless a patch has either `path` or `patch`. Write exactly one of them.'),
  needsTarget: tr(
    'Kustomize fails on a JSON patch without a `target`. Add one, with the object’s `kind` and `name`.',
  ),
  needsOperations: tr(
    'An item of `{key}` needs a list of operations and a `target` with a `name`, or Kustomize fails. Add them, or move it to `patches`.',
  ),
  needsObject: tr(
    'Kustomize fails on a JSON patch under `{key}`. Move it to `patches`, and give it a `target`.',
  ),
  severalDocuments: tr(
    'Kustomize fails on a patch that has a `target` and several documents. Remove the target, or split the patch.',
  ),
  ambiguous: tr(
    'Several objects are or were named {object}, so Kustomize fails. Use the present name, or add a `target`.',
  ),
  directive: tr('Kustomize fails on this `$patch`. Write `delete`, `replace` or `merge`.'),
  shapes: {
    scalar: tr(
      '`{key}` is a single value in {object}, so Kustomize cannot merge this into it. Write a single value, or use a JSON patch.',
    ),
    sequence: tr(
      '`{key}` is a list in {object}, so Kustomize cannot merge this into it. Write a list, or use a JSON patch.',
    ),
    map: tr(
      '`{key}` is a map in {object}, so Kustomize cannot merge this into it. Write a map, or use a JSON patch.',
    ),
  },
  operation: tr(
    'Kustomize fails on this operation. It needs a `path`, and an `op` of `add`, `remove`, `replace` or `test`, or of `move` or `copy` with `from`.',
  ),
  noPath: tr(
    '{object} has no `{path}`, so this operation fails, and Kustomize with it. Correct the path, or add the missing part first.',
  ),
  test: tr(
    '{object} has another value at `{path}`, so this test fails, and Kustomize with it. Correct the value, or remove the test.',
  ),
  copies: tr('This operation makes {object} too large to build. Remove it.'),
};
