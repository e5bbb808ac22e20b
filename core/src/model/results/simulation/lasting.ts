/**
 * Finds the lasting outages of a simulation. A result's outage figures describe only these, and not the few seconds
 * in which leaders are elected.
 */

import type { Words } from '../../../base/messages/rendered';

/** The duration from which a disturbance counts as lasting. Elections and retries end sooner. */
export const lastingMs = 60_000;

/** An outage that lasts: Regions without a quorum, PD without a majority, or no TiDB server or TiProxy. */
export interface OutageResult {
  readonly what: 'quorums' | 'pd' | 'tidb' | 'tiproxy';
  /** The fraction of the data that is offline, from 0 to 1. */
  readonly share: number;
  readonly fromMs: number;
  /** Null if the outage does not end by itself. */
  readonly toMs: number | null;
  /** A sentence on which failed nodes or domains cause the outage, and what ends it. */
  readonly sentence: Words;
}

/** A time span in which some `share` of the data or of the requests is affected. `toMs` is null if it does not end. */
interface Span {
  readonly share: number;
  readonly fromMs: number;
  readonly toMs: number | null;
}

/** Returns the lasting span with the highest `share * duration`. An endless span is worse than any other. */
export function worstLasting<AnySpan extends Span>(spans: readonly AnySpan[]): AnySpan | undefined {
  const durationMs = ({ fromMs, toMs }: Span) => (toMs ?? Number.POSITIVE_INFINITY) - fromMs;
  const cost = (span: Span) => span.share * durationMs(span);
  return spans
    .filter((span) => span.share > 0 && durationMs(span) >= lastingMs)
    .reduce<AnySpan | undefined>(
      (worst, span) => (worst && cost(worst) >= cost(span) ? worst : span),
      undefined,
    );
}

/**
 * Returns the worst lasting span of failing requests, or undefined if all are short. Each entry of `errors` gives the
 * fraction that fails from `tMs` until the next entry.
 */
export function lastingErrors(
  errors: readonly { readonly tMs: number; readonly share: number }[],
): Span | undefined {
  return worstLasting(
    errors.map(({ tMs, share }, index) => ({ share, fromMs: tMs, toMs: errors[index + 1]?.tMs ?? null })),
  );
}
