import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import type { Description } from '../../model/description/describe';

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
