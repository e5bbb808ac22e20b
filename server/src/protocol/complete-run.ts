import type { Run, RunQuestion, ScenarioChoice } from './requests';

/** The run with the answers to the questions of its scenario; undefined where the reader leaves one open. */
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
