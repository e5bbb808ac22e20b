/** Words the answer of `why` if no store is odd, so that its ✓ claims no more than the input shows. */

import { type Message, message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { headlineOf } from '../../../model/results/outcome';
import { trouble, withCheck } from '../../../model/results/verdict';
import type { WhyResult } from '../../../model/results/why-result';
import { withoutRepeatedSetup } from '../../diagnosis/advice/next-steps';
import { point, pointsOf, verdictFields } from '../../diagnosis/points';
import { stepsToShow } from './cause';
import type { Evidence } from './evidence';
import { keysOf, type StoreField } from './fields';

const messages = {
  ofAll: tr('The list of stores shows nothing odd'),
  ofOne: tr('The list of stores shows nothing odd about this store'),
  lacks: tr('Cannot tell, because the list of stores lacks {fields}'),
  lacksMany: tr('Cannot tell, because the list of stores lacks some figures'),
  notCompared: tr('The stores were not compared by {fields}.'),
  noLoad: tr(
    'The load was not checked, because a list of stores does not include it. If one store has a high CPU, look for hot Regions with `pd-ctl hot read` and `pd-ctl hot write`, or in TiDB Dashboard’s Key Visualizer.',
  ),
  noSettings: tr(
    'The input does not include PD’s settings and schedulers, so they were not checked.<cli> To check them too, run `regionwise why --pd URL`.</cli>',
  ),
};

/** Returns the answer with a ? and these headlines, and with the step that shows the fields that it lacks. */
export function withoutOkMark(
  answer: Unrendered<WhyResult>,
  evidence: Evidence,
  lacked: readonly StoreField[],
  headlines: readonly Message[],
): Unrendered<WhyResult> {
  return {
    ...answer,
    outcome: withCheck(answer.outcome, { what: 'symptoms', trouble: trouble('unknown', ...headlines) }),
    next: withoutRepeatedSetup([...answer.next, ...stepsToShow(evidence, lacked)]),
  };
}

/** Returns the answer with what was not seen, if it has a ✓. `lacked` are the missing fields that symptoms need. */
export function withNothingOdd(
  answer: Unrendered<WhyResult>,
  evidence: Evidence,
  lacked: readonly StoreField[],
): Unrendered<WhyResult> {
  const { outcome, verdict, store, overall } = answer;
  if (outcome.status !== 'ok' || store?.role === 'tiflash') return answer;
  const fields = keysOf(lacked);
  const hasSettings = evidence.dumped?.config !== undefined;
  // Generated Regions under assumed settings say nothing about the real ones.
  const isGuess = !hasSettings && overall?.regions.source === 'made';
  const points = [
    ...(isGuess ? [] : pointsOf(answer)),
    ...(lacked.length > 0 ? [point('unseen', message(messages.notCompared, { fields }), 'symptoms')] : []),
    ...(hasSettings ? [] : [point('unseen', message(messages.noSettings), 'settings')]),
    point('no-load', message(messages.noLoad)),
  ];
  const worded = { ...answer, ...verdictFields({ ok: verdict.ok, points }) };
  if (lacked.length > 0)
    return withoutOkMark(worded, evidence, lacked, [
      message(messages.lacks, { fields }),
      message(messages.lacksMany),
    ]);
  const headline = headlineOf('ok', message(store ? messages.ofOne : messages.ofAll));
  return hasSettings ? worded : { ...worded, outcome: { ...outcome, ...headline } };
}
