/**
 * Finds the lasting outages of a simulation. Its figures describe these, and not the seconds in which leaders are
 * elected.
 */

import type { Words } from '../../../base/messages/rendered';

/** The duration from which a disturbance counts as lasting. Elections and retries end sooner. */
export const lastingMs = 60_000;

/** An outage that lasts: Regions without a quorum, PD without a majority, or no TiDB server. */
export interface OutageResult {
  readonly what: 'quorums' | 'pd' | 'tidb' | 'tiproxy';
  /** The fraction of the data that is offline, from 0 to 1. */
  readonly share: number;
  readonly fromMs: number;
  /** Null if the outage does not end by itself. */
  readonly toMs: number | null;
  /** A sentence on which parts cause the outage, and what ends it. */
  readonly sentence: Words;
}

interface Span {
  readonly share: number;
  readonly fromMs: number;
  readonly toMs: number | null;
}

/** Returns the lasting span with the highest share times duration. A span without an end is worse than all that end. */
export function worstLasting<One extends Span>(spans: readonly One[]): One | undefined {
  const durationMs = ({ fromMs, toMs }: Span) => (toMs ?? Number.POSITIVE_INFINITY) - fromMs;
  const cost = (span: Span) => span.share * durationMs(span);
  return spans
    .filter((span) => span.share > 0 && durationMs(span) >= lastingMs)
    .reduce<One | undefined>((worst, one) => (worst && cost(worst) >= cost(one) ? worst : one), undefined);
}

/** Returns the worst lasting span of `client.errors`, or undefined if all disturbances are short. */
export function lastingErrors(
  errors: readonly { readonly tMs: number; readonly share: number }[],
): Span | undefined {
  return worstLasting(
    errors.map(({ tMs, share }, at) => ({ share, fromMs: tMs, toMs: errors[at + 1]?.tMs ?? null })),
  );
}
