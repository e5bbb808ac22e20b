import { render } from '#core/base';
import type { Analysis } from '#core/check';
import { WhatIf } from '#core/commands';
import type { Wanted } from '#core/generate';
import { clusterId } from '#core/input';
import type { WhatIfStage } from '../../protocol/what-if';
import { barsPart, whatIfParts } from '../../report/capacity/what-if';
import type { JobParams } from './job-params';

export interface WhatIfJobParams extends JobParams {
  /** The id of a cluster in the file at `path`. */
  readonly cluster: string;
  /** The values to try, by control name. */
  readonly wanted: Wanted;
  /** The id of the page's element that has the controls. */
  readonly form: string;
  /**
   * Limits the job to a quick part. `bars` computes only the budget bars. `verdict` computes everything except the safe
   * node counts, which take long to find.
   */
  readonly stage: WhatIfStage | undefined;
}

/**
 * Caches the `WhatIf` of the most recent cluster. The files do not change while a slider is dragged, so the baseline of
 * the comparison is computed only once.
 */
let trialCache: { readonly inputs: readonly unknown[]; readonly trial: WhatIf } | undefined;

/**
 * Returns the HTML with which the report's *Capacity* tab shows the effect of the `wanted` values. Returns undefined if
 * the files lack the cluster.
 */
export function* whatIf(
  analysis: Analysis,
  { path, language, cluster: id, wanted, form, stage }: WhatIfJobParams,
): Generator<unknown, string | undefined> {
  const { today, files, clusters } = analysis;
  const cluster = clusters.find((candidate) => candidate.path === path && clusterId(candidate) === id);
  if (cluster === undefined) return undefined;
  const inputs = [path, id, language, today, ...files.map(({ parsed }) => parsed)];
  if (
    trialCache?.inputs.length !== inputs.length ||
    trialCache.inputs.some((input, index) => input !== inputs[index])
  )
    trialCache = { inputs, trial: new WhatIf(analysis, cluster, { language, today }) };
  const { trial } = trialCache;
  const view = { id: form, language, cluster: id };
  const budgets = stage === 'bars' ? yield* trial.budgeting(wanted) : undefined;
  if (budgets?.ok) return barsPart(budgets.result, view).text;
  const withSafeCounts = stage === undefined;
  // If `budgets` is set here, it holds a problem, which is shown instead of the comparison.
  const comparison = budgets ?? (yield* trial.comparing(wanted, withSafeCounts));
  const result = comparison.ok ? comparison.result : render(comparison.problem, language);
  return whatIfParts(trial.controls(), result, view).text;
}
