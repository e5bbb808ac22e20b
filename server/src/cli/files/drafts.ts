/** Several files that appear together. Each is written under another name first, and renamed when all are whole. */

import { readdir, rm, rmdir, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { type Message, message } from '#core/base';
import { reasonOf } from '../../files/read-text';
import { words } from '../messages';
import { makeFolder } from './put';
import { holdingSignals } from './signals';

export interface NewFile {
  /** As messages name it. */
  readonly path: string;
  readonly text: string | Iterable<string>;
}

export interface Draft {
  readonly path: string;
  /** Absolute paths: where the text is, and where it belongs. */
  readonly draft: string;
  readonly target: string;
}

const draftName = /^\.regionwise-(\d+)-\d+$/;

/**
 * Writes the drafts, and lets `commit` move them into place. Gives what went wrong, if anything. Ctrl-C stops the
 * writing, but waits for `commit`. No draft stays, and no new folder that is empty.
 */
export function withDrafts(
  files: readonly NewFile[],
  cwd: string,
  commit: (drafts: readonly Draft[]) => Promise<Message | undefined>,
): Promise<Message | undefined> {
  return holdingSignals(async (signal) => {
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

/** Removes the files of a folder whose names pass the test, as far as it can. */
export async function removeNamed(folder: string, isMeant: (name: string) => boolean): Promise<void> {
  const names = await readdir(folder).catch(() => []);
  for (const name of names.filter(isMeant)) await rm(join(folder, name)).catch(() => undefined);
}

/** A process that was killed could not remove its drafts. In a container, it may have had the id of this one. */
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
