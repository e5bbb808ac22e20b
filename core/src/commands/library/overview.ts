/** Runs `overview` for the library, and for the command line, which shows more about a single cluster. */

import { toEnd } from '../../base/steps';
import type { OverviewResult } from '../../model/results/overview/overview-result';
import type { InputFile } from '../../workspace/files';
import { type Overview, overviewing } from '../overview/overview';
import { call } from './call';
import { answerWith } from './open';
import type { Outcome, OverviewOptions } from './types';

/** Checks the arguments, and returns the overview. With `showsOnly`, a single cluster comes with its answers. */
export function overviewFor(
  files: readonly InputFile[],
  options: OverviewOptions,
  forScreen: { readonly showsOnly?: boolean; readonly workingFolder?: string } = {},
): Outcome<Overview> {
  const answer = call('overview', [files], options, ({ onStep, set, ...validOptions }) =>
    answerWith<Overview & Pick<OverviewResult, 'warnings'>>(
      files,
      'failures',
      { ...validOptions, set },
      (preparedFiles) => toEnd(overviewing(preparedFiles, { ...validOptions, ...forScreen }), onStep),
    ),
  );
  if (!answer.ok) return answer;
  const { warnings, result, ...rest } = answer.result;
  return { ok: true, result: { ...rest, result: { ...result, ...(warnings?.length && { warnings }) } } };
}
