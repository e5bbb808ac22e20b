/** How a TiDB server finds the new leader of a Region. Source: tikv/client-go, its Region cache and back-off. */

import type { RandomStream } from '../../base/random';
import { leaderExhaustedMs } from '../../engines/elections/hang';
import { type Loss, noticedMs } from '../../engines/elections/questions';
import { electionRange, type RaftstoreSettings } from '../../engines/raft/tikv/settings';
import type { Description } from '../../model/description/describe';
import type { TimeRange } from '../../model/results/results';
import type { Gap } from './gaps';

/** Pauses between the tries of a request double up to a cap, and half of each is random. A request gives up after the budget. */
export const backOff = { firstMs: 100, capMs: 2000, budgetMs: 20_000 };

/**
 * A request waits for so long before it returns an error: the budget of a read, which `tidb_backoff_weight` doubles by
 * default. Source: tikv/client-go, getMaxBackoff and DefBackOffWeight.
 */
export const givesUpMs = 2 * backOff.budgetMs;

/** Until TiDB stops trusting the leader in its Region cache. */
function staleRouteMs(loss: Loss, { requests }: Description, random: RandomStream): number {
  const [from, to] = noticedMs[loss];
  return loss === 'hang' ? requests.hang.requestMs : from + random.below(to - from);
}

/**
 * How long a hang can keep requests waiting. If neither a request nor PD wakes enough of its voters, a Region sleeps
 * until its third check for stale peers: 15 min by default. tikv/tikv#16368 measured 13, and #18916 more than 10.
 */
function longestHangMs(settings: RaftstoreSettings): number {
  const { hibernateRegions, staleCheckMs, baseTickMs } = settings;
  const electedMs = (hibernateRegions ? 3 * staleCheckMs : 0) + electionRange(settings)[1] * baseTickMs;
  return Math.max(leaderExhaustedMs, electedMs);
}

/**
 * When requests for a Region succeed again, in ms of the simulation. `mid`: at the first retry after it has a leader.
 * `high`: after a whole back-off budget, as under load. `low`: at the election, and with the median election at the
 * latest, since an application that uses a few Regions does not wait for the slowest of all.
 */
export function servedMs(gap: Gap, cluster: Description, random: RandomStream): TimeRange {
  const { fromMs, loss, backMs, isElection } = gap;
  const toMs = Math.min(gap.toMs, gap.askedMs);
  const leavesMs = Math.min(backMs, fromMs + staleRouteMs(loss, cluster, random));
  let tryMs = Math.max(leavesMs, toMs - backOff.budgetMs);
  for (let pauseMs = backOff.firstMs; tryMs < toMs; pauseMs = Math.min(backOff.capMs, 2 * pauseMs)) {
    tryMs += pauseMs / 2 + random.below(pauseMs / 2);
  }
  const stuckMs = isElection ? Math.min(backMs, fromMs + longestHangMs(cluster.raftstore)) : 0;
  const latestMs = loss === 'hang' ? Math.max(tryMs, stuckMs) : toMs;
  return { low: Math.min(toMs, gap.halfMs), mid: tryMs, high: Math.max(tryMs, latestMs + backOff.budgetMs) };
}
