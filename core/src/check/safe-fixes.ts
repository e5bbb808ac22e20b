import type { Edit, Finding } from '../base/findings/finding';
import { absolute } from '../base/text/tree/place';
import type { Analysis } from './analyse';
import { type ChosenFix, offeredEdits } from './offered-fixes';

/**
 * Returns the safe fixes that can be applied together. A fix is left out if its edits would damage a file. If two fixes
 * change the same text, or add text at the same place, the first one wins.
 */
export function safeFixes(findings: readonly Finding[], analysis: Analysis): ChosenFix[] {
  const candidates = findings.flatMap((finding) => {
    const fix = finding.fixes.find(({ safe }) => safe);
    return fix === undefined ? [] : [{ finding, fix }];
  });
  const offered = offeredEdits(candidates, analysis);
  const fileRangeOf = (edit: Edit) => ({ path: edit.at.block.path, ...absolute(edit.at) });
  const takenRanges: ReturnType<typeof fileRangeOf>[] = [];
  return candidates.filter(({ fix }) => {
    const ranges = offered.get(fix)?.map(fileRangeOf);
    if (ranges === undefined) return false;
    if (ranges.some((one) => takenRanges.some((other) => one.path === other.path && conflicts(one, other))))
      return false;
    takenRanges.push(...ranges);
    return true;
  });
}

interface OffsetRange {
  readonly from: number;
  readonly to: number;
}

/** Returns true if the order of two edits matters: the ranges overlap, or an insertion touches the other range. */
function conflicts(one: OffsetRange, other: OffsetRange): boolean {
  const hasInsertion = one.from === one.to || other.from === other.to;
  return hasInsertion
    ? one.from <= other.to && other.from <= one.to
    : one.from < other.to && other.from < one.to;
}
