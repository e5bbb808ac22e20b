/** Defines the result of `regionwise network`: what each site waits for, and what each link carries. Times are in ms. */

import type { Interval } from '../../../base/units/quantity';
import type { Hop, RequestKind } from '../../network/hops';
import type { AnswerOutcome } from '../outcome';

export interface NetworkResult {
  readonly schema: 'regionwise/network/1';
  readonly outcome: AnswerOutcome;
  /** Each site with a TiDB. */
  readonly sites: readonly SiteWaits[];
  readonly links: readonly LinkResult[];
  /** The application's waits if TiKV's and PD's leaders were kept at each site, the fastest write first. */
  readonly leaders: readonly LeadersResult[];
}

export interface SiteWaits {
  readonly site: string;
  readonly waits: readonly {
    readonly kind: RequestKind;
    /** The middle is the mean over the places of the leaders. The ends are those of the best and of the worst place. */
    readonly ms: Interval;
    /** They add up to the middle. */
    readonly hops: readonly { readonly what: Hop['what']; readonly ms: number }[];
  }[];
}

export interface LinkResult {
  /** `A:B`, in alphabetical order. */
  readonly between: string;
  readonly roundTripMs: number;
  /** True if no file states the round trip. */
  readonly assumed: boolean;
  /** The traffic in the busier direction. Null without a workload. */
  readonly bytesPerSecond: Interval | null;
  /** The traffic as a share of the bandwidth. Null if either is unknown. */
  readonly use: number | null;
}

export interface LeadersResult {
  readonly site: string;
  readonly readMs: number;
  readonly writeMs: number;
}
