/** Models how a TiDB server finds a Region's new leader. Source: tikv/client-go, its Region cache and back-off. */

import type { RandomStream } from '../../base/random';
import { leaderRetryLimitMs } from '../../engines/elections/hang';
import { lossNoticeRangeMs, type StoreFailure } from '../../engines/elections/questions';
import { defaultKeepalive, electionRange, type RaftstoreSettings } from '../../engines/raft/tikv/settings';
import type { Description } from '../../model/description/describe';
import type { TimeRange } from '../../model/results/results';
import type { Gap } from './gaps';

/**
 * The client's back-off. The pause between tries doubles up to `capMs`, and half of each pause is random. `budgetMs`
 * limits the total of a read's pauses.
 */
export const backOff = { firstMs: 100, capMs: 2000, budgetMs: 20_000 };

/**
 * How long a request waits before it fails. TiDB multiplies the budget by `tidb_backoff_weight`, which defaults to 2.
 * Source: tikv/client-go, getMaxBackoff and DefBackOffWeight.
 */
export const requestFailsAfterMs = 2 * backOff.budgetMs;

/** Returns the time from the loss of a leader until TiDB stops sending requests to it. TiDB sends its own pings. */
function staleRouteMs(loss: StoreFailure, { requests }: Description, random: RandomStream): number {
  const [minMs, maxMs] = lossNoticeRangeMs(loss, defaultKeepalive);
  return loss === 'hang' ? requests.hang.requestMs : minMs + random.below(maxMs - minMs);
}

/**
 * Returns the longest wait that a hang can cause. If neither a request nor PD wakes enough voters, a Region
 * hibernates until its third stale-peer check, 15 min by default. tikv/tikv#16368 measured 13 min, and #18916 more
 * than 10.
 */
function longestHangMs(settings: RaftstoreSettings): number {
  const { hibernateRegions, staleCheckMs, baseTickMs } = settings;
  const electedMs = (hibernateRegions ? 3 * staleCheckMs : 0) + electionRange(settings)[1] * baseTickMs;
  return Math.max(leaderRetryLimitMs, electedMs);
}

/**
 * Returns the simulated time at which requests succeed again after a gap, during which their Region had no leader.
 * - `low`: the end of the election, capped at the median over the Regions. An application that uses only a few Regions
 *   does not wait for the slowest election.
 * - `mid`: the first retry after the election.
 * - `high`: allows for a whole back-off budget more, which requests may use up under load.
 */
export function servedMs(gap: Gap, described: Description, random: RandomStream): TimeRange {
  const { fromMs, loss, leaderBackMs, hasKeptQuorum } = gap;
  const electedMs = Math.min(gap.toMs, gap.wokenEndMs);
  const routeDroppedMs = Math.min(leaderBackMs, fromMs + staleRouteMs(loss, described, random));
  let tryMs = Math.max(routeDroppedMs, electedMs - backOff.budgetMs);
  for (let pauseMs = backOff.firstMs; tryMs < electedMs; pauseMs = Math.min(backOff.capMs, 2 * pauseMs)) {
    tryMs += pauseMs / 2 + random.below(pauseMs / 2);
  }
  const hangEndMs = hasKeptQuorum ? Math.min(leaderBackMs, fromMs + longestHangMs(described.raftstore)) : 0;
  const latestMs = loss === 'hang' ? Math.max(tryMs, hangEndMs) : electedMs;
  return {
    low: Math.min(electedMs, gap.medianEndMs),
    mid: tryMs,
    high: Math.max(tryMs, latestMs + backOff.budgetMs),
  };
}
