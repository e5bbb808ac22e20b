/** Words the doubt that a down peer on a running store raises, in the same way for every answer. */

import { message, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import type { Unrendered } from '../../../base/messages/rendered';
import type { Description } from '../../../model/description/describe';
import type { AnswerOutcome } from '../../../model/results/outcome';
import { trouble, withCheck, withRemarks } from '../../../model/results/verdict';
import { survivalModels } from '../model';
import { downPeersOf } from './lagging-peers';

const messages = {
  headline: {
    ...tr('Some replicas are down, so one failure may take their Regions offline'),
    short: tr('Some replicas are down'),
  },
  reason: tr(
    'The saved Regions have down peers on {names}, although TiKV runs there. A down peer does not count for a majority.',
  ),
  cure: tr(
    'List those Regions with `pd-ctl region check down-peer`. When none is left, save the output of `pd-ctl region` again.',
  ),
};

/** Returns the verdict with the down peers as its headline, if the quorums are in doubt beside them. */
export function withDownPeers(
  outcome: Unrendered<AnswerOutcome>,
  described: Description,
): Unrendered<AnswerOutcome> {
  const isDoubted = outcome.conditions.some(({ what, status }) => what === 'quorums' && status === 'unknown');
  if (described.regions === undefined || outcome.status !== 'unknown' || !isDoubted) return outcome;
  const lag = downPeersOf(survivalModels(described).main);
  if (lag === undefined) return outcome;
  const names = abbreviatedList(
    lag.stores.map(({ id }) => id),
    3,
  );
  const check = { what: 'down-peers', trouble: trouble('unknown', message(messages.headline)) } as const;
  return withRemarks(withCheck(outcome, check, true), [
    {
      id: 'down-peers',
      topic: 'quorums',
      part: 'reason',
      rank: 'vital',
      text: message(messages.reason, { names }),
    },
    { id: 'mend-peers', topic: 'quorums', part: 'todo', rank: 'vital', text: message(messages.cure) },
  ]);
}
