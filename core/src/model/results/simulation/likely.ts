/** Defines the verdict of a simulation if the guessed zones are right. */

import type { SiteReach, WithCut } from '../network/cut-result';
import type { AnswerOutcome, Condition, OutcomeStatus } from '../outcome';

export interface WithLikely {
  /** Present only on request, and only if a guess matters to the run. */
  readonly likely?: {
    readonly outcome: AnswerOutcome;
    /** The mark of each of `cut.sites`. */
    readonly sites: readonly OutcomeStatus[];
    /** The troubles of the verdict that `outcome` may replace, from `troublesOf`. */
    readonly replaces: string;
  };
}

/** Returns a key for the conditions of a verdict that do not hold. */
export function troublesOf({
  conditions,
}: {
  readonly conditions: readonly Omit<Condition, 'reason'>[];
}): string {
  return JSON.stringify(
    conditions.flatMap(({ what, status, rests }) => (status === 'ok' ? [] : [what, status, rests])),
  );
}

/**
 * Returns the verdict that holds if the guessed zones are right. The result's
 * own verdict stays if it is known, or if the files have added a trouble, such as a value that cannot be read.
 */
export function likelyVerdict({
  outcome,
  likely,
}: WithLikely & { readonly outcome: AnswerOutcome }): AnswerOutcome {
  return outcome.status === 'unknown' && likely?.replaces === troublesOf(outcome) ? likely.outcome : outcome;
}

/**
 * Returns the colour of a verdict. A guess proves nothing, so the mark stays that of the command line, but a trouble
 * that the guess shows keeps its colour.
 */
export function colourOf(result: Parameters<typeof likelyVerdict>[0]): OutcomeStatus {
  const { status } = likelyVerdict(result);
  return status === 'ok' ? result.outcome.status : status;
}

/** Returns the sites behind a cut, with the marks that hold if the guess is right. */
export function likelySites({ cut, likely }: WithCut & WithLikely): SiteReach[] {
  return cut?.sites.map((site, index) => ({ ...site, status: likely?.sites[index] ?? site.status })) ?? [];
}
