import type { Run, RunQuestion, ScenarioChoice } from './requests';

/**
 * Asks the further questions of a scenario (`asks`), such as the rate of a bulk load. Returns the simulation's
 * parameters (`run`) with the answers added, or undefined if the user cancels.
 */
export async function completeRun(
  run: Run,
  { asks = [] }: ScenarioChoice,
  ask: (question: RunQuestion) => PromiseLike<string | undefined> | string | undefined,
): Promise<Run | undefined> {
  let completed = run;
  for (const question of asks) {
    const answer = await ask(question);
    if (answer === undefined) return undefined;
    completed = { ...completed, [question.key]: answer.trim() };
  }
  return completed;
}
