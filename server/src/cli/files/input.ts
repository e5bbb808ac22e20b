import { type Call, refuse, type UsageRefusal } from '../command';
import type { Terminal } from '../terminal';
import { type InputSet, readInput } from './read';
import { readStateFiles } from './state';

/**
 * Reads the input files of a command such as `size`. Refuses if a named file is unreadable, because the other files
 * could describe only a part of the cluster. An unreadable file that was only found in a folder is reported after the
 * answer. `state` is the folder of the dumps, or false to read none.
 */
export async function readForAnswer(
  { paths, flags, terminal, reportSkippedInput }: Call,
  state: string | false | undefined = flags.text('state'),
): Promise<InputSet | UsageRefusal> {
  const input = await readWithState(paths, terminal, state);
  const [unreadable] = input.refusals;
  if (unreadable !== undefined) return refuse(unreadable);
  for (const error of input.folderErrors) reportSkippedInput(error);
  return input;
}

/** Reads the files of a command and, if `stateFolder` is given, the dumps in that folder. With false, reads no dumps. */
export async function readWithState(
  paths: readonly string[],
  terminal: Terminal,
  stateFolder: string | false | undefined,
  stdinFilename?: string,
): Promise<InputSet> {
  const readsDumpsBesideTopology = stateFolder === undefined;
  const input = await readInput(paths, terminal, stdinFilename, readsDumpsBesideTopology);
  if (typeof stateFolder !== 'string') return input;
  const dumps = await readStateFiles(stateFolder, terminal);
  const dumpPaths = new Set(dumps.files.map(({ file }) => file.path));
  return {
    ...input,
    files: [
      ...input.files.filter(({ path }) => !dumpPaths.has(path)),
      ...dumps.files.map(({ file }) => file),
    ],
    absolutePaths: new Map([
      ...input.absolutePaths,
      ...dumps.files.map(({ file, absolute }) => [file.path, absolute] as const),
    ]),
    refusals: [...input.refusals, ...dumps.refusals],
  };
}
