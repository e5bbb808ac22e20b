/**
 * Opens the files of a command. Every entrance comes here, so all of them take the same input: topologies, manifests,
 * pasted output, saved state, and the keys of `--set`.
 */

import type { Result } from '../../base/result';
import type { InputFile } from '../../workspace/files';
import type { AnswerOptions } from '../answer';
import type { CommandInput, InputTopic } from './command-input';
import { linkFiles } from './link-files';
import { withPasted } from './pasted';
import { withSetKeys } from './set-keys';
import type { SetOptions } from './types';

export interface OpenOptions extends Omit<AnswerOptions, 'onStep'>, SetOptions {
  /** Today's files, if these files are another version of that cluster. */
  readonly todaysFiles?: readonly InputFile[];
}

/** Returns the files that a command reads in place of the caller's. Fails on truncated output, or on a wrong `set`. */
export function openInput(
  files: readonly InputFile[],
  topic: InputTopic,
  options: OpenOptions,
): Result<CommandInput> {
  const pasted = withPasted(linkFiles(files), topic, options.language);
  if (!pasted.ok) return pasted;
  const { finish } = pasted.result;
  const set = withSetKeys(pasted.result.files, topic, options);
  if (!set.ok) return finish(set);
  const input: CommandInput = {
    files: set.result.files,
    unedited: pasted.result.files,
    sources: pasted.result.sources,
    finish: (answer) => finish(set.result.finish(answer)),
  };
  return { ok: true, result: input };
}

/** Runs `command` on the opened files, and returns its answer in terms of the caller's files. */
export function answerWith<T extends object>(
  files: readonly InputFile[],
  topic: InputTopic,
  options: OpenOptions,
  command: (files: readonly InputFile[], input: CommandInput) => Result<T>,
): Result<T> {
  const input = openInput(files, topic, options);
  return input.ok ? input.result.finish(command(input.result.files, input.result)) : input;
}

/** Returns a callback that gives each early result the same paths and warnings as the final one. */
export function finishingPreviews<T extends object>(
  { finish }: CommandInput,
  onStep: (share?: number, preview?: T) => void,
): (share?: number, preview?: T) => void {
  return (share, result) => {
    const preview = result && finish({ ok: true, result });
    onStep(share, preview?.ok ? preview.result : undefined);
  };
}
