/** Summarises the cost and the benefit of a change in a few words, for its lens. */

import { trialSizing } from '../../answers/size/quick-size';
import { type Language, message, render, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { type Description, describeCluster } from '../../model/description/describe';
import { addedCostText } from '../../model/results/proposal/added-cost';
import { todayUnder } from '../../workspace/proposal/inherit';
import type { Proposal } from '../../workspace/proposal/proposal';
import { type CapacityProspects, capacityOf, type ProspectOptions } from '../what-if/prospects';
import { lastingDifference } from './differences';

const tooFewNodes = tr('too few nodes');

/** Returns phrases such as `+1,900 USD a month` and `lasts 9 months longer`. Omits unchanged or unknown figures. */
export function* priceTag(
  { today, cluster, plan }: Proposal,
  language: Language,
  day?: string,
): Steps<string[]> {
  if (plan === undefined) return [];
  const running = todayUnder(today, plan);
  const options = { language, today: day };
  const before = yield* sizing(describeCluster(running.cluster, running.plan), options);
  const after = yield* sizing(describeCluster(cluster, plan), options);
  const lasting = lastingDifference(before, after, after.lasting.isEnoughToday === true);
  const lastingText =
    lasting &&
    render(after.lasting.lacksNodes ? message(tooFewNodes) : (lasting.hint ?? lasting.words), language);
  return [addedCostText(before, after, language) ?? [], lastingText ?? []].flat();
}

function* sizing(described: Description, options: ProspectOptions): Steps<CapacityProspects> {
  yield;
  return capacityOf(described, options, yield* trialSizing(described, options));
}
