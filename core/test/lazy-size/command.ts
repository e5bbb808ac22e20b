import { lazyFields, withFields } from '#core/base/collections/lazy-fields';
import { once } from '#core/base/collections/remembered';
import { openWithFlags, sizeWithoutRemedies, size as wholeSize, withRemedies } from '#core/commands/size';

/**
 * Gives the answer of the command `size`, but tries the remedies only if a test reads them or the headline, which may
 * name one. They take most of the time for a cluster that is too small.
 */
export const size: typeof wholeSize = (files, options) => {
  if (options.onStep) return wholeSize(files, options);
  const proposal = openWithFlags(files, options, options.flags);
  if (!proposal.ok) return proposal;
  const answer = sizeWithoutRemedies(proposal.result, options);
  if (!answer.ok) return answer;
  const whole = once(() => withRemedies(answer.result, proposal.result, options));
  const headlines = lazyFields({
    headline: () => whole().outcome.headline,
    short: () => whole().outcome.short,
  });
  const fields = lazyFields({
    outcome: () => withFields(answer.result.outcome, headlines),
    remedies: () => whole().remedies,
    leadingRemedy: () => whole().leadingRemedy,
    saving: () => (answer.result.outcome.status === 'ok' ? whole().saving : null),
    noRemedy: () => whole().noRemedy,
  });
  return { ok: true, result: withFields(answer.result, fields) };
};
