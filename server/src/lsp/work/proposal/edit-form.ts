/** The background job behind the forms of the tab *Design*. */

import { render } from '#core/base';
import type { Analysis } from '#core/check';
import { answeringForm, type FormRequest } from '#core/commands';
import type { Wanted } from '#core/generate';
import type { EditFormAnswer } from '../../../protocol/edit-form';
import { drawEditForm } from '../../../report/compare/edit-form';
import { withEditsInWords } from '../../../report/compare/edit-words';
import type { JobParams } from '../job-params';
import { trialOf } from '../what-if';

export interface EditFormJobParams extends JobParams, FormRequest {
  /** The id of a cluster in the file at `path`. */
  readonly cluster: string;
  readonly wanted: Wanted;
}

/** Returns undefined if the files lack the cluster. */
export function* editForm(
  analysis: Analysis,
  params: EditFormJobParams,
): Generator<unknown, EditFormAnswer | undefined> {
  const { language, wanted } = params;
  const trial = trialOf(analysis, params)?.trial;
  if (trial === undefined) return undefined;
  const answer = yield* answeringForm(trial, wanted, params);
  if ('form' in answer) return { html: drawEditForm(answer.form, language).text };
  if ('filled' in answer) return { ...answer, note: render(answer.note, language) };
  if ('edits' in answer) return answer;
  const { problem, doubts, ...rest } = answer;
  return {
    ...rest,
    problem: withEditsInWords(render(problem, language), language),
    ...(doubts && { doubts: doubts.map(({ field, text }) => ({ field, text: render(text, language) })) }),
  };
}
