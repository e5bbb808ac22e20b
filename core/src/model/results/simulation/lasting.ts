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
  /** True if so many disks are lost that no restart gives every Region its quorum back. */
  readonly needsRecovery?: true;
}

/** The finding without which a failure would take no Region offline. */
export interface OutageMistake {
  readonly code: string;
  readonly message: Words;
  readonly path: string;
  /** The line, counted from 0. */
  readonly line: number;
  /** The title of the fix that keeps the quorums. */
  readonly fix: Words;
  /** The number of errors that the files have after that fix. */
  readonly errorsLeft: number;
}

/** What the result of a simulation says about its outages. */
export interface LastingOutages {
  /** The worst outage of at least a minute. Absent if there is none. */
  readonly outage?: OutageResult;
  readonly mistake?: OutageMistake;
  /**
   * How long no TiProxy is up, or null if none returns. It is absent if the plan says that applications use TiProxy,
   * because `outage` and `client` then count that time.
   */
  readonly withoutProxyMs?: number | null;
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
