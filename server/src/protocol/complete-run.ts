import type { Run, RunQuestion, ScenarioChoice } from './requests';

/** Asks the questions of a scenario and returns the run with the answers, or undefined if the user cancels. */
export async function completeRun(
  run: Run,
  { asks = [] }: ScenarioChoice,
  ask: (question: RunQuestion) => PromiseLike<string | undefined> | string | undefined,
): Promise<Run | undefined> {
  let whole = run;
  for (const question of asks) {
    const answer = await ask(question);
    if (answer === undefined) return undefined;
    whole = { ...whole, [question.key]: answer.trim() };
  }
  return whole;
}
