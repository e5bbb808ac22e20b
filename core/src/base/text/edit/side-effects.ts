/**
 * Finds a value that edits change unintentionally. Every key and scalar that no edit touches must be equal before and
 * after the edits.
 *
 * Each use of a YAML anchor counts separately. If two instances share a value through an anchor, an edit meant for the
 * first does not touch the second. A change of the second is then a side effect.
 */

import { aliasesOf } from '../tree/alias-copy';
import type { Block, ParsedFile, Place, YamlNode } from '../tree/node';
import { absolute } from '../tree/place';
import { entries, resolve } from '../tree/walk';
import { type Splice, splicesTouching, withResultOffsets } from './splice';

export interface SideEffect {
  /** The path of the value, such as `pd_servers[1].name`. */
  readonly key: string;
  /** True if the value changes because it comes from a YAML anchor. */
  readonly isShared: boolean;
}

/** A key or a scalar that no edit touches. */
interface Untouched {
  /** What is compared: the text, prefixed with its untouched parent keys and list indexes. */
  readonly token: string;
  /** The path for messages, with all parent keys and list indexes. */
  readonly path: string;
  readonly isShared: boolean;
}

/** TiUP ignores this top-level key, so people define anchors below it. Its values are compared only where they are used. */
const anchorSection = 'custom';

/**
 * Returns the first untouched value that differs between the files. `splices` are the edits, with offsets in `before`.
 */
export function sideEffectOf(
  before: ParsedFile,
  after: ParsedFile,
  splices: readonly Splice[],
): SideEffect | undefined {
  const splicesInResult = withResultOffsets(splices);
  const oldValues = new UntouchedValues(before, splices, (offset) => offset);
  const newValues = new UntouchedValues(after, splicesInResult, (offset) =>
    offsetBefore(offset, splices, splicesInResult),
  );
  // An edit may add a key that overrides a value inherited through `<<`, so that value is allowed to disappear. If the
  // value is a map, its keys are still expected, so hiding a whole map is a side effect.
  const expected = oldValues.untouched.filter(
    ({ path, isShared }) => !isShared || !newValues.touchedKeys.has(path) || oldValues.touchedKeys.has(path),
  );
  const actual = newValues.untouched;
  const firstDifference = expected.findIndex(({ token }, position) => token !== actual[position]?.token);
  if (firstDifference < 0 && expected.length === actual.length) return undefined;
  const [lost, gained] =
    firstDifference < 0
      ? [undefined, actual[expected.length]]
      : [expected[firstDifference], actual[firstDifference]];
  // At the first difference, report the new value if there are more values than expected, and else the lost one.
  const changed = actual.length > expected.length ? gained : lost;
  return changed && { key: changed.path.replace(/^\./, ''), isShared: changed.isShared };
}

/** Maps an offset after the edits to the offset before them. */
function offsetBefore(
  offset: number,
  splices: readonly Splice[],
  splicesInResult: readonly Splice[],
): number {
  const last = splicesInResult.findLastIndex(({ to }) => to <= offset);
  return offset - (splicesInResult[last]?.to ?? 0) + (splices[last]?.to ?? 0);
}

/** Walks a file with its aliases and merge keys resolved, and collects its untouched keys and scalars. */
class UntouchedValues {
  readonly untouched: Untouched[] = [];
  /** The paths of the keys that an edit touches. */
  readonly touchedKeys = new Set<string>();

  /** `toOldOffset` maps an offset in this file to the offset in the text before the edits. */
  constructor(
    { documents }: ParsedFile,
    private readonly splices: readonly Splice[],
    private readonly toOldOffset: (offset: number) => number,
  ) {
    for (const { root } of documents) this.visit(root, '', '');
  }

  private visit(source: YamlNode | undefined, path: string, parentToken: string): void {
    const node = resolve(source);
    if (node?.kind === 'map') {
      for (const { key, value } of entries(node)) {
        if (path === '' && key.text === anchorSection) continue;
        const [keyPath, token] = [`${path}.${key.text}`, `${parentToken}.${key.text}`];
        const isUntouched = this.recordIfUntouched(key, keyPath, token);
        if (!isUntouched) this.touchedKeys.add(keyPath);
        this.visit(value, keyPath, isUntouched ? token : parentToken);
      }
    } else if (node?.kind === 'sequence') {
      // Only items with something untouched are counted. So adding or removing a whole item shifts no other item's
      // index.
      let itemIndex = 0;
      for (const item of node.items) {
        const untouchedBefore = this.untouched.length;
        this.visit(item, `${path}[${itemIndex}]`, `${parentToken}[${itemIndex}]`);
        if (this.untouched.length > untouchedBefore) itemIndex++;
      }
    } else if (node !== undefined && node.from < node.to) {
      this.recordIfUntouched(node, path, `${parentToken}=${node.style === 'plain' ? '' : '"'}${node.text}`);
    }
  }

  /** Records a key or a scalar, and returns whether it is untouched. */
  private recordIfUntouched(place: Place, path: string, token: string): boolean {
    const isTouched =
      this.isTouchedByEdit(place) || aliasesOf(place.block).some((alias) => this.isTouchedByEdit(alias, 1));
    if (!isTouched) this.untouched.push({ token, path, isShared: place.block.via !== undefined });
    return !isTouched;
  }

  /**
   * Returns whether an edit touches a place. Inside an anchor, the edit must be meant for the same use of the anchor.
   * An adjacent edit counts too, because added text can become part of a scalar. Pass an `inset` of 1 to ignore
   * adjacent edits.
   */
  private isTouchedByEdit(place: Place, inset = 0): boolean {
    const { from, to } = absolute(place);
    const nearbySplices = splicesTouching(this.splices, from + inset, to - inset);
    if (nearbySplices.length === 0) return false;
    const use = anchorUseOf(place.block, this.toOldOffset);
    // `askedIn` identifies the uses of an anchor for which the edit is meant.
    return nearbySplices.some(({ askedIn }) =>
      askedIn.some((block) => anchorUseOf(block, (offset) => offset) === use),
    );
  }
}

/** Identifies one use of an anchor by the offsets of the aliases that lead to it. Returns '' if there is no alias. */
function anchorUseOf(block: Block, toOldOffset: (offset: number) => number): string {
  return aliasesOf(block)
    .map((alias) => toOldOffset(absolute(alias).from))
    .join();
}
