/** Runs `survive` for the library, and for the command line, which often shows only the summary. */

import type { ShownPart } from '../../answers/survive/shown-repairs';
import type { SurviveResult } from '../../model/results/results';
import type { InputFile } from '../../workspace/files';
import { survive } from '../survive';
import { call } from './call';
import { answerWith } from './open';
import type { Outcome, SurviveOptions } from './types';

/** Checks the arguments, and returns the whole answer or as much of it as the summary reads. */
export function surviveFor(
  shown: ShownPart,
  files: readonly InputFile[],
  options: SurviveOptions,
): Outcome<SurviveResult> {
  const answer = call('survive', [files], options, (validOptions) =>
    answerWith(files, 'failures', validOptions, (opened) => survive(opened, { shown, ...validOptions })),
  );
  // The spread computes the lazy fields, so that the whole answer is plain data.
  return answer.ok && shown === 'everything' ? { ok: true, result: { ...answer.result } } : answer;
}
