import { type WhyRequest, whyCluster } from '../answers/why/why';
import type { Result } from '../base/result';
import type { WhyResult } from '../model/results/why-result';
import type { InputFile } from '../workspace/files';
import { open, runningOf } from '../workspace/open';
import type { OpenedCluster } from '../workspace/proposal/proposal';
import { type AnswerOptions, answerOn } from './answer';
import { withProvenFailure } from './by-estimate';

/** Runs the library's `why`, which explains a decision of PD in the running cluster. */
export function why(files: readonly InputFile[], options: WhyRequest & AnswerOptions): Result<WhyResult> {
  const opened = open(files, options).today;
  if (!opened.ok) return opened;
  const answer = ({ workspace, cluster, plan }: OpenedCluster) =>
    answerOn(workspace, cluster, options.language, () => whyCluster(cluster, plan, options));
  return withProvenFailure(runningOf(opened.result), options.language, answer, ({ verdict }) => !verdict.ok);
}
