import { rename, rm, writeFile } from 'node:fs/promises';
import { type Message, message } from '#core/base';
import { isSettings } from '#core/input';
import type { InputFile } from '#core/workspace';
import { errorCodeOrMessage } from '../../files/read-text';
import { cliMessages } from '../messages';
import { type DraftFile, type OutputFile, withDrafts } from './drafts';
import { absolutePath } from './location';
import { pathIn } from './spelling';

/** Returns the files for the folder of `--output`. Settings that come from that very folder are there already. */
export function filesIn(folder: string, files: readonly InputFile[], cwd: string): OutputFile[] {
  return files
    .map(({ path, text, copyOf }) => ({ path: pathIn(folder, path), text, copyOf }))
    .filter(
      ({ path, copyOf = '' }) => !isSettings(path) || absolutePath(cwd, path) !== absolutePath(cwd, copyOf),
    );
}

/**
 * Creates all files or none, even after Ctrl-C, and never overwrites a file. Returns an error message on failure.
 * `finish` runs once the files exist. If it returns an error, they are removed again.
 */
export async function writeNewFiles(
  files: readonly OutputFile[],
  cwd: string,
  finish?: () => Promise<Message | undefined>,
): Promise<Message | undefined> {
  const lossy = files.find(
    ({ text, copyOf }) => copyOf && typeof text === 'string' && text.includes('\ufffd'),
  );
  if (lossy?.copyOf) return message(cliMessages.notUtf8, { path: lossy.copyOf });
  return withDrafts(files, cwd, async (drafts) => {
    const createdPaths: string[] = [];
    const problem = (await moveIntoPlace(drafts, createdPaths)) ?? (await finish?.());
    if (problem !== undefined) for (const path of createdPaths) await rm(path, { force: true });
    return problem;
  });
}

/** Renames the drafts until one fails, and appends the new files to `createdPaths`. */
async function moveIntoPlace(
  drafts: readonly DraftFile[],
  createdPaths: string[],
): Promise<Message | undefined> {
  for (const { path, draft, target } of drafts) {
    try {
      // A rename would replace an existing file, so first reserve the name with an exclusive create.
      await writeFile(target, '', { flag: 'wx' });
      createdPaths.push(target);
      await rename(draft, target);
    } catch (error) {
      const reason = errorCodeOrMessage(error);
      return message(reason === 'EEXIST' ? cliMessages.alreadyExists : cliMessages.cannotWrite, {
        path,
        reason,
      });
    }
  }
  return undefined;
}
