/** Defines the two clusters that a change compares. */

import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import type { Description } from '../../model/description/describe';

/** One side of a change: today's cluster or the wanted cluster. */
export interface ChangeSide {
  readonly cluster: Cluster;
  readonly described: Description;
  /** The side's own plan, or else the plan of the other side. */
  readonly plan: Plan | undefined;
}

export interface Sides {
  readonly today: ChangeSide;
  readonly wanted: ChangeSide;
  /** True if the wanted cluster has a plan of its own, and does not just keep today's. */
  readonly hasNewPlan: boolean;
  /** Describes the wanted cluster as it will run: with today's load, and with the dumps that remain true. */
  readonly end: () => Description;
}
