/** Gives the steps of `simulate` that propose an edit the commands that try and apply it. */

import type { NextStep } from '../../../model/results/next-step';
import type { SimulateResult } from '../../../model/results/results';
import { commandForSameCluster, type SummaryOptions } from '../parts';

/** The folder for the edited files. */
const folder = 'proposal';

export function stepsWithCommands(result: SimulateResult, options: SummaryOptions): NextStep[] {
  const { verdict, scenario, failure } = result;
  const onCopy = { ...options, input: [folder] };
  const run = scenario === undefined ? ['--fail', failure] : ['--scenario', scenario];
  return verdict.next.map((step) =>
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
