/** Reports the flaws that remain in the chosen order of steps. Each becomes a risk with a duration, or a refusal. */

import { sum } from '../../../base/collections/sum';
import { type Message, message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { printDuration } from '../../../base/units/print';
import { type ChangeStep, timeAssumedBy } from '../../../model/results/proposal/change-result';
import type { ClusterState } from '../../actions/action';
import { timeAssuming } from '../../conditions/assumed-data';
import type { RefusalKind } from '../runbook';
import type { TemporaryFlaw } from './flaw';
import type { StateJudge } from './state';

const temporaryRisk = tr(
  'From step {from} until step {to} ends, for about {time}, the cluster has this problem. {why} Regionwise found no order of the steps that avoids it.',
);

export const noSafeOrder: RefusalKind = {
  reason: tr('Regionwise found no order of the steps that avoids this error: {why}'),
  instead: tr('Make it two changes, with a file between them that has no errors.'),
};

/**
 * Returns one entry for each run of consecutive states with the same flaw. `states` has the state after each step. The
 * last state is the wanted cluster, so it is not judged. In an entry, `from` is the step that causes the flaw, and `to`
 * is the step that ends it.
 */
export function temporaryFlaws(states: readonly ClusterState[], judge: StateJudge): TemporaryFlaw[] {
  const runs: TemporaryFlaw[] = [];
  for (const [stateIndex, state] of states.slice(0, -1).entries()) {
    const stepNumber = stateIndex + 1;
    for (const flaw of judge(state)) {
      const runIndex = runs.findIndex(
        ({ key, harm, to }) => key === flaw.key && harm === flaw.harm && to >= stepNumber,
      );
      const ongoing = runs[runIndex];
      if (ongoing === undefined) runs.push({ ...flaw, from: stepNumber, to: stepNumber + 1 });
      else runs[runIndex] = { ...ongoing, to: stepNumber + 1 };
    }
  }
  return runs;
}

/** Returns the risk message for a temporary flaw. `steps` are all steps of the change. */
export function temporaryFlawRisk(
  { from, to, why }: TemporaryFlaw,
  steps: readonly Unrendered<Pick<ChangeStep, 'minutes' | 'timeAssumes'>>[],
): Message {
  const flawed = steps.slice(from - 1, to);
  const time = printDuration(sum(flawed.map(({ minutes }) => minutes.mid)) * 60_000);
  return message(temporaryRisk, { from, to, why, time: timeAssuming(time, timeAssumedBy(flawed)) });
}
