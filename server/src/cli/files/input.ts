import { type Call, type Refusal, refuse } from '../command';
import type { Terminal } from '../terminal';
import { type InputSet, readInput } from './read';
import { readStateFiles } from './state';

/**
 * Reads the input files of an answer. Refuses if a named file is unreadable, because partial input could describe a
 * partial cluster. An unreadable file that was only found in a folder is reported after the answer.
 */
export async function readForAnswer({ paths, flags, terminal, miss }: Call): Promise<InputSet | Refusal> {
  const input = await readWithState(paths, terminal, flags.text('state'));
  const [unreadable] = input.refusals;
  if (unreadable !== undefined) return refuse(unreadable);
  for (const unread of input.unread) miss(unread);
  return input;
}

/** Reads the files of a command and, if `state` names a folder, the dumps in that folder. */
export async function readWithState(
  paths: readonly string[],
  terminal: Terminal,
  state: string | undefined,
  stdinFilename?: string,
): Promise<InputSet> {
  const input = await readInput(paths, terminal, stdinFilename, state === undefined);
  if (state === undefined) return input;
  const dumps = await readStateFiles(state, terminal);
  const taken = new Set(dumps.files.map(({ file }) => file.path));
  return {
    ...input,
    files: [...input.files.filter(({ path }) => !taken.has(path)), ...dumps.files.map(({ file }) => file)],
    locations: new Map([
      ...input.locations,
      ...dumps.files.map(({ file, absolute }) => [file.path, absolute] as const),
    ]),
    refusals: [...input.refusals, ...dumps.refusals],
  };
}
