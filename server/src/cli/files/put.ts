import { randomUUID } from 'node:crypto';
import { fstatSync, type Stats, statSync, writeFileSync } from 'node:fs';
import {
  chmod,
  chown,
  type FileHandle,
  mkdir,
  open,
  readFile,
  rename,
  rm,
  stat,
  writeFile,
} from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { errorCodeOrMessage } from '../../files/read-text';
import type { Terminal } from '../terminal';
import { absolutePath, realPath } from './location';
import { withDeferredSignals } from './signals';

/** The content of a file. A function returns the chunks of a text that is too long to keep in memory. */
type FileContent = string | Uint8Array | (() => Iterable<string>);

const chunksOf = (content: FileContent): Iterable<string | Uint8Array> =>
  typeof content === 'function' ? content() : [content];

/**
 * Replaces the content of a file atomically, by writing a temporary file and renaming it. Keeps the mode and the
 * owner, follows symbolic links, and creates missing folders. A pipe or a device is written directly, and a file with
 * hard links in place. Throws on I/O errors, and leaves the file unchanged in that case.
 *
 * The package `write-file-atomic` splits hard links, fails in a read-only folder, and puts a cut file in place if the
 * disk takes only a part of it.
 */
export async function writeFileAtomically(path: string, content: FileContent): Promise<void> {
  const oldStats = await stat(path).catch(() => undefined);
  if (oldStats !== undefined && !oldStats.isFile()) return writeFile(path, chunksOf(content));
  const descriptor = oldStats === undefined ? undefined : openDescriptorOf(path);
  // If the shell redirects with `> FILE`, then `/dev/stdout` is that file. Replacing it would lose everything that is
  // printed later, so write to the open descriptor.
  if (descriptor !== undefined) {
    for (const chunk of chunksOf(content)) writeFileSync(descriptor, chunk);
    return;
  }
  const target = realPath(path);
  // After a rename, the file's other names would keep the old content.
  if (oldStats !== undefined && oldStats.nlink > 1)
    return withDeferredSignals(() => overwrite(target, content));
  await makeFolder(dirname(target));
  const temporaryPath = join(dirname(target), `.regionwise-${randomUUID()}`);
  await withDeferredSignals(async () => {
    try {
      await writeNew(temporaryPath, content, oldStats);
      await rename(temporaryPath, target);
    } catch (error) {
      await rm(temporaryPath, { force: true }).catch(() => undefined);
      if (oldStats === undefined || !overwriteInPlaceCodes.includes(errorCodeOrMessage(error))) throw error;
      await overwrite(target, content);
    }
  });
}

/**
 * If the atomic replacement fails with one of these errors, the file is overwritten in place. They occur if the folder
 * is read-only, if another user owns the file, or if the file is mounted on its own into a container.
 */
const overwriteInPlaceCodes = ['EACCES', 'EPERM', 'EROFS', 'EBUSY', 'EXDEV'];

/** Returns the descriptor that already writes to this file: standard output, standard error, or N for `/dev/fd/N`. */
export function openDescriptorOf(path: string): number | undefined {
  const descriptorInPath = /\/fd\/(\d{1,4})$/.exec(path)?.[1];
  return [1, 2, ...(descriptorInPath === undefined ? [] : [Number(descriptorInPath)])].find((descriptor) => {
    try {
      // Compare bigints: file ids on Windows have 64 bits, so two different ids can be equal as JavaScript numbers.
      const [fileStats, descriptorStats] = [
        statSync(path, { bigint: true }),
        fstatSync(descriptor, { bigint: true }),
      ];
      return fileStats.dev === descriptorStats.dev && fileStats.ino === descriptorStats.ino;
    } catch {
      return false;
    }
  });
}

/** Returns whether a path is the summary of a job in GitHub Actions, to which each writer adds its part. */
export function isJobSummary(path: string, { cwd, env }: Pick<Terminal, 'cwd' | 'env'>): boolean {
  const summary = env.GITHUB_STEP_SUMMARY;
  return summary !== undefined && absolutePath(cwd, summary) === absolutePath(cwd, path);
}

/**
 * Creates a folder and its parents, and appends the new folders to `createdFolders`. Node's `recursive` option is
 * avoided, because it loops forever below a folder such as /proc.
 */
export async function makeFolder(folder: string, createdFolders: string[] = []): Promise<void> {
  const folderExists = () =>
    stat(folder).then(
      (stats) => stats.isDirectory(),
      () => false,
    );
  if (await folderExists()) return;
  if (dirname(folder) !== folder) await makeFolder(dirname(folder), createdFolders);
  try {
    await mkdir(folder);
    createdFolders.push(folder);
  } catch (error) {
    if (!(await folderExists())) throw error;
  }
}

/** Writes a new file and flushes it to the disk. Copies the owner and the mode from `oldStats`, if given. */
async function writeNew(path: string, content: FileContent, oldStats: Stats | undefined): Promise<void> {
  await writeFile(path, chunksOf(content), { flag: 'wx', flush: true });
  if (oldStats === undefined) return;
  const { uid, gid, mode } = oldStats;
  // Set the mode last, because `chown` clears some mode bits.
  await chown(path, uid, gid);
  await chmod(path, mode);
}

/** Overwrites a file in place. If the write fails, for example on a full disk, restores the old bytes. */
async function overwrite(path: string, content: FileContent): Promise<void> {
  const bytes = Buffer.concat(Array.from(chunksOf(content), (chunk) => Buffer.from(chunk)));
  const oldBytes = await readFile(path);
  const file = await open(path, 'r+');
  try {
    await writeAll(file, bytes).catch(async (error: unknown) => {
      await writeAll(file, oldBytes);
      throw error;
    });
  } finally {
    await file.close();
  }
}

async function writeAll(file: FileHandle, bytes: Uint8Array): Promise<void> {
  for (let offset = 0; offset < bytes.length; ) {
    offset += (await file.write(bytes, offset, bytes.length - offset, offset)).bytesWritten;
  }
  await file.truncate(bytes.length);
  await file.sync();
}
