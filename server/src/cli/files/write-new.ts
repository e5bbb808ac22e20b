import { mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { type Message, message } from '#core/base';
import { words } from '../messages';
import { reasonOf } from './reason';

/** Writes files that are not there yet, all or none. Gives what went wrong, if anything. */
export async function writeNewFiles(
  files: readonly { readonly path: string; readonly text: string | Iterable<string> }[],
  cwd: string,
): Promise<Message | undefined> {
  const written: string[] = [];
  for (const { path, text } of files) {
    const file = resolve(cwd, path);
    try {
      const made = await mkdir(dirname(file), { recursive: true });
      if (made !== undefined) written.push(made);
      await writeFile(file, text, { flag: 'wx' });
      written.push(file);
    } catch (error) {
      const reason = reasonOf(error);
      // A full disk leaves a part of the file.
      if (reason === 'ENOSPC' || reason === 'EDQUOT' || reason === 'EFBIG') written.push(file);
      for (const own of written) await rm(own, { force: true, recursive: true });
      return reason === 'EEXIST'
        ? message(words.isThere, { path })
        : message(words.cannotWrite, { path, reason });
    }
  }
  return undefined;
}
