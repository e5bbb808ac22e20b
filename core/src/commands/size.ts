import { type SizeOptions, sizeCluster } from '../answers/size/size';
import type { Language } from '../base/messages/message';
import type { Result } from '../base/result';
import type { Cluster } from '../input/cluster/cluster';
import type { Plan } from '../input/formats/plan/plan';
import { describeCluster } from '../model/description/describe';
import type { SizeResult } from '../model/results/size-result';
import type { InputFile } from '../workspace/files';
import { type AnswerOptions, answerFrom } from './answer';

type Outlook = Pick<SizeOptions, 'horizon' | 'today'>;

export interface SizeAsked extends AnswerOptions, Outlook {}

/**
 * `size` of the library: what one cluster holds and needs, with the plan beside its topology
 * (`topology.plan.yaml` for `topology.yaml`) where the files hold one.
 */
export function size(files: readonly InputFile[], options: SizeAsked): Result<SizeResult> {
  return answerFrom(files, options, (cluster, plan) =>
    sizeDescribed(cluster, plan, options.language, options),
  );
}

/** The same for a cluster that was read already.  */
export function sizeDescribed(
  cluster: Cluster,
  plan: Plan | undefined,
  language: Language,
  outlook: Outlook = {},
): Result<SizeResult> {
  return sizeCluster(describeCluster(cluster, plan), { ...outlook, language });
}
