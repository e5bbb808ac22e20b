/**
 * This module writes several files together. Each file is first written as a draft under a temporary name, and the
 * drafts are renamed once all are complete.
 */

import { readdir, rm, rmdir, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { type Message, message } from '#core/base';
import { reasonOf } from '../../files/read-text';
import { words } from '../messages';
import { makeFolder } from './put';
import { withDeferredSignals } from './signals';

export interface NewFile {
  /** The path as shown in messages. */
  readonly path: string;
  readonly text: string | Iterable<string>;
}

export interface Draft {
  readonly path: string;
  /** The absolute paths of the temporary file and of its destination. */
  readonly draft: string;
  readonly target: string;
}

const draftName = /^\.regionwise-(\d+)-\d+$/;

/**
 * Writes the drafts, then calls `commit` to move them into place. Returns an error message, or undefined on success.
 * Ctrl-C interrupts the writing but not `commit`. Leftover drafts and new empty folders are always removed.
 */
export function withDrafts(
  files: readonly NewFile[],
  cwd: string,
  commit: (drafts: readonly Draft[]) => Promise<Message | undefined>,
): Promise<Message | undefined> {
  return withDeferredSignals(async (signal) => {
    const drafts: Draft[] = [];
    const folders: string[] = [];
    try {
      for (const { path, text } of files) {
        const target = resolve(cwd, path);
        const folder = dirname(target);
        const draft = join(folder, `.regionwise-${process.pid}-${drafts.length}`);
        try {
          await makeFolder(folder, folders);
          if (!drafts.some((other) => dirname(other.target) === folder)) await removeAbandoned(folder);
          drafts.push({ path, draft, target });
          await writeFile(draft, text, { flag: 'wx', signal });
          signal.throwIfAborted();
        } catch (error) {
          return message(words.cannotWrite, { path, reason: reasonOf(error) });
        }
      }
      return await commit(drafts);
    } finally {
      for (const { draft } of drafts) await rm(draft, { force: true }).catch(() => undefined);
      for (const folder of folders.reverse()) await rmdir(folder).catch(() => undefined);
    }
  });
}

/** Removes the files of a folder whose names satisfy `isMeant`. Errors are ignored. */
export async function removeNamed(folder: string, isMeant: (name: string) => boolean): Promise<void> {
  const names = await readdir(folder).catch(() => []);
  for (const name of names.filter(isMeant)) await rm(join(folder, name)).catch(() => undefined);
}

/** Removes the drafts of killed processes. In a container, a killed process may have had the same pid as this one. */
function removeAbandoned(folder: string): Promise<void> {
  return removeNamed(folder, (name) => {
    const pid = Number(draftName.exec(name)?.[1] ?? 0);
    return pid > 0 && (pid === process.pid || !isRunning(pid));
  });
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return reasonOf(error) === 'EPERM';
  }
}
