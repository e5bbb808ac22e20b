/** Words what `survive` adds to its headline: whether the cluster repairs itself, and what else it does not survive. */

import { groupBy } from '../../base/collections/maps';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { partName } from '../../model/results/names';
import type { FailureResult, SurviveResult } from '../../model/results/results';
import { probablyRepairs, recoveryOf } from '../../model/results/state';
import type { SurvivalModel } from '../judge/model';
import { lossName } from './outcome';

const messages = {
  back: tr('It repairs itself after the loss of any one {levels}.'),
  likely: tr('It probably repairs itself after the loss of any one {levels}.'),
  missing: tr('It cannot repair itself after the loss of one {levels}.'),
  partly: tr('It cannot always repair itself after the loss of one {levels}.'),
  together: tr('After the loss of one {levels}, the repair can put two replicas on one machine.'),
  unknown: tr('Whether it repairs itself after the loss of one {levels} is unknown.'),
  notTiflash: tr('It repairs itself after the loss of any one {levels}, except for TiFlash’s replicas.'),
  fails: tr('It does not survive the loss of {failure}: {why}.'),
};

type Failure = Unrendered<FailureResult>;

/**
 * Returns sentences on the repair after each level whose losses are survived, and on the smallest loss that is not
 * survived. `answers` has the judged levels of each class of data that the sentences cover.
 */
export function survivedLevelSentences(
  { described, levels }: SurvivalModel,
  answers: readonly Pick<Unrendered<SurviveResult>, 'levels'>[],
): Message[] {
  const judged = levels.map((level, index) => {
    const failures = answers.flatMap((answer) => answer.levels[index]?.failures ?? []);
    const singles = failures.filter(({ domains }) => domains.length === 1);
    const isSurvived =
      singles.length > 0 && singles.every((failure) => failedBreachOf(failure) === undefined);
    return { level, failures, singles, isSurvived };
  });
  // A cluster that survives the loss of a machine survives that of each store on it.
  const coversStores = judged.some(({ level, isSurvived }) => level.isMachine && isSurvived);
  const shown = judged.filter(({ level }) => level.level !== 'store' || level.isMachine || !coversStores);
  const repairs = [
    ...groupBy(
      shown.filter(({ isSurvived }) => isSurvived),
      ({ singles }) => repairTemplateOf(singles),
    ),
  ].map(([template, alike]) =>
    message(template, {
      levels: listOf(
        alike.map(({ level }) => lossName(described, level)),
        'or',
      ),
    }),
  );
  // One loss is likelier than two, and that of a machine likelier than that of a zone.
  const finestFirst = shown.toReversed();
  const smallest = [
    ...finestFirst.flatMap(({ singles }) => singles),
    ...finestFirst.flatMap(({ failures }) => failures),
  ].find(failedBreachOf);
  const why = smallest && failedBreachOf(smallest)?.reason;
  if (smallest === undefined || why === undefined) return repairs;
  const failure = listOf(smallest.domains.map((path) => partName(path, { withLevel: true })));
  return [...repairs, message(messages.fails, { failure, why })];
}

function failedBreachOf({ breaches }: Failure): Failure['breaches'][number] | undefined {
  return breaches.find(({ status }) => status === 'failed');
}

/** Returns the sentence for the worst that happens to the missing copies. */
function repairTemplateOf(failures: readonly Failure[]): Template {
  const recoveries = new Set(
    failures.map((failure) =>
      failure.breaches.some(({ what, status }) => what === 'quorums' && status === 'unknown')
        ? 'unknown'
        : probablyRepairs(failure)
          ? 'likely'
          : recoveryOf(failure),
    ),
  );
  recoveries.delete('not-needed');
  if (recoveries.has('missing')) return recoveries.size === 1 ? messages.missing : messages.partly;
  if (recoveries.has('unknown')) return messages.unknown;
  if (recoveries.has('together')) return messages.together;
  if (recoveries.has('likely')) return messages.likely;
  return failures.every(({ heals }) => heals) ? messages.back : messages.notTiflash;
}
