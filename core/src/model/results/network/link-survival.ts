/** Defines what `survive` says about the cut of each link between two sites. */

import type { Words } from '../../../base/messages/rendered';
import type { Interval } from '../../../base/units/quantity';

/** What the application sees while one link is cut, whichever member leads PD. */
export interface LinkSurvival {
  /** The ends in alphabetical order, such as `east:west`. */
  readonly between: string;
  /**
   * `ok` if service returns by itself, and `warning` if it does with a drawback, such as TiFlash's queries failing.
   * `unknown` if the answer depends on a location that no file gives.
   */
  readonly status: 'ok' | 'warning' | 'failed' | 'unknown';
  /** The share of the requests that keep failing, from the best to the worst place of PD's leader and of the schema's Region. */
  readonly failing: Interval;
  /** A few words for a table, such as `22 % or more of the queries fail`. */
  readonly effect: Words;
}

export interface WorstLink extends LinkSurvival {
  /** The name for people, such as `east–west`. */
  readonly title: string;
  /** True if no request would keep failing with `enable-forwarding` on every TiDB. */
  readonly isCuredByForwarding: boolean;
}

/** The part of the result of `survive` that is about links. It changes a mark only with `--require link`. */
export interface WithLinks {
  /** Each link between two sites. The list is empty for one site, and if no failure can be judged. */
  readonly links: readonly LinkSurvival[];
  /** Present with `network.links` in the plan, with several regions, with `all`, and with `--require link`. */
  readonly worstLink?: WorstLink;
}
