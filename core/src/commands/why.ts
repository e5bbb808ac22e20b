import { type WhyRequest, whyCluster } from '../answers/why/why';
import type { Result } from '../base/result';
import type { WhyResult } from '../model/results/why-result';
import type { InputFile } from '../workspace/files';
import { type AnswerOptions, answerFrom } from './answer';

/** Runs the library's `why`, which explains a decision of PD on one cluster. */
export function why(files: readonly InputFile[], options: WhyRequest & AnswerOptions): Result<WhyResult> {
  return answerFrom(files, options, (cluster, plan) => whyCluster(cluster, plan, options));
}
