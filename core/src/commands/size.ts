/** Implements the `size` command: what a cluster holds, and how many nodes it needs. */

import { type SizeOptions, sizeCluster } from '../answers/size/size';
import { type Language, render } from '../base/messages/message';
import type { Result } from '../base/result';
import { chipsOf } from '../generate/plan/chips';
import type { PlanFlags } from '../generate/plan/flags';
import { draftOf } from '../generate/what-if/draft';
import { withFlags } from '../generate/what-if/flags';
import type { Cluster } from '../input/cluster/cluster';
import type { Plan } from '../input/formats/plan/plan';
import { describeCluster } from '../model/description/describe';
import type { Chip } from '../model/results/report';
import type { Warned } from '../model/results/results';
import type { SizeResult } from '../model/results/size-result';
import type { InputFile } from '../workspace/files';
import { type AnswerOptions, answerFrom, answerOn, openCluster } from './answer';

type TimeOptions = Pick<SizeOptions, 'horizon' | 'today'>;

export interface SizeCommandOptions extends AnswerOptions, TimeOptions {
  /** Values that outrank those of the plan. */
  readonly flags?: PlanFlags;
}

/**
 * Runs the `size` command for a caller of the library. It uses the plan next to the topology (`topology.plan.yaml` for
 * `topology.yaml`) if that plan is among the files.
 */
export function size(files: readonly InputFile[], options: SizeCommandOptions): Result<SizeResult> {
  return answerWithFlags(files, options, (cluster, plan) =>
    sizeDescribed(cluster, plan, options.language, options),
  );
}

/** Returns the result of `size` with its chips, the assumptions that the plan could settle. */
export function sizeWithChips(
  files: readonly InputFile[],
  options: SizeCommandOptions,
): Result<SizeResult & { readonly chips: readonly Chip[] }> {
  return answerWithFlags(files, options, (cluster, plan) => {
    const answer = sizeDescribed(cluster, plan, options.language, options);
    return answer.ok
      ? { ok: true, result: { ...answer.result, chips: chipsOf({ cluster, plan }, options.language) } }
      : answer;
  });
}

/** Runs `command` on a copy of the files whose plan has the values of the flags. */
function answerWithFlags<T extends Warned>(
  files: readonly InputFile[],
  { flags = {}, ...options }: SizeCommandOptions,
  command: (cluster: Cluster, plan: Plan | undefined) => Result<T>,
): Result<T> {
  if (Object.values(flags).every((text) => text === undefined)) return answerFrom(files, options, command);
  const opened = openCluster(files, options);
  const draft = opened.ok
    ? withFlags(draftOf(opened.result.workspace, opened.result.cluster), flags)
    : opened;
  if (!draft.ok) return draft;
  const { workspace, cluster, notes } = draft.result;
  const answer = answerOn(workspace, cluster, options.language, command);
  if (!answer.ok || notes.length === 0) return answer;
  const warnings = [
    ...(answer.result.warnings ?? []),
    ...notes.map((note) => render(note, options.language)),
  ];
  return { ok: true, result: { ...answer.result, warnings } };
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
