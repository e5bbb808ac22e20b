/** Words the replicas that a list of stores lacks, and keeps every answer from a ✓ while they are missing. */

import { type Message, message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { printNumber } from '../../base/units/print';
import type { MissingCopies } from '../../model/description/counted-copies';
import type { Description } from '../../model/description/describe';
import { factSources } from '../../model/description/facts';
import type { AnswerOutcome } from '../../model/results/outcome';
import { trouble, withCheck } from '../../model/results/verdict';

const messages = {
  certain: {
    ...tr('{missing} replicas are missing: the stores have {held} of {wanted}'),
    short: tr('{missing} replicas are missing'),
  },
  likely: {
    ...tr('{missing} replicas seem to be missing: the stores have {held} of {wanted}'),
    short: tr('Replicas seem to be missing'),
  },
  sentence: tr(
    'The stores lead {regions} Regions, which need {wanted} replicas, but they hold only {held}. Stop no store until PD has added the rest. `pd-ctl region check miss-peer` lists those Regions.',
  ),
  likelySentence: tr(
    'The stores lead {regions} Regions and hold {held} replicas, which is fewer than {each} for each. Stop no store until `{command}` shows that PD wants no more.',
  ),
  proviso: tr('PD first adds the {missing} missing replicas'),
};

function argsOf({ regions, held, each }: MissingCopies) {
  const wanted = regions * each;
  return {
    each,
    regions: printNumber(regions),
    held: printNumber(held),
    wanted: printNumber(wanted),
    missing: printNumber(wanted - held),
    command: factSources.replicas,
  };
}

/** Returns the headline of a shortfall. */
export function shortfallHeadline(shortfall: MissingCopies): Message {
  return message(shortfall.isCertain ? messages.certain : messages.likely, argsOf(shortfall));
}

/** Returns the arithmetic of a shortfall and the way out, in whole sentences. */
export function shortfallSentence(shortfall: MissingCopies): Message {
  return message(shortfall.isCertain ? messages.sentence : messages.likelySentence, argsOf(shortfall));
}

/** Returns what must happen before a store can be lost, as a clause that follows "if". */
export function shortfallProviso({ shortfall }: Description): Message | undefined {
  return shortfall && message(messages.proviso, argsOf(shortfall));
}

/** Returns the verdict with the condition `replicas`, if some are missing. */
export function withShortfall(
  outcome: Unrendered<AnswerOutcome>,
  { shortfall }: Description,
): Unrendered<AnswerOutcome> {
  if (shortfall === undefined) return outcome;
  // The quorums are in doubt because of the shortfall, so its headline explains that mark too.
  const isDoubted = outcome.conditions.some(({ what, status }) => what === 'quorums' && status === 'unknown');
  const status = shortfall.isCertain && !isDoubted ? 'warning' : 'unknown';
  const rests = shortfall.isCertain ? [] : [{ sources: [factSources.replicas] }];
  // `why` may have found what keeps the replicas missing, or a store that is not up.
  const knowsMore = ['scheduling', 'symptoms', 'states'].includes(outcome.decidedBy ?? '');
  const check = { what: 'replicas', trouble: trouble(status, shortfallHeadline(shortfall)), rests } as const;
  return withCheck(outcome, check, !knowsMore);
}
