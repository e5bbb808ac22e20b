/** Defines the input of a command, after pasted output and the keys of `--set` have become files in memory. */

import { withFields } from '../../base/collections/lazy-fields';
import type { Result } from '../../base/result';
import type { InputFile } from '../../workspace/files';

/**
 * What a question is about. It decides which lacking facts of a paste are worth a warning.
 * - `findings` is for `check`, which needs no nodes, and gets every file of a repository from a Git hook.
 * - `stores` is for `why`, which can answer for some stores, and asks for what it lacks in its own steps.
 * - `failures` hardly depends on the facts for sizing, and `capacity` does.
 */
export type InputTopic = 'findings' | 'stores' | 'failures' | 'capacity';

export interface CommandInput {
  /** The files that the command reads. */
  readonly files: readonly InputFile[];
  /** The same files without the keys of `--set`. */
  readonly unedited?: readonly InputFile[];
  /** The pasted files from which files in memory were made. */
  readonly sources?: readonly InputFile[] | undefined;
  /** Returns an answer with the names of the caller's files, and with the warnings about the input. */
  readonly finish: <T extends object>(answer: Result<T>) => Result<T>;
}

/** Returns the input of files that need no preparation. */
export function asGiven(files: readonly InputFile[]): Result<CommandInput> {
  return { ok: true, result: { files, finish: (answer) => answer } };
}

/** Returns an answer with further warnings. Each stands once. */
export function withMoreWarnings<T extends object>(answer: Result<T>, more: readonly string[]): Result<T> {
  if (!answer.ok || more.length === 0) return answer;
  const result: T & { readonly warnings?: readonly string[] } = answer.result;
  const warnings = [...new Set([...(result.warnings ?? []), ...more])];
  return { ok: true, result: withFields(result, { warnings }) };
}
