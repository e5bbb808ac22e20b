/** Computes the prospects of a cluster for *What if*: what it survives, how long it lasts and what it costs. */

import { noSpareStore } from '../../answers/size/listed';
import { monthlyPrice } from '../../answers/size/prices/bill';
import { quickSizing } from '../../answers/size/quick-size';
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
import { judgingParts, overallVerdict } from '../overall';

export interface Prospects extends Capacity {
  /** The verdict of `survive`. */
  readonly survival: AnswerOutcome;
  /** The overall verdict, which the first lens of the cluster's file shows too. */
  readonly overall: OverallVerdict;
  /** The warning that no store is spare to rebuild the copies of a lost store. Undefined if one is spare. */
  readonly noSpare?: string | undefined;
}

export interface Capacity {
  /** The result of the `size` command, without its slow parts. */
  readonly size: QuickSizeResult;
  /** The monthly cost of the cluster, in `currency`. Null if a machine has no price. */
  readonly cost: number | null;
  readonly currency: string;
}

export interface ProspectOptions {
  readonly language: Language;
  /** Today's date, such as `2027-06-30`. Without it, months are counted from now instead of named. */
  readonly today?: string | undefined;
  /** True to extend the growth curve beyond its last point. The curve's field `sequel` then has the further points. */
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
  yield;
  const size = yield* quickSizing(described, options);
  yield;
  const verdictParts = yield* judgingParts(described, 'simulation', options, size);
  const capacity = capacityWith(described, size);
  const noSpareWarning = noSpareStore(described);
  return {
    ...capacity,
    overall: overallVerdict(verdictParts, cluster, workspace, language),
    ...(noSpareWarning && { noSpare: render(noSpareWarning, language) }),
    // Errors in the files qualify both answers.
    survival: errorsFirst(verdictParts.survival, cluster, workspace, language),
    size: withErrors(size, cluster, workspace, language),
  };
}

/** Returns the capacity and the cost of a cluster, regardless of errors in its files. Each `yield` lets the caller pause. */
export function* capacityOf(described: Description, options: ProspectOptions): Steps<Capacity> {
  yield;
  const size = yield* quickSizing(described, options);
  yield;
  return capacityWith(described, size);
}

function capacityWith(described: Description, size: QuickSizeResult): Capacity {
  return {
    size,
    cost: monthlyPrice(described) ?? null,
    currency: currencyOf(described.demand.subject.plan),
  };
}
