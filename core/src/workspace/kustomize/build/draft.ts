/** Holds the state of a build while its steps run. */

import { type Finding, newFinding } from '../../../base/findings/finding';
import type { MessageArguments, Template } from '../../../base/messages/message';
import type { MapNode, Place } from '../../../base/text/tree/node';
import { type Identity, identityOf, titleOf } from './identity';
import { messages } from './messages';
import type { BuiltObject, FileTree, Layer, UnappliedKey } from './types';

/** An object in a build. Builds share their entries, so a change makes a new one. */
export interface Entry extends BuiltObject {
  /** The identities that a patch may still name, the original first. */
  readonly former: readonly Identity[];
  /** The result of the last JSON patch. */
  readonly rewritten?: MapNode;
  /** The keys of the labels whose value is also that of the selector. See `shared-labels.ts`. */
  readonly sharedLabels?: readonly string[];
  /** True for the result of a generator, of which only the metadata is known. */
  readonly isGenerated?: true;
}

export interface Draft {
  readonly tree: FileTree;
  entries: Entry[];
  readonly deleted: Entry[];
  readonly sources: Set<string>;
  readonly gaps: Set<UnappliedKey>;
  readonly findings: Set<Finding>;
  /** True after a gap or an unreadable file. A patch that does not fit then proves nothing. */
  isOpen: boolean;
  /** True if objects that Regionwise does not read may be missing, or have other names. That alone is no gap. */
  areOthersOpen: boolean;
  /** How many kustomizations have been included, with repeats. It is infinite once the build is refused. */
  size: number;
  /** True if the draft was cut short because of the layers above it, and so holds only for them. */
  isCut: boolean;
}

/** A map with the keys of a kustomization, and the layer that has it. */
export interface LayerPart {
  readonly layer: Layer;
  readonly edits: MapNode | undefined;
  /** The layers that include what the part includes, the innermost first. */
  readonly includers: readonly Layer[];
  /** The layers that a change counts for: the part's own, and those that use it as a component. */
  readonly changers: readonly Layer[];
}

export function newDraft(tree: FileTree): Draft {
  const [sources, gaps, findings] = [new Set<string>(), new Set<UnappliedKey>(), new Set<Finding>()];
  return {
    tree,
    entries: [],
    deleted: [],
    sources,
    gaps,
    findings,
    isOpen: false,
    areOthersOpen: false,
    size: 0,
    isCut: false,
  };
}

/** Reports that Kustomize would fail. */
export function fail(draft: Draft, at: Place, template: Template, args: MessageArguments = {}): void {
  draft.findings.add(newFinding('kustomize/build', 'error', at, template, { args }));
}

/** Reports that something could not be read. Later patches may be meant for it. */
export function failToRead(draft: Draft, at: Place, template: Template, args?: MessageArguments): void {
  fail(draft, at, template, args);
  draft.isOpen = true;
}

export function addGap(draft: Draft, { block, from, to }: Place, name: string): void {
  draft.gaps.add({ at: { block, from, to }, name });
  draft.isOpen = true;
}

/** Returns an entry with a new root, and records who has changed it. */
export function changed(entry: Entry, root: MapNode, { changers }: LayerPart): Entry {
  if (root === entry.root) return entry;
  return { ...entry, root, changedBy: [...new Set([...entry.changedBy, ...changers])] };
}

/** Returns an entry that patches can name by its present identity, also after that has changed. */
export function remembering(entry: Entry): Entry {
  const identity = identityOf(entry.root);
  return entry.former.at(-1)?.key === identity.key
    ? entry
    : { ...entry, former: [...entry.former, identity] };
}

/** Returns the former identities of an entry, and then the present one. */
export function identitiesOf({ former, root }: Entry): Identity[] {
  return [...former, identityOf(root)];
}

/** Reports the objects whose identity an earlier one has, and drops them. `placeOf` gives the place that is at fault. */
export function dropDuplicates(draft: Draft, placeOf: (entry: Entry) => Place): void {
  const seen = new Map<string, Entry>();
  draft.entries = draft.entries.filter((entry) => {
    const { key } = identityOf(entry.root);
    const first = seen.get(key);
    if (first === undefined) seen.set(key, entry);
    else
      fail(draft, placeOf(entry), messages.duplicate, {
        object: titleOf(entry.root),
        path: first.source.block.path,
      });
    return first === undefined;
  });
}
