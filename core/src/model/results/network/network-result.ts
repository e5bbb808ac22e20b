/** Defines the result of `regionwise network`: what each site waits for, and what each link carries. Times are in ms. */

import type { Words } from '../../../base/messages/rendered';
import type { Interval } from '../../../base/units/quantity';
import type { Hop, RequestKind } from '../../network/hops';
import type { NextStep } from '../next-step';
import type { Warned } from '../results';
import type { Remarked } from '../statements/remark';

export interface NetworkResult extends Warned, Remarked {
  readonly schema: 'regionwise/network/1';
  readonly cluster: string;
  readonly path: string;
  /** The failure domains that `--down` names. */
  readonly down: readonly string[];
  /** The number of sites. If there are more than 12, `sites` and `links` cover only 12, and `leaders` is empty. */
  readonly siteCount: number;
  /** The mean waits of the application. Null if service stops. */
  readonly application: WaitsBySite | null;
  /** Each site with a TiDB. Empty if service stops. */
  readonly sites: readonly SiteWaits[];
  readonly links: readonly LinkResult[];
  /** The application's waits if TiKV's and PD's leaders were kept at each site, the fastest write first. */
  readonly leaders: readonly LeadersResult[];
  /** Absent unless another place for the leaders makes a write faster by a fifth, and by at least 2 ms. */
  readonly advice?: LeaderAdvice;
  readonly assumptions: readonly Words[];
}

export interface WaitsBySite extends Omit<LeadersResult, 'site'> {
  /** The sites whose TiDB the application uses. */
  readonly sites: readonly string[];
  readonly sentence: Words;
}

/** A better place for the leaders. Without `workload.zone`, the waits are those of the TiDB in that place. */
export interface LeaderAdvice extends Partial<Pick<NextStep, 'setup' | 'commands'>> {
  /** The name of a site, or of a region. */
  readonly site: string;
  /** The edit that was tried, such as `leaders zone=z1`. Null if `commands` or `byHand` say what to do instead. */
  readonly edit: string | null;
  readonly readMs: number;
  readonly writeMs: number;
  /** The promise, with its condition. */
  readonly sentence: Words;
  /** What the move costs, in whole sentences. */
  readonly price: readonly Words[];
  readonly byHand?: Words;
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
  /** The stated bytes per second in each direction, or null. */
  readonly bandwidth: number | null;
  /** The traffic as a share of the bandwidth. Null if either is unknown. */
  readonly use: number | null;
}

export interface LeadersResult {
  readonly site: string;
  readonly readMs: number;
  readonly writeMs: number;
  /** The waits after the worst loss of one site that service survives. Null if there is none, and with `--down`. */
  readonly afterLoss: { readonly site: string; readonly readMs: number; readonly writeMs: number } | null;
}
