import { lazyFields, withFields } from '#core/base/collections/lazy-fields';
import { once } from '#core/base/collections/remembered';
import { openWithFlags, sizeAnswer, sizeProposal, size as wholeSize } from '#core/commands/size';

/**
 * Gives the answer of the command `size`, but tries the remedies only if a test reads them or the headline, which may
 * name one. They take most of the time for a cluster that is too small.
 */
export const size: typeof wholeSize = (files, options) => {
  if (options.onStep) return wholeSize(files, options);
  const proposal = openWithFlags(files, options, options.flags);
  if (!proposal.ok) return proposal;
  const answer = sizeAnswer(proposal.result, options);
  if (!answer.ok) return answer;
  const whole = once(() => {
    const found = sizeProposal(proposal.result, options);
    return found.ok ? found.result : answer.result;
  });
  const headlines = lazyFields({
    headline: () => whole().outcome.headline,
    short: () => whole().outcome.short,
  });
  const fields = lazyFields({
    outcome: () => withFields(answer.result.outcome, headlines),
    remedies: () => whole().remedies,
    recommended: () => whole().recommended,
    saving: () => (answer.result.outcome.status === 'ok' ? whole().saving : null),
    noRemedy: () => whole().noRemedy,
  });
  return { ok: true, result: withFields(answer.result, fields) };
};
