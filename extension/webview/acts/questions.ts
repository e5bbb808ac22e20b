/**
 * Asks the language server's questions in sequence. VS Code and the playground, which is the web version, each supply
 * their own dialog.
 */
import type { TopologyQuestion } from '../../../server/src/protocol/requests';

/** The answer with which the user returns to the previous question. */
export const goBack = Symbol('back');

/** Shows one question. `problemOf` validates a text during typing. Returns undefined if the user cancels. */
export type Ask = (
  question: TopologyQuestion,
  problemOf: (typed: string) => Promise<string | undefined>,
) => Promise<string | typeof goBack | undefined>;

type QuestionStep = { readonly question: TopologyQuestion };

/** Returns the next question for these answers, or the final result. */
export type NextStep<Result> = (answers: Readonly<Record<string, string>>) => Promise<QuestionStep | Result>;

/**
 * Asks questions until `nextStep` returns a final result instead of a question, and returns that. Returns undefined
 * if the user cancels.
 */
export async function askEach<Result extends object>(
  nextStep: NextStep<Result>,
  ask: Ask,
): Promise<Result | undefined> {
  const answers: [id: string, value: string][] = [];
  for (;;) {
    const step = await nextStep(Object.fromEntries(answers));
    if (!isQuestionStep(step)) return step;
    const { id } = step.question;
    // The server repeats a question whose answer it refused, so drop that answer and all later ones.
    const answerIndex = answers.findIndex(([other]) => other === id);
    if (answerIndex >= 0) answers.splice(answerIndex);
    const value = await ask(step.question, async (typed) => {
      const trialStep = await nextStep({ ...Object.fromEntries(answers), [id]: typed });
      return isQuestionStep(trialStep) && trialStep.question.id === id
        ? trialStep.question.problem
        : undefined;
    });
    if (value === undefined) return undefined;
    if (value === goBack) answers.pop();
    else answers.push([id, value]);
  }
}

function isQuestionStep(step: object): step is QuestionStep {
  return 'question' in step;
}
