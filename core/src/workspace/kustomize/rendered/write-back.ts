/**
 * Turns an edit of the printed objects into edits of the layer's own files. It settles one difference after the other, and
 * keeps a way only if a new build shows that it has changed nothing else.
 */

import { tr } from '../../../base/messages/message';
import { type Result, refused } from '../../../base/result';
import { composeChanges, type FileChange } from '../../../base/text/edit/checked-edits';
import { parseFile } from '../../../base/text/parse';
import type { MapNode } from '../../../base/text/tree/node';
import { asMap, find } from '../../../base/text/tree/walk';
import { build } from '../build/build';
import { identityOf, titleOf } from '../build/identity';
import type { Build, BuiltObject, FileTree, Layer } from '../build/types';
import { differencesOf, type ValueChange } from './differences';
import type { EditDraft } from './draft';
import { stepText } from './key-paths';
import { withResource } from './new-entries';
import { withValue } from './new-nodes';
import { type Ways, waysToChange, waysToDelete } from './ways';

const messages = {
  syntax: tr('This edit would add a syntax error to {path}, so it was not made. Edit the file by hand.'),
  cannotChange: tr('No patch of this overlay can change {key} of {object} in that way. Edit {path} by hand.'),
  cannotAdd: tr('{object} could not be added to this overlay. Edit {path} by hand.'),
  cannotDelete: tr('{object} could not be removed from this overlay. Edit {path} by hand.'),
};

interface EditedPrint {
  readonly layer: Layer;
  readonly tree: FileTree;
  /** The objects that were printed. The layer's other objects must stay as they are. */
  readonly objects: readonly BuiltObject[];
  /** Their text after the edit. */
  readonly after: string;
}

/** A draft with its build, and with what is still to do. */
interface State {
  readonly draft: EditDraft;
  readonly built: Build;
  readonly tasks: readonly Task[];
}

/** A task without `object` adds `wanted`, and one without `wanted` deletes `object`. */
type Task =
  | { readonly object: BuiltObject; readonly wanted: MapNode; readonly difference: ValueChange }
  | { readonly object?: undefined; readonly wanted: MapNode; readonly difference?: undefined }
  | { readonly object: BuiltObject; readonly wanted?: undefined; readonly difference?: undefined };

/**
 * Returns the changes after which a layer renders the edited text. They never touch a base or a component. An added
 * object also gets the prefix, suffix, namespace, labels and annotations that the layer gives to all its objects. A string may
 * differ in its last line break.
 */
export function writeBack({ layer, tree, objects, after }: EditedPrint): Result<FileChange[]> {
  const { path } = layer;
  const { documents, problems } = parseFile('rendered.yaml', after);
  if (problems.some(({ code }) => code !== 'yaml/template' && code !== 'yaml/duplicate-key'))
    return refused(messages.syntax, { path });
  const printed = new Set(objects.map(({ root }) => identityKeyOf(root)));
  let wanted = [
    ...build(layer, tree).objects.flatMap(({ root }) => (printed.has(identityKeyOf(root)) ? [] : root)),
    ...documents.flatMap(({ root }) => asMap(root) ?? []),
  ];
  let state = stateOf({ layer, tree, changes: [] }, wanted);
  for (let [task] = state.tasks; task !== undefined; [task] = state.tasks) {
    const { draft, built } = state;
    if (task.object === undefined) {
      const { wanted: root } = task;
      const withObject = withResource(draft, after, root);
      const added = withObject && addedObject(withObject, built);
      if (withObject === undefined || added === undefined || kindIn(added.root) !== kindIn(root))
        return refused(messages.cannotAdd, { object: titleOf(root), path });
      wanted = wanted.map((one) => (one === root ? withMetadataOf(added.root, root) : one));
      state = stateOf(withObject, wanted);
      continue;
    }
    const { object, difference } = task;
    const ways = difference
      ? waysToChange(draft, object, built.objects, difference)
      : waysToDelete(draft, object);
    const next = firstThatWorks(ways, state, wanted);
    const args = { object: titleOf(object.root), path, key: difference?.path.map(stepText).join('.') ?? '' };
    if (next === undefined) return refused(difference ? messages.cannotChange : messages.cannotDelete, args);
    state = next;
  }
  return { ok: true, result: composeChanges(state.draft.changes) };
}

const kindIn = (root: MapNode) => identityOf(root).kind;
const identityKeyOf = (root: MapNode) => identityOf(root).key;

/** Builds a draft, and compares all objects. Two that have no counterpart and are of one kind count as one that is renamed. */
function stateOf(draft: EditDraft, wanted: readonly MapNode[]): State {
  const built = build(draft.layer, draft.tree);
  const unmatched = new Set(built.objects);
  const take = (root: MapNode, keyOf: (root: MapNode) => string | undefined) => {
    const key = keyOf(root);
    const object = [...unmatched].find((one) => keyOf(one.root) === key);
    return object && unmatched.delete(object) ? object : undefined;
  };
  const namesakes = wanted.map((root) => take(root, identityKeyOf));
  const tasks = wanted.flatMap((root, index): Task[] => {
    const object = namesakes[index] ?? take(root, kindIn);
    if (object === undefined) return [{ wanted: root }];
    return differencesOf(object.root, root).map((difference) => ({ object, wanted: root, difference }));
  });
  return { draft, built, tasks: [...tasks, ...[...unmatched].map((object) => ({ object }))] };
}

/** Returns the state after the first way that settles the first task, and leaves no other than the former ones. */
function firstThatWorks(ways: Ways, { built, tasks }: State, wanted: readonly MapNode[]): State | undefined {
  const keyOf = ({ wanted: root, object, difference }: Task) =>
    JSON.stringify(
      root ? [wanted.indexOf(root), difference?.path.map(stepText)] : identityKeyOf(object.root),
    );
  const others = new Set(tasks.slice(1).map(keyOf));
  for (const draft of ways) {
    const next = draft && stateOf(draft, wanted);
    if (next && !isWorse(next.built, built) && next.tasks.every((task) => others.has(keyOf(task))))
      return next;
  }
  return undefined;
}

function isWorse(after: Build, before: Build): boolean {
  const errorsOf = ({ findings }: Build) => findings.filter(({ severity }) => severity === 'error').length;
  return errorsOf(after) > errorsOf(before) || after.gaps.length > before.gaps.length;
}

/** Returns the object that the draft renders from its newest file. */
function addedObject({ layer, tree }: EditDraft, before: Build): BuiltObject | undefined {
  const built = build(layer, tree);
  const added = built.objects.find(({ source }) => !before.sources.includes(source.block.path));
  return isWorse(built, before) ? undefined : added;
}

function withMetadataOf(built: MapNode, wanted: MapNode): MapNode {
  return asMap(withValue(wanted, ['metadata'], find(built, 'metadata')?.value)) ?? wanted;
}
