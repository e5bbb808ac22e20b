import { render } from '#core/base';
import type { Analysis } from '#core/check';
import { WhatIf } from '#core/commands';
import type { Wanted } from '#core/generate';
import { clusterId } from '#core/input';
import type { WhatIfStage } from '../../protocol/what-if';
import { barsPart, whatIfParts } from '../../report/capacity/what-if';
import type { Asked } from './asked';

export interface WhatIfAsked extends Asked {
  /** The id of a cluster in the file at `path`. */
  readonly cluster: string;
  readonly wanted: Wanted;
  readonly form: string;
  readonly stage: WhatIfStage | undefined;
}

/** A cache for the most recent cluster. Its files do not change while a slider is dragged, so "before" is computed once. */
let last: { readonly basis: readonly unknown[]; readonly trial: WhatIf } | undefined;

/** Returns the markup of the *Capacity* tab's parts for other values, or undefined if the files lack the cluster. */
export function* whatIf(
  analysis: Analysis,
  { path, language, cluster: id, wanted, form, stage }: WhatIfAsked,
): Generator<unknown, string | undefined> {
  const { today, files, clusters } = analysis;
  const cluster = clusters.find((one) => one.path === path && clusterId(one) === id);
  if (cluster === undefined) return undefined;
  const basis = [path, id, language, today, ...files.map(({ parsed }) => parsed)];
  if (last?.basis.length !== basis.length || last.basis.some((part, at) => part !== basis[at]))
    last = { basis, trial: new WhatIf(analysis, cluster, { language, today }) };
  const { trial } = last;
  const view = { id: form, language, cluster: id };
  const budgets = stage === 'bars' ? yield* trial.budgeting(wanted) : undefined;
  if (budgets?.ok) return barsPart(budgets.result, view).text;
  const compared = budgets ?? (yield* trial.comparing(wanted, stage === undefined));
  const result = compared.ok ? compared.result : render(compared.problem, language);
  return whatIfParts(trial.controls(), result, view).text;
}
