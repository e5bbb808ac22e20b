/** Defines the key `client` in the JSON of the `simulate` command. */

/** What an application sees. */
export interface ClientResult {
  /** The time at which requests succeed again as before. Null if they never do. */
  readonly recoveredMs: TimeRange | null;
  /**
   * The high estimate of the longest interruption, which `objectives.rto` limits. With only one failure, it equals
   * `recoveredMs.high`.
   */
  readonly longestMs: number | null;
  /**
   * The fraction of the requests that fail or wait over a second. It has one entry for the failure and one per later
   * change.
   */
  readonly errors: readonly { readonly tMs: number; readonly share: number }[];
  /** True if the requests in `errors` only wait: by the middle estimate, service returns before TiDB stops retrying. */
  readonly isWaiting?: true;
  /**
   * True if PD members fail and the leader is unknown. `errors` and the middle estimate then assume that the leader
   * fails.
   */
  readonly isPdLeaderAssumed?: true;
}

/** Milliseconds from the failure; 80 % of comparable clusters lie between `low` and `high`. */
export interface TimeRange {
  readonly low: number;
  readonly mid: number;
  readonly high: number;
}
