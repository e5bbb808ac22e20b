/** Turns the edits of one file into a sorted list of replacements (splices), in which equal edits are merged. */

import { countBefore } from '../../collections/sorted';
import type { Block, Edit } from '../tree/node';
import { absolute } from '../tree/place';

/** One replacement of text, with UTF-16 offsets in the whole file. */
export interface Splice {
  readonly from: number;
  readonly to: number;
  readonly newText: string;
  /**
   * The block of each merged edit. If several YAML aliases share this text, the blocks tell which aliases the edits
   * were meant for.
   */
  readonly askedIn: Block[];
}

/**
 * Returns the splices in the order of the text, with duplicates merged. Duplicates arise when instances share a YAML
 * anchor, or when Kubernetes Pods share one entry of a manifest.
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

/**
 * Returns the indentation of inserted lines. Among insertions at the same offset, the most indented must come first,
 * because it continues the map or list above. Text without a line break continues the current line, so it counts as
 * the most indented.
 */
function depthOf({ newText }: Splice): number {
  return newText.includes('\n')
    ? (/^(?:\r?\n)?( *)/.exec(newText)?.[1]?.length ?? 0)
    : Number.MAX_SAFE_INTEGER;
}

/** Returns whether two of the sorted splices change the same characters. */
export function haveOverlap(splices: readonly Splice[]): boolean {
  return splices.some(({ from }, index) => from < (splices[index - 1]?.to ?? 0));
}

/** Returns the text after the splices, which must be sorted and must not overlap. */
export function spliced(text: string, splices: readonly Omit<Splice, 'askedIn'>[]): string {
  let result = '';
  let copiedUpTo = 0;
  for (const { from, to, newText } of splices) {
    result += text.slice(copiedUpTo, from) + newText;
    copiedUpTo = to;
  }
  return result + text.slice(copiedUpTo);
}

/** Returns the splices with updated offsets: each range locates the splice's new text in the edited file. */
export function withResultOffsets(splices: readonly Splice[]): Splice[] {
  let shift = 0;
  return splices.map((splice) => {
    const from = splice.from + shift;
    shift += splice.newText.length - (splice.to - splice.from);
    return { ...splice, from, to: from + splice.newText.length };
  });
}

/** Returns where an offset of the edited file was before the splices. New text counts as the start of its splice. */
export function offsetBefore(splices: readonly Splice[], offset: number): number {
  let original = offset;
  for (const { from, to, newText } of splices) {
    if (original < from + newText.length) return Math.min(original, from);
    original -= newText.length - (to - from);
  }
  return original;
}

/** Returns the splices that overlap the range `[from, to]` or are adjacent to it. */
export function splicesTouching(splices: readonly Splice[], from: number, to: number): Splice[] {
  const first = countBefore(splices, (splice) => splice.to < from);
  const end = countBefore(splices, (splice) => splice.from <= to);
  return splices.slice(first, end);
}
