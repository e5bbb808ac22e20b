import { mapProgress, Preview, render, tr, translate } from '#core/base';
import type { Analysis } from '#core/check';
import { answerPlan, costingObjectives, type Designed, designing, type Platform } from '#core/generate';
import { type ObjectiveCost, shownDesigns } from '#core/model';
import type { InputFile } from '#core/workspace';
import type { DesignAnswer, DesignPage } from '../../protocol/design';
import { designWords } from '../../report/design/names';
import { designPage, designsTitle, liveDesignPage } from '../../report/design/page';
import type { Asked } from './asked';
import { PartialAnswer } from './partial-answer';

export interface DesignAsked extends Asked {
  readonly platform: Platform | undefined;
  /** The values of the form, as in `DesignParams`. */
  readonly inputs: Readonly<Record<string, string>> | undefined;
  readonly onlyForm: boolean;
  readonly wantsPartial: boolean;
}

const nextStep = tr(
  'Next: replace the example addresses and names. Then deploy with the command at the top of the topology.',
);

/** Returns the result of `regionwise design` for a plan, as a page and the files of each design. */
export function* design(analysis: Analysis, asked: DesignAsked): Generator<unknown, DesignAnswer> {
  const { path, language, platform, inputs } = asked;
  const plan = planAt(analysis, path);
  const form = inputs && answerPlan(plan, inputs, { language, platform });
  const pageOf = (designed?: Designed, problem?: string): DesignPage => ({
    title: translate(designsTitle, language),
    html:
      form === undefined && designed !== undefined
        ? designPage(designed, { language })
        : liveDesignPage(form?.fields ?? [], designed, language, problem),
    summary: designed?.result.summary ?? '',
    designs: designed === undefined ? [] : designsOf(designed, asked),
    next: translate(nextStep, language),
  });
  if (form !== undefined && (asked.onlyForm || form.options === undefined)) return pageOf();
  const answer = yield* mapProgress(designing(plan, { language, platform, ...form?.options }), (step) =>
    step instanceof Preview && asked.wantsPartial
      ? new PartialAnswer(pageOf({ result: step.result, files: [] }))
      : step,
  );
  if (answer.ok) return pageOf(answer.result);
  const problem = render(answer.problem, language);
  return form === undefined ? { problem } : pageOf(undefined, problem);
}

function designsOf({ result, files }: Designed, { language }: Asked): DesignPage['designs'] {
  return shownDesigns(result).map((one) => {
    const { name, cost, survives, holds } = designWords(one, result, language);
    return {
      label: name,
      detail: [cost, survives, holds].join(' · '),
      files: (files[result.designs.indexOf(one)] ?? []).map(({ path, text }) => ({ name: path, text })),
    };
  });
}

/** Returns the cost that each objective adds to the cheapest design. Empty if the plan has an error or no design. */
export function* costs(analysis: Analysis, { path, language }: Asked): Generator<unknown, ObjectiveCost[]> {
  const answer = yield* costingObjectives(planAt(analysis, path), { language });
  return answer.ok ? answer.result : [];
}

function planAt({ files }: Analysis, path: string): InputFile {
  return { path, text: files.find((file) => file.path === path)?.parsed.text ?? '' };
}
