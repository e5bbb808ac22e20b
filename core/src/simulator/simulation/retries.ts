/** How a TiDB server finds the new leader of a Region. Source: tikv/client-go, its Region cache and back-off. */

import type { RandomStream } from '../../base/random';
import { type Loss, noticedMs } from '../../engines/elections/questions';
import type { TimeRange } from '../../model/results/results';
import type { Gap } from './gaps';

/** Pauses between the tries of a request double up to a cap, and half of each is random. A request gives up after the budget. */
export const backOff = { firstMs: 100, capMs: 2000, budgetMs: 20_000 };

/** A store that keeps its connections open fails a request only by this timeout; then a probe finds it dead. */
const requestTimeoutMs = 30_000;

/** Until TiDB stops trusting the leader in its Region cache. */
function staleRouteMs(loss: Loss, random: RandomStream): number {
  const [from, to] = noticedMs[loss];
  return loss === 'hang' ? requestTimeoutMs : from + random.below(to - from);
}

/**
 * When requests for a Region succeed again, in ms of the play. `low`: as soon as it has a leader. `mid`: at the first
 * retry after that. `high`: after a whole back-off budget, as under load.
 *
 * A Region that sleeps through the hang of its leader wakes with its third check for stale peers. Nothing tells when
 * the first is due, so `low` is two intervals of `staleCheckMs`: 10 to 15 min by default. tikv/tikv#16368 measured 13.
 */
export function servedMs(
  { fromMs, toMs, loss, backMs, isElection }: Gap,
  staleCheckMs: number,
  random: RandomStream,
): TimeRange {
  let tryMs = Math.max(Math.min(backMs, fromMs + staleRouteMs(loss, random)), toMs - backOff.budgetMs);
  for (let pauseMs = backOff.firstMs; tryMs < toMs; pauseMs = Math.min(backOff.capMs, 2 * pauseMs)) {
    tryMs += pauseMs / 2 + random.below(pauseMs / 2);
  }
  const low = loss === 'hang' && isElection ? Math.min(toMs, fromMs + 2 * staleCheckMs) : toMs;
  return { low, mid: tryMs, high: Math.max(tryMs, (loss === 'hang' ? tryMs : toMs) + backOff.budgetMs) };
}
