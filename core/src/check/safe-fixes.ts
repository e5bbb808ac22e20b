import type { Edit, Finding } from '../base/findings/finding';
import { absolute } from '../base/text/tree/place';
import type { Analysis } from './analyse';
import { type ChosenFix, offeredEdits } from './offered-fixes';

/**
 * Returns the safe fixes of the findings that pass their check and can be made together. Of two fixes that change the same
 * text, or add text at the same place, the first is taken.
 */
export function safeFixes(findings: readonly Finding[], analysis: Analysis): ChosenFix[] {
  const candidates = findings.flatMap((finding) => {
    const fix = finding.fixes.find(({ safe }) => safe);
    return fix === undefined ? [] : [{ finding, fix }];
  });
  const offered = offeredEdits(candidates, analysis);
  const place = (edit: Edit) => ({ path: edit.at.block.path, ...absolute(edit.at) });
  const taken: ReturnType<typeof place>[] = [];
  return candidates.filter(({ fix }) => {
    const places = offered.get(fix)?.map(place);
    if (places === undefined) return false;
    if (places.some((one) => taken.some((other) => one.path === other.path && meet(one, other))))
      return false;
    taken.push(...places);
    return true;
  });
}

interface Stretch {
  readonly from: number;
  readonly to: number;
}

/** Returns true if the order of two edits matters: the ranges overlap, or an insertion touches the other range. */
function meet(one: Stretch, other: Stretch): boolean {
  const adds = one.from === one.to || other.from === other.to;
  return adds ? one.from <= other.to && other.from <= one.to : one.from < other.to && other.from < one.to;
}
