/** Finishes an answer for the library and for JSON: its verdict gets the reason that a screen shows below the headline. */

import { withFields } from '../../base/collections/lazy-fields';
import type { Language } from '../../base/messages/message';
import { unpublished } from '../../base/messages/rendered';
import type { Headline } from '../../model/results/outcome';
import { reasonOf } from '../../present/screen';
import type { Summary } from '../../present/summary';
import type { CommonOptions, Outcome } from './types';

interface Answered {
  readonly outcome: Headline;
}

/** Returns the answer with `outcome.reason`. Its remarks stay readable for a summary, but no copy gets them. */
export function published<Result extends Answered>(
  result: Result,
  summary: Summary,
  language: Language,
): Result {
  const reason = reasonOf(summary, language);
  const { status, headline, ...rest } = result.outcome;
  const outcome = { status, headline, ...(reason && { reason }), ...rest };
  return withHiddenRemarks(withFields(result, { outcome: withHiddenRemarks(outcome) }));
}

function withHiddenRemarks<Holder extends object>(holder: Holder): Holder {
  return unpublished in holder ? Object.defineProperty(holder, unpublished, { enumerable: false }) : holder;
}

/** Works like `published` for the answer of a library call. `summarize` is the command's summary. */
export function publishedAnswer<Result extends Answered>(
  answer: Outcome<Result>,
  options: CommonOptions | undefined,
  summarize: (result: Result, options: { readonly language: Language }) => Summary,
): Outcome<Result> {
  if (!answer.ok) return answer;
  const language = options?.language ?? 'en';
  return { ok: true, result: published(answer.result, summarize(answer.result, { language }), language) };
}

/** Returns the options with an `onStep` whose previews are published as the answer will be. */
export function withPublishedPreviews<
  Result extends Answered,
  Options extends CommonOptions & { readonly onStep?: (share?: number, preview?: Result) => void },
>(
  options: Options,
  summarize: (result: Result, options: { readonly language: Language }) => Summary,
): Options {
  const { onStep, language = 'en' } = options;
  if (onStep === undefined) return options;
  const publish = (preview: Result) => published(preview, summarize(preview, { language }), language);
  return {
    ...options,
    onStep: (share?: number, preview?: Result) => onStep(share, preview && publish(preview)),
  };
}
