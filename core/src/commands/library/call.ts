import { languages } from '../../base/messages/catalogues';
import { type Language, render } from '../../base/messages/message';
import type { Result } from '../../base/result';
import type { CommonOptions, Outcome } from './types';
import { type CallName, validate } from './validate';

/** The options as the commands take them: `language` is set, and no value is undefined. */
type NormalizedOptions<Options> = { [Name in keyof Options]: Exclude<Options[Name], undefined> } & {
  readonly language: Language;
};

/**
 * Runs one call of the library: validates the arguments, fills in defaults and renders any problem as text.
 * `fileLists` has each array of files that the caller passed.
 */
export function call<Options extends CommonOptions, T>(
  name: CallName,
  fileLists: readonly unknown[],
  options: Options,
  run: (options: NormalizedOptions<Options>) => Result<T>,
): Outcome<T> {
  const language = languages.find((known) => known === options?.language) ?? 'en';
  const problem = validate(name, fileLists, { ...options });
  if (problem !== undefined) return { ok: false, problem: render(problem, language) };
  // `8.5.0` becomes `v8.5.0`.
  const clusterVersion = options?.clusterVersion?.replace(/^(?=\d)/, 'v');
  const entries = Object.entries({ ...options, language, clusterVersion });
  const answer = run(
    Object.fromEntries(entries.filter(([, value]) => value !== undefined)) as NormalizedOptions<Options>,
  );
  return answer.ok ? answer : { ok: false, problem: render(answer.problem, language) };
}
