/** Says what one version of a cluster survives and what it does not, for the tab *Design*. */

import { type Message, message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { levelWord } from '../../../model/results/names';
import type { OutcomeStatus } from '../../../model/results/outcome';
import type { ComparedOption, CompareResult } from '../../../model/results/proposal/compare-result';
import { remarksOf } from '../../../model/results/statements/remark';

const messages = {
  both: tr('The cluster survives the loss of {safe}, but not of {fatal}'),
  probablyBoth: tr('The cluster probably survives the loss of {safe}, but not of {fatal}'),
  only: tr('The cluster survives the loss of {safe}'),
  probably: tr('The cluster probably survives the loss of {safe}'),
  none: tr('The cluster does not survive the loss of {fatal}'),
  any: tr('any {level}'),
  anyTwo: tr('any two {level}s'),
  some: tr('a {level}'),
  two: tr('two {level}s'),
};

type WithLosses = Pick<ComparedOption, 'losses'>;
type Loss = ComparedOption['losses'][number];

const isSurvived = ({ status, likely }: Loss) => status === 'ok' || status === 'warning' || likely === 'ok';

/** Returns the widest single loss that an option survives, and the loss of two machines if it survives that. */
export function survivedLosses({ losses }: WithLosses): Record<'widest' | 'pair', Loss | undefined> {
  const survived = (count: 1 | 2) => losses.findLast((loss) => loss.count === count && isSurvived(loss));
  return { widest: survived(1), pair: survived(2) };
}

/** Returns the narrowest single loss that stops an option. */
export function fatalLoss({ losses }: WithLosses): Loss | undefined {
  return losses.find(({ count, status, likely }) => count === 1 && [status, likely].includes('failed'));
}

/** Returns undefined if the files leave the answer open. The mark is that of the loss that the plan file must survive. */
export function survivalHeadline(
  option: WithLosses,
): { readonly status: OutcomeStatus; readonly headline: Message } | undefined {
  const { losses } = option;
  const { widest, pair } = survivedLosses(option);
  const fatal = fatalLoss(option) ?? losses.find(({ count, status }) => count === 2 && status === 'failed');
  const planned = losses.find(({ isPlanned }) => isPlanned) ?? widest ?? fatal;
  if (planned === undefined || (planned.status === 'unknown' && !planned.likely)) return undefined;
  // A ✓ would vouch for the widest loss too, which is only guessed.
  const status = planned.status === 'ok' && widest?.likely ? 'unknown' : planned.status;
  const worded = (template: typeof messages.any, { level }: Loss) =>
    message(template, { level: levelWord(level) });
  const namesOf = (isFatal: boolean) =>
    (fatal?.domains ?? []).flatMap((one) => ((one.status === 'failed') === isFatal ? one.name : []));
  // Of two cities, one may fail and the other may not.
  const isUneven = widest && widest.level !== fatal?.level && namesOf(false).length === 1;
  const fatalText = isUneven
    ? listOf(namesOf(true))
    : fatal && worded(fatal.count === 2 ? messages.two : messages.some, fatal);
  // Bad news comes first, and one store says little beside it.
  if (widest === undefined || (status === 'failed' && widest.level === 'store'))
    return fatalText && { status, headline: message(messages.none, { fatal: fatalText }) };
  const safeLoss = worded(pair?.level === widest.level ? messages.anyTwo : messages.any, widest);
  const safe = isUneven ? listOf(namesOf(false)) : safeLoss;
  const [both, only] = widest.likely
    ? [messages.probablyBoth, messages.probably]
    : [messages.both, messages.only];
  return { status, headline: message(fatalText ? both : only, { safe, fatal: fatalText ?? '' }) };
}

/** Returns why today's cluster does not survive the loss of some domain, if the last option survives that loss. */
export function endedCause({ options }: CompareResult): string | undefined {
  const isEnded = (level: string) =>
    options.at(-1)?.survives.some((one) => one.level === level && one.status === 'ok');
  return options[0]?.losses.findLast(({ level, cause }) => cause && isEnded(level))?.cause;
}

/** Returns the causes of fatal losses that a screen has as sentences. */
export function toldCauses(result: CompareResult): string[] {
  const ofLast = remarksOf(result).flatMap(({ id, text }) => (id === 'majority' ? text : []));
  return [endedCause(result) ?? [], ofLast].flat();
}
