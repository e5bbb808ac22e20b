import { render } from '#core/base';
import type { Analysis } from '#core/check';
import { costingObjectives, designing, type Platform } from '#core/generate';
import type { ObjectiveCost } from '#core/model';
import type { InputFile } from '#core/workspace';
import type { DesignAnswer } from '../../protocol/design';
import { designWords } from '../../report/design-names';
import { designPage, designTitle } from '../../report/design-page';
import type { Asked } from './asked';

export interface DesignAsked extends Asked {
  readonly platform: Platform | undefined;
}

/** What `regionwise design` answers for the plan, as a page and the files of each design. */
export function* design(
  analysis: Analysis,
  { path, language, platform }: DesignAsked,
): Generator<unknown, DesignAnswer> {
  const answer = yield* designing(planAt(analysis, path), { language, platform });
  if (!answer.ok) return { problem: render(answer.problem, language) };
  const { result, files } = answer.result;
  return {
    title: designTitle[language],
    html: designPage(answer.result, { language }),
    summary: result.summary,
    designs: result.designs.map((one, at) => {
      const { name, cost, survives } = designWords(one, language);
      return {
        label: name,
        detail: `${cost} · ${survives}`,
        files: (files[at] ?? []).map(({ path: file, text }) => ({ name: file, text })),
      };
    }),
  };
}

/** What each objective of the plan adds to the cheapest design. Empty where the plan has an error or no design. */
export function* costs(analysis: Analysis, { path, language }: Asked): Generator<unknown, ObjectiveCost[]> {
  const answer = yield* costingObjectives(planAt(analysis, path), { language });
  return answer.ok ? answer.result : [];
}

function planAt({ files }: Analysis, path: string): InputFile {
  return { path, text: files.find((file) => file.path === path)?.parsed.text ?? '' };
}
