/** Compares the outage of a mean year with three and with five replicas. */

import { modelsToJudge } from '../../../answers/judge/losses';
import { judgingYear } from '../../../answers/survive/year/year';
import { type Message, message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import type { Steps } from '../../../base/steps';
import { printDuration } from '../../../base/units/print';
import type { Design } from '../../../model/results/design-result';
import type { Yearly } from '../../../model/results/results';
import type { FoundDesign } from '../attempt';
import { designNewCluster } from '../new-cluster';
import type { Wish } from '../wish';

const messages = {
  years: tr('Outage in an average year, from independent hardware failures alone: {outages}.'),
  outage: tr('{time} with {replicas} replicas'),
};

/** Returns the year that `survive` gives for the files of a design. */
export function* yearOf({ described }: FoundDesign): Steps<Unrendered<Yearly> | undefined> {
  const hasRates = described.demand.subject.plan?.failures.levels.size;
  return hasRates ? yield* judgingYear(modelsToJudge(described, 'sample')) : undefined;
}

/**
 * Returns the note that compares the `leading` design with one that has the other number of replicas. If none of
 * `designs` has it, the cheapest new cluster with that number is used.
 */
export function* replicaYearNotes(
  wish: Wish,
  leading: Design | undefined,
  designs: readonly Design[],
): Steps<Message[]> {
  if (leading?.yearly === undefined || leading.yearly.outageMs === null) return [];
  const otherCount = leading.replicas === 3 ? 5 : 3;
  let otherMs = designs.find(({ replicas }) => replicas === otherCount)?.yearly?.outageMs;
  if (otherMs === undefined && !wish.options.from) {
    const { found } = yield* designNewCluster({ ...wish, isTrial: true }, [otherCount]);
    otherMs = found && (yield* yearOf(found))?.outageMs;
  }
  const outage = (replicas: number, ms: number | null = null) =>
    ms === null ? [] : [message(messages.outage, { replicas, time: printDuration(ms) })];
  const outages = listOf([
    ...outage(leading.replicas, leading.yearly.outageMs),
    ...outage(otherCount, otherMs),
  ]);
  return [message(messages.years, { outages })];
}
