/** Defines the days by which something must be ordered and be there. */

import type { Words } from '../../../base/messages/rendered';
import type { Component } from '../resource';

/** Both figures count from today, which is 0. They are negative if the day has passed. */
export interface Deadline {
  /** The last day on which the nodes are enough. It is never before the day of the plan's figures. */
  readonly daysLeft: number;
  /** That day less `objectives.leadTime`. */
  readonly daysToOrder: number;
}

/** The dates of one purchase, as ISO days. All are null if today's date is unknown. */
export interface PurchaseDates {
  /** The last day on which the cluster is enough without it. */
  readonly neededBy: string | null;
  /** `neededBy` at the high end of the growth. */
  readonly earliest: string | null;
  /** `neededBy` less the lead time. It may have passed. */
  readonly orderBy: string | null;
  /** The last day on which nodes without data are needed. Null if they stay. */
  readonly until: string | null;
}

/** Says which amounts an answer uses, if the plan's figures are from an earlier day. */
export interface Expected {
  /** Today's data and space on disk as multiples of the stated ones. */
  readonly dataFactor: number;
  readonly storageFactor: number;
  /** The stated and the expected amounts, with the day. */
  readonly sentence: Words;
  /** True if the expected amounts are within 1 % of the stated ones, and decide nothing. `sentence` then has only the stated ones. */
  readonly isAlike?: boolean;
  /** Says to measure again. Present if only the expected amounts show that the nodes are too few today. */
  readonly advice?: Words;
}

/** The nodes with placeholder addresses. */
export interface OnOrder {
  readonly nodes: readonly { readonly component: Component; readonly count: number }[];
  /** The last day on which the running nodes are enough without them. Null if no such day is in sight. */
  readonly neededBy: string | null;
  /** Those that are due before the next order of the files, the earliest first. The headline then names the first. */
  readonly dueFirst: readonly (Pick<PurchaseDates, 'orderBy' | 'neededBy'> & {
    readonly component: Component;
    readonly what: Words;
  })[];
  readonly sentence: Words;
}
