/** Implements `import FILE --update`, which adds saved command output to the folder of an earlier import. */

import { readFile, rename } from 'node:fs/promises';
import { message, render, tr } from '#core/base';
import { addToImport, dumpPath, importedPaths } from '#core/generate';
import { importSummary } from '#core/present';
import type { InputFile } from '#core/workspace';
import { decode } from '../../files/decode';
import { errorCodeOrMessage } from '../../files/read-text';
import { type Call, type Refusal, refuse } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { cliMessages } from '../messages';
import { printAnswer } from '../output/print-answer';
import { withDrafts } from './drafts';
import { absolutePath } from './location';
import { replaceFile } from './replace';
import { pathIn } from './spelling';

const noEarlierImport = tr('{folder} has no earlier import. Leave out --update for the first one.');

/**
 * Adds `givenFiles` to the import in `folder`. No existing file is replaced until all new files have been written
 * under temporary names.
 */
export async function addToFolder(
  call: Call,
  folder: string,
  givenFiles: readonly InputFile[],
  today: string,
): Promise<ExitCode | Refusal> {
  const { language, terminal } = call;
  const topologyName = 'topology.yaml';
  const absolutePathOf = (name: string) => absolutePath(terminal.cwd, pathIn(folder, name));
  // The files of the earlier import. The dump of Regions is left out, because it may have gigabytes.
  const existingFiles: InputFile[] = [];
  for (const path of importedPaths(topologyName).filter((name) => name !== dumpPath('regions'))) {
    try {
      existingFiles.push({ path, text: decode(await readFile(absolutePathOf(path))) });
    } catch (error) {
      // Refuse the import if a file exists but cannot be read, because that file must not be overwritten.
      const reason = errorCodeOrMessage(error);
      if (reason !== 'ENOENT')
        return refuse(message(cliMessages.cannotWrite, { path: pathIn(folder, path), reason }));
    }
  }
  if (existingFiles.length === 0) return refuse(message(noEarlierImport, { folder }));
  const answer = addToImport({ topology: topologyName, files: existingFiles }, givenFiles, {
    language,
    today,
  });
  if (!answer.ok) return refuse(answer.problem);
  const changedFiles = answer.result.files.map(({ path, text }) => ({
    path: pathIn(folder, path),
    absolute: absolutePathOf(path),
    text,
    oldText: existingFiles.find((file) => file.path === path)?.text,
  }));
  const newFiles = changedFiles.filter(({ oldText }) => oldText === undefined);
  // `withDrafts` writes the new files under temporary names (drafts). The callback then replaces the existing files
  // and renames the drafts.
  const problem = await withDrafts(newFiles, terminal.cwd, async (drafts) => {
    for (const { path, absolute, oldText, text } of changedFiles) {
      if (oldText === undefined) continue;
      const newText = typeof text === 'string' ? text : [...text].join('');
      const replaceProblem = await replaceFile({ path, absolute, oldText, newText });
      if (replaceProblem !== undefined) return replaceProblem;
    }
    for (const { path, draft, target } of drafts) {
      const reason = await rename(draft, target).catch(errorCodeOrMessage);
      if (reason !== undefined) return message(cliMessages.cannotWrite, { path, reason });
    }
    return undefined;
  });
  if (problem !== undefined) return refuse(problem);
  for (const { path } of changedFiles)
    terminal.err(`${render(message(cliMessages.written, { path }), language)}\n`);
  const result = { ...answer.result.result, files: changedFiles.map(({ path }) => path) };
  printAnswer(call, result, () => importSummary(result, language, true));
  return exitCode.clean;
}
