/** Asks the questions of the language server, one after the other. VS Code and the playground each show them their own way. */
import type { TopologyQuestion } from '../../../server/src/protocol/requests';

/** The reader wants the question before. */
export const goBack = Symbol('back');

/** Shows one question. `problemOf` checks a text while it is typed. Undefined if the reader gives up. */
export type Ask = (
  question: TopologyQuestion,
  problemOf: (typed: string) => Promise<string | undefined>,
) => Promise<string | typeof goBack | undefined>;

type Asking = { readonly question: TopologyQuestion };

/** The next question after these answers, or what they lead to. */
export type Next<Last> = (answers: Readonly<Record<string, string>>) => Promise<Asking | Last>;

/** Asks until `next` has no more questions, and returns what it has then. Undefined if the reader gives up. */
export async function askEach<Last extends object>(next: Next<Last>, ask: Ask): Promise<Last | undefined> {
  const given: [id: string, value: string][] = [];
  for (;;) {
    const step = await next(Object.fromEntries(given));
    if (!isAsking(step)) return step;
    const { id } = step.question;
    // An answer that cannot be taken is asked for again.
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
