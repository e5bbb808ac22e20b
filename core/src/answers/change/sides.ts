/** Defines the two clusters that a change compares. */

import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import type { Description } from '../../model/description/describe';

/** One side of a change: today's cluster or the wanted cluster. */
export interface Side {
  readonly cluster: Cluster;
  readonly description: Description;
  /** The side's own plan, or else the plan of the other side. */
  readonly plan: Plan | undefined;
  readonly hasOwnPlan: boolean;
}

export interface Sides {
  readonly today: Side;
  readonly wanted: Side;
}
