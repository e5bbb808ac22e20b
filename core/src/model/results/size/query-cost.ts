/** Defines the part of the answer of `size` that names the CPU time assumed for one query. */

import type { QueryClass, QueryRole } from '../../../base/facts/query-costs';
import type { Words } from '../../../base/messages/rendered';
import type { Interval } from '../../../base/units/quantity';

export interface QueryCost {
  /** The plan's `costPerQuery`, or what applies without it. */
  readonly class: QueryClass;
  /** The milliseconds of one core for one query, over all nodes of a role. A role whose CPU is measured is absent. */
  readonly ms: Readonly<Partial<Record<QueryRole, Interval>>>;
  /** The middle figures in words, with the kind of application that they assume. */
  readonly text: Words;
  /** The first of those figures, in a few words. */
  readonly brief: Words;
  /** TiDB's time with cached prepared statements. Absent if those are assumed, or if TiDB's CPU is measured. */
  readonly ifCached?: Words;
  /**
   * Present if fewer nodes would be ordered for cheaper queries. It names the assumed time, what cached prepared
   * statements would change, and how to measure.
   */
  readonly doubt?: Words;
}
