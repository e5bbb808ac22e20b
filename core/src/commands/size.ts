/** Implements the `size` command: what a cluster holds, and how many nodes it needs. */

import { type SizeOptions, sizeCluster } from '../answers/size/size';
import type { Language } from '../base/messages/message';
import type { Result } from '../base/result';
import { chipsOf } from '../generate/plan/chips';
import type { Cluster } from '../input/cluster/cluster';
import type { Plan } from '../input/formats/plan/plan';
import { describeCluster } from '../model/description/describe';
import type { Chip } from '../model/results/report';
import type { SizeResult } from '../model/results/size-result';
import type { InputFile } from '../workspace/files';
import { type AnswerOptions, answerFrom } from './answer';

type TimeOptions = Pick<SizeOptions, 'horizon' | 'today'>;

export interface SizeCommandOptions extends AnswerOptions, TimeOptions {}

/**
 * Runs the `size` command for a caller of the library. It uses the plan next to the topology (`topology.plan.yaml` for
 * `topology.yaml`) if that plan is among the files.
 */
export function size(files: readonly InputFile[], options: SizeCommandOptions): Result<SizeResult> {
  return answerFrom(files, options, (cluster, plan) =>
    sizeDescribed(cluster, plan, options.language, options),
  );
}

/** Returns the result of `size` with its chips, the assumptions that the plan could settle. */
export function sizeWithChips(
  files: readonly InputFile[],
  options: SizeCommandOptions,
): Result<SizeResult & { readonly chips: readonly Chip[] }> {
  return answerFrom(files, options, (cluster, plan) => {
    const answer = sizeDescribed(cluster, plan, options.language, options);
    return answer.ok
      ? { ok: true, result: { ...answer.result, chips: chipsOf({ cluster, plan }, options.language) } }
      : answer;
  });
}

/** Sizes a cluster that was read already. */
export function sizeDescribed(
  cluster: Cluster,
  plan: Plan | undefined,
  language: Language,
  timeOptions: TimeOptions = {},
): Result<SizeResult> {
  return sizeCluster(describeCluster(cluster, plan), { ...timeOptions, language });
}
