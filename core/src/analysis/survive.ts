import { type SafetyRequest, safetyQuestion } from '../availability/question';
import { type SurviveOptions, surviving } from '../availability/survive';
import { describeCluster } from '../description/describe';
import { toEnd } from '../placement/settle/sample';
import type { SurviveResult } from '../report/results';
import { type Answer, type AnswerOptions, answerFrom } from './answer';
import type { InputFile } from './files';

/** `survive` of the command line and of the worker: what one cluster survives, or why nobody can say. */
export function survive(
  files: readonly InputFile[],
  options: SurviveOptions & SafetyRequest & AnswerOptions,
): Answer<SurviveResult> {
  return answerFrom(files, options, (cluster, plan) => {
    const described = describeCluster(cluster, plan);
    const isAsked = options.require !== undefined || (options.down ?? []).length > 0;
    const asked = isAsked ? safetyQuestion(described, options) : undefined;
    if (asked?.ok === false) return asked;
    return { ok: true, result: toEnd(surviving(described, options, asked?.question), options.onStep) };
  });
}
