import { lazyFields, withFields } from '#core/base/collections/lazy-fields';
import { call } from '#core/commands/library/call';
import { answerWith } from '#core/commands/library/open';
import { size as wholeSize } from '#core/index';
import { reasonOf } from '#core/present/screen';
import { sizeSummary } from '#core/present/summaries/size';
import { size as lazySize } from './command';

/** Gives the answer of the library's `size`, but computes a costly field only if a test reads it. */
export const size: typeof wholeSize = (files, options = {}) => {
  if (options.onStep) return wholeSize(files, options);
  const answer = call('size', [files], options, (valid) =>
    answerWith(files, 'capacity', valid, (prepared) => lazySize(prepared, valid)),
  );
  if (!answer.ok) return answer;
  const { result } = answer;
  const { language = 'en' } = options;
  // The summary reads the remedies, so the reason is as costly as the headline.
  const reason = lazyFields({
    reason: () => reasonOf(sizeSummary(result, { language }), language) || undefined,
  });
  return { ok: true, result: withFields(result, { outcome: withFields(result.outcome, reason) }) };
};
