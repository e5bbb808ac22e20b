/** Joins an answer of `size` with its remedies, and keeps the files that each remedy leads to. */

import { lacksCapacity } from '../answers/size/outcome';
import type { Steps } from '../base/steps';
import { withoutDumps } from '../generate/what-if/without-dumps';
import type { SizeResult } from '../model/results/size-result';
import type { Proposal } from '../workspace/proposal/proposal';
import { withRemedies, withTriedRemedies } from './size';
import type { RemedyOptions } from './what-if/effect';
import { remediesOf, type TriedRemedy } from './what-if/remedies';

export interface Remedied {
  readonly size: SizeResult;
  readonly tried: readonly TriedRemedy[];
}

/** Works like `withRemedies`, in steps. A caller that caches the remedies passes its own `search`. */
export function* remedying(
  files: Proposal,
  size: SizeResult,
  options: RemedyOptions,
  search = () => remediesOf(withoutDumps(files) ?? files, options),
): Steps<Remedied> {
  if (!lacksCapacity(size.outcome)) return { size: withRemedies(size, files, options), tried: [] };
  const found = yield* search();
  return { size: withTriedRemedies(size, found, options.language), tried: found.tried };
}
