/** This module asks the language server's questions in sequence. VS Code and the playground each supply their own dialog. */
import type { TopologyQuestion } from '../../../server/src/protocol/requests';

/** The answer with which the user returns to the previous question. */
export const goBack = Symbol('back');

/** Shows one question. `problemOf` validates a text during typing. Returns undefined if the user cancels. */
export type Ask = (
  question: TopologyQuestion,
  problemOf: (typed: string) => Promise<string | undefined>,
) => Promise<string | typeof goBack | undefined>;

type Asking = { readonly question: TopologyQuestion };

/** Returns the next question for these answers, or the final result. */
export type Next<Last> = (answers: Readonly<Record<string, string>>) => Promise<Asking | Last>;

/** Asks questions until `next` has no more, and returns its final result. Returns undefined if the user cancels. */
export async function askEach<Last extends object>(next: Next<Last>, ask: Ask): Promise<Last | undefined> {
  const given: [id: string, value: string][] = [];
  for (;;) {
    const step = await next(Object.fromEntries(given));
    if (!isAsking(step)) return step;
    const { id } = step.question;
    // The server repeats a question whose answer it refused, so drop that answer and all later ones.
    const at = given.findIndex(([other]) => other === id);
    if (at >= 0) given.splice(at);
    const value = await ask(step.question, async (typed) => {
      const tried = await next({ ...Object.fromEntries(given), [id]: typed });
      return isAsking(tried) && tried.question.id === id ? tried.question.problem : undefined;
    });
    if (value === undefined) return undefined;
    if (value === goBack) given.pop();
    else given.push([id, value]);
  }
}

function isAsking(step: object): step is Asking {
  return 'question' in step;
}
