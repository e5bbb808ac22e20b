/** Lists the actions of `simulate`. */

import { message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import type { NextStep } from '../../../model/results/next-step';
import { markOf } from '../../../model/results/outcome';
import type { SimulateResult } from '../../../model/results/results';
import { hasOnlySlowDisks } from '../../../model/results/simulation/downtime';
import type { Statement } from '../../summary';
import { commandForSameCluster, type SummaryOptions, statementsOf, stepStatements } from '../parts';

const messages = {
  add: tr('Add nodes. See how many the load needs:'),
  addBefore: tr('To prevent the overload, add nodes beforehand. See how many the load needs:'),
  sooner: tr(
    'To shorten the downtime, lower TiKV’s raft-election-timeout-ticks, at the risk of needless elections.',
  ),
  accept: tr('If you can accept this downtime, raise objectives.rto.'),
};

/** The folder for the edited files. */
const folder = 'proposal';

/** Returns true if the actions are those for a failure that lasts, and that has not happened. */
export function isHypothetical({ now, failure, healsMs, recovery, verdict }: SimulateResult): boolean {
  return !now && !recovery && failure !== '' && healsMs === undefined && verdict.next.length > 0;
}

export function actionStatements(result: SimulateResult, options: SummaryOptions): Statement[] {
  // `size` knows nothing of a scenario's own writes.
  const isOverloaded =
    !(result.scenario && result.writes) &&
    markOf(result, 'load') === 'failed' &&
    result.load.some(({ resource, peak }) => resource !== 'disk-space' && peak > 1);
  const missesGoal =
    result.outcome.decidedBy === 'objectives.rto' && Boolean(result.client.longestMs) && !result.outage;
  const step = { commands: [commandForSameCluster(result, options, 'size')] };
  return [
    ...stepStatements('next', withCommands(result.verdict.next, result, options)),
    ...stepStatements('cure', withCommands(result.cure ? [result.cure] : [], result, options), 'detail'),
    ...statementsOf(
      { id: 'add-nodes', topic: 'load', part: 'todo', rank: 'vital', step },
      isOverloaded && message(result.failure === '' ? messages.add : messages.addBefore),
    ),
    // The steps are for the failure itself, and this is to be done beforehand.
    ...statementsOf(
      { id: 'meet-rto', topic: 'downtime:goal', part: 'also', rank: 'main' },
      missesGoal &&
        paragraph([waitsForElections(result) ? message(messages.sooner) : '', message(messages.accept)]),
    ),
  ];
}

function waitsForElections(result: SimulateResult): boolean {
  const { rtoMs, cut, operations } = result;
  return Boolean(rtoMs) && !cut && operations.length === 0 && !hasOnlySlowDisks(result);
}

/** Gives the steps that propose an edit the commands that apply and try it. */
function withCommands(
  steps: readonly NextStep[],
  result: SimulateResult,
  options: SummaryOptions,
): NextStep[] {
  const { scenario, failure } = result;
  const onCopy = { ...options, input: [folder] };
  const run = scenario === undefined ? ['--fail', failure] : ['--scenario', scenario];
  return steps.map((step) =>
    step.edit === undefined
      ? step
      : {
          ...step,
          commands: [
            commandForSameCluster(result, options, 'compare', '--edit', step.edit, '--output', folder),
            commandForSameCluster(result, onCopy, 'simulate', ...run, ...(options.failure ?? [])),
          ],
        },
  );
}
