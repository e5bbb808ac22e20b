/** This module has the background jobs that search for designs. */

import { mapProgress, Preview, render, tr, translate } from '#core/base';
import type { Analysis } from '#core/check';
import { answerPlan, costingObjectives, type Designed, designing, type Platform } from '#core/generate';
import { type ObjectiveCost, shownDesigns } from '#core/model';
import type { InputFile } from '#core/workspace';
import type { DesignAnswer, DesignPage } from '../../protocol/design';
import { designWords } from '../../report/design/names';
import { designPage, designsTitle, liveDesignPage } from '../../report/design/page';
import type { JobParams } from './job-params';
import { PartialAnswer } from './partial-answer';

export interface DesignJobParams extends JobParams {
  readonly platform: Platform | undefined;
  /** The page may have a form for editing the plan. These are the changed values, or undefined if there is no form. */
  readonly inputs: Readonly<Record<string, string>> | undefined;
  /** True to return the form without a search. */
  readonly onlyForm: boolean;
  /** True to report a preliminary page whenever the search yields an early result. */
  readonly wantsPartial: boolean;
}

const nextStep = tr(
  'Next: replace the example addresses and names. Then deploy with the command at the top of the topology.',
);

/** Returns the result of `regionwise design` for a plan, as a page and the files of each design. */
export function* design(analysis: Analysis, params: DesignJobParams): Generator<unknown, DesignAnswer> {
  const { path, language, platform, inputs } = params;
  const plan = planAt(analysis, path);
  const form = inputs && answerPlan(plan, inputs, { language, platform });
  const pageOf = (designed?: Designed, problem?: string): DesignPage => ({
    title: translate(designsTitle, language),
    html:
      form === undefined && designed !== undefined
        ? designPage(designed, { language })
        : liveDesignPage(form?.fields ?? [], designed, language, problem),
    summary: designed?.result.summary ?? '',
    designs: designed === undefined ? [] : designsOf(designed, params),
    next: translate(nextStep, language),
  });
  // A form with an invalid value has no `options`, so there is nothing to search for.
  if (form !== undefined && (params.onlyForm || form.options === undefined)) return pageOf();
  const answer = yield* mapProgress(
    designing(plan, { language, platform, today: analysis.today, ...form?.options }),
    (step) =>
      step instanceof Preview && params.wantsPartial
        ? new PartialAnswer(pageOf({ result: step.result, files: [] }))
        : step,
  );
  if (answer.ok) return pageOf(answer.result);
  const problem = render(answer.problem, language);
  return form === undefined ? { problem } : pageOf(undefined, problem);
}

function designsOf({ result, files }: Designed, { language }: JobParams): DesignPage['designs'] {
  return shownDesigns(result).map((shownDesign) => {
    const { name, cost, survives, holds } = designWords(shownDesign, result, language);
    return {
      label: name,
      // `survives` names the largest failure that the design survives. `holds` is the chance that its nodes are enough.
      detail: [cost, survives, holds].join(' · '),
      files: (files[result.designs.indexOf(shownDesign)] ?? []).map(({ path, text }) => ({
        name: path,
        text,
      })),
    };
  });
}

/** Returns the cost that each objective adds to the cheapest design. Empty if the plan has an error or no design. */
export function* costs(
  analysis: Analysis,
  { path, language }: JobParams,
): Generator<unknown, ObjectiveCost[]> {
  const answer = yield* costingObjectives(planAt(analysis, path), { language, today: analysis.today });
  return answer.ok ? answer.result : [];
}

function planAt({ files }: Analysis, path: string): InputFile {
  return { path, text: files.find((file) => file.path === path)?.parsed.text ?? '' };
}
