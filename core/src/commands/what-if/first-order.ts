/** Cuts a remedy down to its first order, so that the files do not get what is bought only later. */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { type Language, message, render, tr } from '../../base/messages/message';
import { orderStep } from '../../generate/what-if/remedy-steps';
import { firstPurchasesOf, type Remedy } from '../../model/results/remedy';
import { descriptionOf, type Proposal } from '../../workspace/proposal/proposal';
import { type TriedProposal, withStep } from './attempt';
import { type TriedRemedy, titleOf } from './remedy-search';
import { shortfallOf } from './shortfall';

const firstOrderTitle = tr('{steps} as the first order');

/** The words and the cost of the part of a remedy that is written into the files. */
export interface WrittenOrder
  extends Pick<
    Remedy,
    'kind' | 'title' | 'changes' | 'costPerMonth' | 'costOnce' | 'temporary' | 'purchases'
  > {
  /** How long it lasts. Absent if later orders follow. */
  readonly until?: Remedy['until'];
}

export interface FirstOrder {
  readonly order: WrittenOrder;
  readonly proposal: Proposal;
}

/** A shortfall does not count slow disks, which more memory may relieve. */
const isOfSpeed = (resource: string | undefined) => resource === 'iops' || resource === 'disk-bandwidth';

/** Returns what a remedy writes into the files today. Every button, quick fix and proposal takes it from here. */
export function firstOrderIn(tried: TriedRemedy, language: Language): FirstOrder {
  const { remedy } = tried;
  const cut = firstSteps(tried);
  if (cut === undefined) return { order: remedy, proposal: tried.proposal };
  const purchases = firstPurchasesOf(remedy);
  const prices = purchases.flatMap(({ costPerMonth }) => costPerMonth ?? []);
  const givenBack = purchases.filter(({ costInAll }) => costInAll !== undefined);
  const title = message(firstOrderTitle, { steps: titleOf(cut.steps.map((step) => step.title)) });
  const order = {
    kind: remedy.kind,
    title: render(title, language),
    changes: cut.steps.flatMap(({ changes }) => changes),
    // A line of the purchases has no one-time price.
    costPerMonth: prices.length < purchases.length || remedy.costOnce ? null : sum(prices),
    temporary: {
      costPerMonth: sum(givenBack.map(({ costPerMonth }) => costPerMonth ?? 0)),
      costInAll: sum(givenBack.map(({ costInAll = 0 }) => costInAll)),
    },
    purchases,
  };
  return { order, proposal: cut.proposal };
}

/** Returns the steps that are needed until the second order arrives. Returns undefined if the remedy cannot be split. */
const firstSteps = remembered(({ remedy, start, steps }: TriedRemedy): TriedProposal | undefined => {
  const first = firstPurchasesOf(remedy);
  const later = remedy.purchases.filter((line) => !first.includes(line));
  if (later.length === 0) return undefined;
  const lastMonth = Math.min(...later.map(({ month }) => month)) - 1;
  const lackOf = (one: Proposal) => shortfallOf(descriptionOf(one), lastMonth);
  let attempt: TriedProposal = { proposal: start, steps: [] };
  for (const [index, step] of steps.entries()) {
    const from = attempt.proposal;
    if (step.addsNodes && lackOf(from).orders.length === 0) continue;
    // The edits of a step have places in the text, so they fit only after the very same steps.
    const isAfterSame = steps.slice(0, index).every((earlier, at) => attempt.steps[at] === earlier);
    const again = step.addsNodes
      ? orderStep(from, lackOf(from).orders)
      : isAfterSame
        ? step
        : step.again?.(from);
    const next = withStep(attempt, again);
    if (next === undefined) return undefined;
    const isDue = step.changes.some(({ key }) =>
      first.some(
        ({ component, resource }) => key.startsWith(`hardware.${component}.`) && isOfSpeed(resource),
      ),
    );
    const canWait = step.again !== undefined && !isDue && lackOf(next.proposal).size === lackOf(from).size;
    if (!canWait || lackOf(from).size === Number.MAX_VALUE) attempt = next;
  }
  return attempt.steps.length > 0 ? attempt : undefined;
});
