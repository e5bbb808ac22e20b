import { type WhyRequest, whyCluster } from '../answers/why/why';
import type { Result } from '../base/result';
import type { WhyResult } from '../model/results/why-result';
import type { InputFile } from '../workspace/files';
import { type AnswerOptions, answerFrom } from './answer';

/** `why` of the library: a decision of PD on one cluster, explained. */
export function why(files: readonly InputFile[], options: WhyRequest & AnswerOptions): Result<WhyResult> {
  return answerFrom(files, options, (cluster, plan) => whyCluster(cluster, plan, options));
}
