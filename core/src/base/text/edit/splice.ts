/** Turns the edits of one file into a sorted list of replacements (splices), in which equal edits are merged. */

import { countBefore } from '../../collections/sorted';
import type { Block, Edit } from '../tree/node';
import { absolute } from '../tree/place';

/** One replacement, with UTF-16 offsets in the whole file. */
export interface Splice {
  readonly from: number;
  readonly to: number;
  readonly newText: string;
  /** The blocks of the merged edits. There is one block for each targeted use of a YAML anchor. */
  readonly askedIn: Block[];
}

/**
 * Returns the replacements in the order of the text. Equal edits are merged. They come from instances that share an
 * anchor, or from the Pods of one set.
 */
export function splicesOf(edits: readonly Edit[]): Splice[] {
  const splices = new Map<string, Splice>();
  for (const edit of edits) {
    const identity = identityOf(edit);
    const splice = splices.get(identity) ?? { ...absolute(edit.at), newText: edit.newText, askedIn: [] };
    splice.askedIn.push(edit.at.block);
    splices.set(identity, splice);
  }
  return [...splices.values()].sort((a, b) => a.from - b.from || a.to - b.to || depthOf(b) - depthOf(a));
}

/** Returns a key that is the same for edits that make the same change to the same file. */
export function identityOf({ at, newText }: Edit): string {
  const { from, to } = absolute(at);
  return `${at.block.path} ${from} ${to} ${newText}`;
}

/** Returns the indentation of inserted lines. At one offset, deeper lines sort first, to extend the collection above. */
function depthOf({ newText }: Splice): number {
  return newText.includes('\n')
    ? (/^(?:\r?\n)?( *)/.exec(newText)?.[1]?.length ?? 0)
    : Number.MAX_SAFE_INTEGER;
}

/** Returns whether two of the replacements change the same characters. */
export function haveOverlap(splices: readonly Splice[]): boolean {
  return splices.some(({ from }, index) => from < (splices[index - 1]?.to ?? 0));
}

/** Returns the text after the replacements, which must not overlap. */
export function spliced(text: string, splices: readonly Splice[]): string {
  let result = '';
  let at = 0;
  for (const { from, to, newText } of splices) {
    result += text.slice(at, from) + newText;
    at = to;
  }
  return result + text.slice(at);
}

/** Returns the same replacements with the offsets that their new texts have in the result. */
export function inResult(splices: readonly Splice[]): Splice[] {
  let shift = 0;
  return splices.map((splice) => {
    const from = splice.from + shift;
    shift += splice.newText.length - (splice.to - splice.from);
    return { ...splice, from, to: from + splice.newText.length };
  });
}

/** Returns the replacements that overlap the range `[from, to]` or are adjacent to it. */
export function touching(splices: readonly Splice[], from: number, to: number): Splice[] {
  const first = countBefore(splices, (splice) => splice.to < from);
  const end = countBefore(splices, (splice) => splice.from <= to);
  return splices.slice(first, end);
}
