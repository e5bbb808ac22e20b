import { type SafetyRequest, safetyQuestion } from '../answers/survive/question';
import { type SurviveOptions, surviving } from '../answers/survive/survive';
import type { Result } from '../base/result';
import { toEnd } from '../base/steps';
import { describeCluster } from '../model/description/describe';
import type { SurviveResult } from '../model/results/results';
import type { InputFile } from '../workspace/files';
import { type AnswerOptions, answerFrom } from './answer';

/** Runs the library's `survive`: which failures one cluster survives. Returns a problem for unusable input. */
export function survive(
  files: readonly InputFile[],
  options: SurviveOptions & SafetyRequest & AnswerOptions,
): Result<SurviveResult> {
  return answerFrom(files, options, (cluster, plan) => {
    const described = describeCluster(cluster, plan);
    const isAsked = options.require !== undefined || (options.down ?? []).length > 0;
    const asked = isAsked ? safetyQuestion(described, options) : undefined;
    if (asked?.ok === false) return asked;
    return { ok: true, result: toEnd(surviving(described, options, asked?.result), options.onStep) };
  });
}
