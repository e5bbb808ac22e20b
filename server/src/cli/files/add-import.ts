/** This module implements `import FILE --update`, which adds saved output to the folder of an earlier import. */

import { readFile, rename } from 'node:fs/promises';
import { resolve } from 'node:path';
import { message, render, tr } from '#core/base';
import { addToImport, dumpPath, importedPaths } from '#core/generate';
import { importSummary } from '#core/present';
import type { InputFile } from '#core/workspace';
import { decode } from '../../files/decode';
import { reasonOf } from '../../files/read-text';
import { today } from '../../today';
import { type Call, type Refusal, refuse } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { words } from '../messages';
import { printAnswer } from '../output/print-answer';
import { withDrafts } from './drafts';
import { replaceFile } from './replace';
import { pathIn } from './spelling';

const noImport = tr('{folder} has no earlier import. Leave out --update for the first one.');

/** Adds the given files to the import in `folder`. No file is replaced until all added files are on the disk. */
export async function addToFolder(
  call: Call,
  folder: string,
  given: readonly InputFile[],
): Promise<ExitCode | Refusal> {
  const { language, terminal } = call;
  const topology = 'topology.yaml';
  const absoluteOf = (name: string) => resolve(terminal.cwd, folder, name);
  const files: InputFile[] = [];
  for (const path of importedPaths(topology).filter((name) => name !== dumpPath('regions'))) {
    try {
      files.push({ path, text: decode(await readFile(absoluteOf(path))) });
    } catch (error) {
      // An existing file that cannot be read must not be overwritten.
      const reason = reasonOf(error);
      if (reason !== 'ENOENT')
        return refuse(message(words.cannotWrite, { path: pathIn(folder, path), reason }));
    }
  }
  if (files.length === 0) return refuse(message(noImport, { folder }));
  const answer = addToImport({ topology, files }, given, { language, today: today() });
  if (!answer.ok) return refuse(answer.problem);
  const changed = answer.result.files.map(({ path, text }) => ({
    path: pathIn(folder, path),
    absolute: absoluteOf(path),
    text,
    oldText: files.find((file) => file.path === path)?.text,
  }));
  const added = changed.filter(({ oldText }) => oldText === undefined);
  const problem = await withDrafts(added, terminal.cwd, async (drafts) => {
    for (const { path, absolute, oldText, text } of changed) {
      if (oldText === undefined) continue;
      const newText = typeof text === 'string' ? text : [...text].join('');
      const failed = await replaceFile({ path, absolute, oldText, newText });
      if (failed !== undefined) return failed;
    }
    for (const { path, draft, target } of drafts) {
      const reason = await rename(draft, target).catch(reasonOf);
      if (reason !== undefined) return message(words.cannotWrite, { path, reason });
    }
    return undefined;
  });
  if (problem !== undefined) return refuse(problem);
  for (const { path } of changed) terminal.err(`${render(message(words.written, { path }), language)}\n`);
  const result = { ...answer.result.result, files: changed.map(({ path }) => path) };
  printAnswer(call, result, () => importSummary(result, language, true));
  return exitCode.clean;
}
