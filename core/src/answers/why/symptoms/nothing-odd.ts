/** Words the answer of `why` if no store is odd, so that its ✓ claims no more than the input shows. */

import { message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { headlineOf } from '../../../model/results/outcome';
import type { WhyResult } from '../../../model/results/why-result';
import type { Evidence } from './evidence';

const messages = {
  ofAll: tr('The list of stores shows nothing odd'),
  ofOne: tr('The list of stores shows nothing odd about this one'),
  noFigures: tr('The list of stores has no figures to compare'),
  notCompared: tr('These figures are missing or zero, so they were not compared: {fields}.'),
  noSettings: tr('PD’s settings and schedulers were not seen. `regionwise why --pd URL` reads them.'),
};

/** The compared figures, with their names in the output of `pd-ctl store`. */
const fields = [
  ['leaders', 'leader_count'],
  ['regions', 'region_count'],
  ['fill', 'capacity'],
] as const;

/** Returns the answer with what was not seen, if it has a ✓. */
export function withNothingOdd(answer: Unrendered<WhyResult>, evidence: Evidence): Unrendered<WhyResult> {
  const { outcome, verdict, store, overall } = answer;
  if (outcome.status !== 'ok' || store?.role === 'tiflash') return answer;
  const lacking = fields.flatMap(([figure, field]) => (evidence.all(figure).at(-1) ? [] : field));
  const hasSettings = evidence.dumped?.config !== undefined;
  // Generated Regions under assumed settings say nothing about the real ones.
  const isGuess = !hasSettings && overall?.regions.source === 'made';
  const sentence = paragraph([
    ...(isGuess ? [] : [verdict.sentence]),
    ...(lacking.length > 0 ? [message(messages.notCompared, { fields: lacking.join(', ') })] : []),
    ...(hasSettings ? [] : [message(messages.noSettings)]),
  ]);
  const headline =
    lacking.length === fields.length
      ? headlineOf('unknown', message(messages.noFigures))
      : headlineOf('ok', message(store ? messages.ofOne : messages.ofAll));
  return {
    ...answer,
    outcome: hasSettings ? outcome : { ...outcome, ...headline },
    verdict: { ...verdict, sentence },
  };
}
