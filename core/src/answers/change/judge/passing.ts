/** Reports the flaws that remain in the chosen order of steps. Each becomes a risk with a duration, or a refusal. */

import { type Message, message, tr } from '../../../base/messages/message';
import { printDuration } from '../../../base/units/print';
import type { ClusterState } from '../../actions/action';
import type { RefusalKind } from '../runbook';
import type { PassingFlaw } from './flaw';
import type { StateJudge } from './state';

const risk = tr(
  'From step {from} until step {to} ends, for about {time}: {why} Regionwise found no order that avoids this.',
);

export const noOrder: RefusalKind = {
  reason: tr('Regionwise found no order of the steps that avoids this error: {why}'),
  instead: tr('Make it two changes, with a file between them that has no errors.'),
};

/** Returns one entry for each run of consecutive states with the same flaw. `states` has the state after each step. */
export function passingFlaws(states: readonly ClusterState[], judge: StateJudge): PassingFlaw[] {
  const found: PassingFlaw[] = [];
  for (const [at, state] of states.slice(0, -1).entries()) {
    const n = at + 1;
    for (const flaw of judge(state)) {
      const index = found.findIndex(({ key, harm, to }) => key === flaw.key && harm === flaw.harm && to >= n);
      const begun = found[index];
      if (begun === undefined) found.push({ ...flaw, from: n, to: n + 1 });
      else found[index] = { ...begun, to: n + 1 };
    }
  }
  return found;
}

/** Returns the risk message for a temporary flaw. `minutes` has the duration of each step. */
export function passingRisk({ from, to, why }: PassingFlaw, minutes: readonly number[]): Message {
  const time = minutes.slice(from - 1, to).reduce((sum, one) => sum + one, 0);
  return message(risk, { from, to, why, time: printDuration(time * 60_000) });
}
