/**
 * Divides the key space into segments at "cuts", the keys where ranges start or end. Source: tikv/pd
 * pkg/schedule/rangelist.
 */
import { beforeEnd, endsWithin, type Key } from './model/key';

export interface KeyRange {
  readonly startKey: Key;
  /** Empty for the end of the key space. */
  readonly endKey: Key;
}

/** A segment of the key space. It ends where the next segment starts. */
interface Segment {
  readonly startKey: Key;
}

/** Returns the keys at which any of the ranges starts or ends, ascending. */
export function cutsOf(ranges: readonly KeyRange[]): readonly Key[] {
  const keys = new Set(ranges.map(({ startKey }) => startKey));
  for (const { endKey } of ranges) if (endKey !== '') keys.add(endKey);
  return [...keys].sort();
}

export function covers({ startKey, endKey }: KeyRange, key: Key): boolean {
  return startKey <= key && beforeEnd(key, endKey);
}

/**
 * Returns the parts of `ranges` that lie outside all `excluded` ranges. PD uses this to keep other schedulers out of
 * the ranges that its balance-range scheduler works on.
 */
export function withoutRanges(
  ranges: readonly KeyRange[],
  excluded: readonly KeyRange[],
): readonly KeyRange[] {
  return excluded.reduce<readonly KeyRange[]>(
    (remaining, range) => remaining.flatMap((one) => withoutRange(one, range)),
    ranges,
  );
}

function withoutRange(range: KeyRange, excluded: KeyRange): readonly KeyRange[] {
  const isDisjoint =
    !beforeEnd(excluded.startKey, range.endKey) || !beforeEnd(range.startKey, excluded.endKey);
  if (isDisjoint) return [range];
  const before = { startKey: range.startKey, endKey: excluded.startKey };
  const after = { startKey: excluded.endKey, endKey: range.endKey };
  return [
    ...(range.startKey < excluded.startKey ? [before] : []),
    ...(excluded.endKey !== '' && !endsWithin(range.endKey, excluded.endKey) ? [after] : []),
  ];
}

/** Returns the segment that contains the whole range, or undefined if a cut lies inside the range. */
export function segmentOf<T extends Segment>(
  segments: readonly T[],
  startKey: Key,
  endKey: Key,
): T | undefined {
  const nextIndex = firstAfter(segments, startKey);
  const next = segments[nextIndex];
  if (next !== undefined && !endsWithin(endKey, next.startKey)) return undefined;
  return segments[nextIndex - 1];
}

/** Returns the cuts strictly inside a range, ascending. */
export function cutsInside(segments: readonly Segment[], startKey: Key, endKey: Key): readonly Key[] {
  const cuts: Key[] = [];
  for (let index = firstAfter(segments, startKey); index < segments.length; index++) {
    const key = segments[index]?.startKey ?? '';
    if (!beforeEnd(key, endKey)) break;
    cuts.push(key);
  }
  return cuts;
}

/** Returns the index of the first segment that starts after the key. */
function firstAfter(segments: readonly Segment[], key: Key): number {
  let low = 0;
  let high = segments.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((segments[middle]?.startKey ?? '') > key) high = middle;
    else low = middle + 1;
  }
  return low;
}
