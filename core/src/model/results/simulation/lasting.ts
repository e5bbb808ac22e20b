/** What lasts in a simulation. Its figures describe that, and not the seconds in which leaders are elected. */

import type { Words } from '../../../base/messages/rendered';

/** Elections and retries are over within this time. What takes longer is a state. */
export const lastingMs = 60_000;

/** An outage that lasts: Regions without a quorum, PD without a majority, or no TiDB server. */
export interface OutageResult {
  readonly what: 'quorums' | 'pd' | 'tidb' | 'tiproxy';
  /** Of the data that is offline, 0..1. */
  readonly share: number;
  readonly fromMs: number;
  /** Null where it does not end by itself. */
  readonly toMs: number | null;
  /** Which parts cause it, and what ends it. */
  readonly sentence: Words;
}

interface Span {
  readonly share: number;
  readonly fromMs: number;
  readonly toMs: number | null;
}

/** Of the spans that last, the one that costs most: share times duration. One without an end costs more than all others. */
export function worstLasting<One extends Span>(spans: readonly One[]): One | undefined {
  const durationMs = ({ fromMs, toMs }: Span) => (toMs ?? Number.POSITIVE_INFINITY) - fromMs;
  const cost = (span: Span) => span.share * durationMs(span);
  return spans
    .filter((span) => span.share > 0 && durationMs(span) >= lastingMs)
    .reduce<One | undefined>((worst, one) => (worst && cost(worst) >= cost(one) ? worst : one), undefined);
}

/** Of `client.errors`: the worst lasting share of requests that wait or fail. Undefined where all disturbances are short. */
export function lastingErrors(
  errors: readonly { readonly tMs: number; readonly share: number }[],
): Span | undefined {
  return worstLasting(
    errors.map(({ tMs, share }, at) => ({ share, fromMs: tMs, toMs: errors[at + 1]?.tMs ?? null })),
  );
}
