/** Defines repairs, with which the YAML parser gets past syntax errors and template expressions. */

import { countBefore } from '../../collections/sorted';
import type { Block, Edit } from '../tree/node';

/**
 * A replacement that applies only while parsing: the range `[from, to)` of a block is read as `text`. The repairs of
 * one block are sorted and do not overlap. They do not change the user's file.
 */
export interface SyntaxRepair {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/** Converts a repair to an edit that can be offered to the user. */
export function editOf(block: Block, { from, to, text }: SyntaxRepair): Edit {
  return { at: { block, from, to }, newText: text };
}

export interface RepairedText {
  readonly text: string;
  /** Maps an offset in the repaired text to the offset in the original text. */
  readonly toOriginalOffset: (offset: number) => number;
}

export function applyRepairs(text: string, repairs: readonly SyntaxRepair[]): RepairedText {
  let [repaired, copiedUpTo] = ['', 0];
  /** Each repair with the offsets at which it begins and ends in the repaired text. */
  const placed = repairs.map((repair) => {
    repaired += text.slice(copiedUpTo, repair.from) + repair.text;
    copiedUpTo = repair.to;
    return { repair, start: repaired.length - repair.text.length, end: repaired.length };
  });
  const toOriginalOffset = (offset: number) => {
    const last = placed[countBefore(placed, ({ start }) => start < offset) - 1];
    if (last === undefined) return offset;
    const { repair, start, end } = last;
    // An offset after the repair keeps its distance from the repair's end. An offset inside the repair stays within
    // the replaced range.
    return offset >= end ? repair.to + (offset - end) : Math.min(repair.to, repair.from + (offset - start));
  };
  return { text: repaired + text.slice(copiedUpTo), toOriginalOffset };
}

/** Returns `repairs` with one more repair. Repairs that overlap the new repair are dropped. */
export function withRepair(repairs: readonly SyntaxRepair[], added: SyntaxRepair): readonly SyntaxRepair[] {
  const stays = (other: SyntaxRepair): boolean => {
    const isCovered = other.from >= added.from && other.to <= added.to && added.from < added.to;
    const overlaps = other.from < added.to && other.to > added.from;
    return !isCovered && !overlaps;
  };
  return [...repairs.filter(stays), added].sort((a, b) => a.from - b.from || a.to - b.to);
}

/**
 * Merges two sorted lists of repairs. A repair of `base` that overlaps one of `added` is dropped. Unlike repeated
 * calls of `withRepair`, this takes linear time, which matters because a file may have a tab to repair on every line.
 */
export function mergeRepairs(
  base: readonly SyntaxRepair[],
  added: readonly SyntaxRepair[],
): readonly SyntaxRepair[] {
  const merged: SyntaxRepair[] = [];
  let baseIndex = 0;
  for (const repair of added) {
    // Keep the base repairs that end before this repair, and then skip those that overlap it.
    for (; baseIndex < base.length; baseIndex++) {
      const other = base[baseIndex];
      if (other === undefined || other.to > repair.from) break;
      merged.push(other);
    }
    for (; baseIndex < base.length; baseIndex++) {
      const other = base[baseIndex];
      if (other === undefined || other.from >= repair.to) break;
    }
    merged.push(repair);
  }
  return [...merged, ...base.slice(baseIndex)];
}

/** Returns whether one of the sorted repairs overlaps `[from, to)`. */
export function isRepaired(repairs: readonly SyntaxRepair[], from: number, to: number): boolean {
  const candidate = repairs[countBefore(repairs, (repair) => repair.to <= from)];
  return candidate !== undefined && candidate.from < to;
}
