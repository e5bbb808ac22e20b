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
    // The safety question asks whether the cluster survives the loss of one more failure domain. `options.require`
    // names the level of that domain, and `options.down` lists the domains that are already lost.
    const hasSafetyQuestion = options.require !== undefined || (options.down ?? []).length > 0;
    const question = hasSafetyQuestion ? safetyQuestion(described, options) : undefined;
    if (question?.ok === false) return question;
    return { ok: true, result: toEnd(surviving(described, options, question?.result), options.onStep) };
  });
}
