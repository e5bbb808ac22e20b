/** Computes the prospects of a cluster for *What if*: what it survives, how long it lasts and what it costs. */

import { judgingObjectives } from '../../answers/objectives/objectives';
import { monthlyPrice } from '../../answers/size/bill';
import { noSpareStore } from '../../answers/size/listed';
import { quickSize } from '../../answers/size/quick-size';
import { survivalOutcome } from '../../answers/survive/survive';
import { type Language, render } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { errorsFirst, withErrors } from '../../check/errors-first';
import type { Cluster } from '../../input/cluster/cluster';
import { currencyOf } from '../../input/formats/plan/plan';
import { type Description, describeCluster } from '../../model/description/describe';
import type { AnswerOutcome } from '../../model/results/outcome';
import type { OverallVerdict } from '../../model/results/report';
import type { QuickSizeResult } from '../../model/results/size-result';
import type { Workspace } from '../../workspace/workspace';
import { capacityVerdict, objectiveVerdict, overallVerdict } from '../overall';

export interface Prospects extends Capacity {
  /** The verdict of `survive`. */
  readonly survival: AnswerOutcome;
  /** The overall verdict, as on the first lens. It leaves out `objectives.rto`, which would need a simulation. */
  readonly overall: OverallVerdict;
  /** The warning that no store is spare for a repair, if that is so. */
  readonly noSpare?: string | undefined;
}

export interface Capacity {
  /** The short result of `size`. Null if no number of nodes is enough. */
  readonly size: QuickSizeResult | null;
  /** The reason why `size` is null. */
  readonly sizeProblem?: string;
  /** The monthly cost, as in the bill of `size`. Null if a machine has no price. */
  readonly cost: number | null;
  readonly currency: string;
}

export interface ProspectOptions {
  readonly language: Language;
  /** Today's date, such as `2027-06-30`. Without it, months are counted from now instead of named. */
  readonly today?: string | undefined;
  /** True to extend the growth curve beyond its last point, in the field `sequel`. */
  readonly withSequel?: boolean;
}

/** Returns the answers of `survive` and `size`, and the overall verdict, for one cluster of a workspace. */
export function* prospectsOf(
  cluster: Cluster,
  workspace: Workspace,
  options: ProspectOptions,
): Steps<Prospects> {
  const { language } = options;
  const described = describeCluster(cluster, workspace.plans.get(cluster));
  const outcome = yield* survivalOutcome(described, language);
  const capacity = yield* capacityOf(described, options);
  const noSpare = noSpareStore(described);
  const judged = yield* judgingObjectives(described, 0, { depth: 'sample' });
  const parts = {
    survival: outcome,
    capacity: capacity.size
      ? capacityVerdict(described, { ok: true, result: capacity.size }, language)
      : undefined,
    objectives: judged.map((one) => objectiveVerdict(described, one, outcome, language)),
  };
  return {
    ...capacity,
    overall: overallVerdict(parts, cluster, workspace, language),
    ...(noSpare && { noSpare: render(noSpare, language) }),
    survival: errorsFirst(outcome, cluster, workspace, language),
    size: capacity.size && withErrors(capacity.size, cluster, workspace, language),
  };
}

/** Returns the capacity and the cost of a cluster, regardless of errors in its files. */
export function* capacityOf(described: Description, options: ProspectOptions): Steps<Capacity> {
  yield;
  const size = quickSize(described, options);
  yield;
  return {
    size: size.ok ? size.result : null,
    ...(!size.ok && { sizeProblem: render(size.problem, options.language) }),
    cost: monthlyPrice(described) ?? null,
    currency: currencyOf(described.demand.subject.plan),
  };
}
