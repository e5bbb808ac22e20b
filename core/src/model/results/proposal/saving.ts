/** Defines the saving in the JSON of `size`: how far a cluster that is too large can shrink. */

import type { Words } from '../../../base/messages/rendered';
import type { Component } from '../resource';

export interface Saving {
  /** The edits that remove the spare nodes, as `compare --edit` takes them. */
  readonly edits: readonly string[];
  /** The components that can shrink, each with the fewest nodes that may remain. */
  readonly nodes: readonly { readonly component: Component; readonly count: number }[];
  /** The sum that is saved. Null without prices. */
  readonly costPerMonth: number | null;
  /** Says which nodes would be enough, and what that saves. */
  readonly sentence: Words;
  /** What to measure before any node is removed, with the plan's keys for it. Null if the load is measured. */
  readonly measureFirst: { readonly keys: readonly string[]; readonly sentence: Words } | null;
}

/** Returns the number of nodes that a saving leaves, or undefined if it does not shrink the component. */
export function countAfter(saving: Saving | null | undefined, component: Component): number | undefined {
  return saving?.nodes.find((one) => one.component === component)?.count;
}
