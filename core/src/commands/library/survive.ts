/** Runs `survive` for the library, and for the command line, which often shows only the summary. */

import type { ShownPart } from '../../answers/survive/shown-repairs';
import type { SurviveResult } from '../../model/results/results';
import type { InputFile } from '../../workspace/files';
import { survive } from '../survive';
import { call } from './call';
import { withPasted } from './pasted';
import { withSetKeys } from './set-keys';
import type { Outcome, SurviveOptions } from './types';

/** Checks the arguments, and returns the whole answer or as much of it as the summary reads. */
export function surviveFor(
  shown: ShownPart,
  files: readonly InputFile[],
  options: SurviveOptions,
): Outcome<SurviveResult> {
  const answer = call('survive', [files], options, (validOptions) =>
    withPasted(files, { ...validOptions, isAboutFailures: true }, (preparedFiles) =>
      withSetKeys(preparedFiles, validOptions, (edited) => survive(edited, { shown, ...validOptions })),
    ),
  );
  // The spread computes the lazy fields, so that the whole answer is plain data.
  return answer.ok && shown === 'everything' ? { ok: true, result: { ...answer.result } } : answer;
}
