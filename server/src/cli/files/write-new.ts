import { rename, rm, writeFile } from 'node:fs/promises';
import { type Message, message } from '#core/base';
import { errorCodeOrMessage } from '../../files/read-text';
import { cliMessages } from '../messages';
import { type NewFile, withDrafts } from './drafts';

/** Creates all files or none, even after Ctrl-C, and never overwrites a file. Returns an error message on failure. */
export function writeNewFiles(files: readonly NewFile[], cwd: string): Promise<Message | undefined> {
  return withDrafts(files, cwd, async (drafts) => {
    const createdPaths: string[] = [];
    for (const { path, draft, target } of drafts) {
      try {
        // A rename would replace an existing file, so first reserve the name with an exclusive create.
        await writeFile(target, '', { flag: 'wx' });
        createdPaths.push(target);
        await rename(draft, target);
      } catch (error) {
        for (const createdPath of createdPaths) await rm(createdPath, { force: true });
        const reason = errorCodeOrMessage(error);
        return message(reason === 'EEXIST' ? cliMessages.alreadyExists : cliMessages.cannotWrite, {
          path,
          reason,
        });
      }
    }
    return undefined;
  });
}
