import { countBefore } from '../../collections/sorted';
import type { Block, Edit } from '../tree/node';

/**
 * A replacement that applies only while parsing: the range `[from, to)` of a block is read as `text`. The repairs of
 * one block are sorted and do not overlap. They never change the user's file.
 */
export interface Repair {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/** Converts a repair to an edit that can be offered to the user. */
export function editOf(block: Block, { from, to, text }: Repair): Edit {
  return { at: { block, from, to }, newText: text };
}

export interface RepairedText {
  readonly text: string;
  /** Maps an offset in the repaired text to the offset in the original text. */
  readonly original: (offset: number) => number;
}

export function applyRepairs(text: string, repairs: readonly Repair[]): RepairedText {
  let [repaired, at] = ['', 0];
  /** Each repair with the offsets at which it begins and ends in the repaired text. */
  const placed = repairs.map((repair) => {
    repaired += text.slice(at, repair.from) + repair.text;
    at = repair.to;
    return { repair, start: repaired.length - repair.text.length, end: repaired.length };
  });
  const original = (offset: number) => {
    const last = placed[countBefore(placed, ({ start }) => start < offset) - 1];
    if (last === undefined) return offset;
    const { repair, start, end } = last;
    return offset >= end ? repair.to + (offset - end) : Math.min(repair.to, repair.from + (offset - start));
  };
  return { text: repaired + text.slice(at), original };
}

/** Returns `repairs` with one more repair. Repairs that overlap the new repair are dropped. */
export function withRepair(repairs: readonly Repair[], added: Repair): readonly Repair[] {
  const stays = (other: Repair): boolean => {
    const covered = other.from >= added.from && other.to <= added.to && added.from < added.to;
    const cut = other.from < added.to && other.to > added.from;
    return !covered && !cut;
  };
  return [...repairs.filter(stays), added].sort((a, b) => a.from - b.from || a.to - b.to);
}

/** Merges two sorted lists of repairs; `added` wins on overlap. Takes linear time, because a file may be full of tabs. */
export function mergeRepairs(base: readonly Repair[], added: readonly Repair[]): readonly Repair[] {
  const merged: Repair[] = [];
  let next = 0;
  for (const repair of added) {
    for (; next < base.length; next++) {
      const other = base[next];
      if (other === undefined || other.to > repair.from) break;
      merged.push(other);
    }
    for (; next < base.length; next++) {
      const other = base[next];
      if (other === undefined || other.from >= repair.to) break;
    }
    merged.push(repair);
  }
  return [...merged, ...base.slice(next)];
}

/** Returns whether one of the sorted repairs overlaps `[from, to)`. */
export function isRepaired(repairs: readonly Repair[], from: number, to: number): boolean {
  const found = repairs[countBefore(repairs, (repair) => repair.to <= from)];
  return found !== undefined && found.from < to;
}
