/** Defines what the saved page of `compare` tells the person who decides. It is not part of the JSON. */

import type { Words } from '../../../base/messages/rendered';

/** One reason why the bill of an option differs from today's. */
export interface BalanceLine {
  /** `change` is a machine that stays with other hardware or another price, or a service such as traffic. */
  readonly kind: 'buy' | 'giveUp' | 'change';
  readonly item: Words;
  /** The number of machines. Absent for a service. */
  readonly count?: number;
  readonly places?: Words;
  /** What the line adds to the bill, in whole units of the currency. Null if the two bills cannot be compared. */
  readonly costPerMonth: number | null;
  /** The one-time price of new machines. A machine that is given up brings none back. */
  readonly costOnce: number;
}

/** One point of a brief. Options that make the same point give it the same id. */
export interface BriefPoint {
  readonly id: string;
  readonly text: string;
}

export interface OptionBrief {
  /** Sentences on the data, the queries and the failure to survive. Empty if the files state none. */
  readonly workload: string;
  /** The lines add up to the difference between the option's cost and today's. */
  readonly balance: readonly BalanceLine[];
  /** What the edits had to assume or leave open, and what limits the comparison. */
  readonly caveats: readonly BriefPoint[];
  /** What the verdicts, the latency and the cost rest on. */
  readonly assumptions: readonly BriefPoint[];
}
