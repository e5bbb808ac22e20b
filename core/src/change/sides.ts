import type { Cluster } from '../cluster/cluster';
import type { Description } from '../description/describe';
import type { Plan } from '../formats/plan/plan';

/** One state of the cluster. */
export interface Side {
  readonly cluster: Cluster;
  readonly description: Description;
  /** Its own, or else that of the other side. */
  readonly plan: Plan | undefined;
  readonly hasOwnPlan: boolean;
}

export interface Sides {
  readonly today: Side;
  readonly wanted: Side;
}
