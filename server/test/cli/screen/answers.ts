/** Computes the answers of the commands for one cluster once, so that several laws can read them. */
import { strict as assert } from 'node:assert';
import type { BaseLanguage } from '#core/base';
import { once } from '#core/base/collections/remembered';
import { type InputFile, type Outcome, type SizeResult, simulate, size, survive, why } from '#core/index';
import { simulateSummary } from '#core/present/summaries/simulate';
import { sizeSummary } from '#core/present/summaries/size';
import { surviveSummary } from '#core/present/summaries/survive';
import { whySummary } from '#core/present/summaries/why';
import { assertFits } from './one-screen';

/** Returns the result of an answer. Throws if there is none. */
export function resultOf<Result>(answer: Outcome<Result>): Result {
  assert.ok(answer.ok, answer.ok ? '' : answer.problem);
  return answer.result;
}

/** Returns functions that each compute an answer when first called. By default, `fail` is the worst failure of the coarsest level. */
export function answersOf(files: readonly InputFile[], language: BaseLanguage, fail?: string) {
  const survival = once(() => resultOf(survive(files, { language })));
  const sizing = once(() => {
    const previews: SizeResult[] = [];
    const result = resultOf(size(files, { language, onStep: (_, early) => early && previews.push(early) }));
    return { result, previews };
  });
  const domain = () =>
    fail ?? survival().levels[0]?.failures.find(({ domains }) => domains.length === 1)?.domains[0];
  return { files, language, survival, sizing, domain };
}

/** Asserts that the screens of `survive`, `size`, `simulate` and `why` fit the terminal. */
export function assertAnswersFit({
  files,
  language,
  survival,
  sizing,
  domain,
}: ReturnType<typeof answersOf>): void {
  const [options, fail] = [{ language }, domain()];
  const run = fail === undefined ? undefined : resultOf(simulate(files, { language, fail }));
  const store = run?.stores[0]?.address;
  const questions = [{ fail }, ...(store === undefined ? [] : [{ store }])];
  for (const summary of [
    surviveSummary(survival(), options),
    sizeSummary(sizing().result, options),
    ...(run ? [simulateSummary(run, options)] : []),
    ...questions.map((asked) => whySummary(resultOf(why(files, { language, ...asked })), options)),
  ])
    assertFits(summary, language);
}
