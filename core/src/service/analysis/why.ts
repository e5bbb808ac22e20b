import { type WhyRequest, whyCluster } from '../../answers/why/why';
import type { WhyResult } from '../../model/results/why-result';
import { type Answer, type AnswerOptions, answerFrom } from './answer';
import type { InputFile } from './files';

/** `why` of the library: a decision of PD on one cluster, explained. */
export function why(files: readonly InputFile[], options: WhyRequest & AnswerOptions): Answer<WhyResult> {
  return answerFrom(files, options, (cluster, plan) => whyCluster(cluster, plan, options));
}
