import { randomUUID } from 'node:crypto';
import { fstatSync, type Stats, statSync, writeFileSync } from 'node:fs';
import {
  chmod,
  chown,
  type FileHandle,
  lstat,
  mkdir,
  open,
  readFile,
  readlink,
  rename,
  rm,
  stat,
  writeFile,
} from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { reasonOf } from '../../files/read-text';
import { withDeferredSignals } from './signals';

/**
 * Replaces the content of a file atomically, by writing a temporary file and renaming it. Keeps the mode and the
 * owner, follows symbolic links, and creates missing folders. A pipe or a device is written directly. Throws on I/O
 * errors, and leaves the file unchanged in that case.
 */
export async function putFile(path: string, content: string | Uint8Array): Promise<void> {
  const old = await stat(path).catch(() => undefined);
  if (old !== undefined && !old.isFile()) return writeFile(path, content);
  const output = old === undefined ? undefined : ownOutput(path);
  // With `> FILE`, `/dev/stdout` is that file. Replacing the file would lose everything that is printed later.
  if (output !== undefined) return writeFileSync(output, content);
  const target = await behindLinks(path);
  await makeFolder(dirname(target));
  const beside = join(dirname(target), `.regionwise-${randomUUID()}`);
  await withDeferredSignals(async () => {
    try {
      await writeNew(beside, content, old);
      await rename(beside, target);
    } catch (error) {
      await rm(beside, { force: true }).catch(() => undefined);
      if (old === undefined || !overwriteInPlaceCodes.includes(reasonOf(error))) throw error;
      await overwrite(target, content);
    }
  });
}

/**
 * The errors after which a file is overwritten in place. They occur if its folder is read-only, if another user owns
 * the file, or if the file is mounted on its own into a container.
 */
const overwriteInPlaceCodes = ['EACCES', 'EPERM', 'EROFS', 'EBUSY', 'EXDEV'];

/** Returns the descriptor that already writes to this file: standard output, standard error, or N for `/dev/fd/N`. */
function ownOutput(path: string): number | undefined {
  const named = /\/fd\/(\d{1,4})$/.exec(path)?.[1];
  return [1, 2, ...(named === undefined ? [] : [Number(named)])].find((output) => {
    try {
      // File ids on Windows have 64 bits, so two different ids can be equal as JavaScript numbers.
      const [file, opened] = [statSync(path, { bigint: true }), fstatSync(output, { bigint: true })];
      return file.dev === opened.dev && file.ino === opened.ino;
    } catch {
      return false;
    }
  });
}

/** The maximum number of symbolic links to follow, as in Linux. */
const linksMost = 40;

/** Follows symbolic links and returns the final path, which need not exist yet. */
async function behindLinks(path: string): Promise<string> {
  let target = path;
  for (let links = 0; links < linksMost; links++) {
    const info = await lstat(target).catch(() => undefined);
    if (info?.isSymbolicLink() !== true) return target;
    target = resolve(dirname(target), await readlink(target));
  }
  return target;
}

/**
 * Creates a folder and its parents, and appends the new folders to `made`. Node's `recursive` option is avoided,
 * because it loops forever below a folder such as /proc.
 */
export async function makeFolder(folder: string, made: string[] = []): Promise<void> {
  const isThere = () =>
    stat(folder).then(
      (info) => info.isDirectory(),
      () => false,
    );
  if (await isThere()) return;
  if (dirname(folder) !== folder) await makeFolder(dirname(folder), made);
  try {
    await mkdir(folder);
    made.push(folder);
  } catch (error) {
    if (!(await isThere())) throw error;
  }
}

/** Writes a new file and flushes it to the disk. Copies the owner and the mode of `like`. */
async function writeNew(path: string, content: string | Uint8Array, like: Stats | undefined): Promise<void> {
  await writeFile(path, content, { flag: 'wx', flush: true });
  if (like === undefined) return;
  const { uid, gid, mode } = like;
  // Set the mode last, because `chown` clears some mode bits.
  await chown(path, uid, gid);
  await chmod(path, mode);
}

/** Overwrites a file in place, as a fallback. If the write fails, for example on a full disk, restores the old bytes. */
async function overwrite(path: string, content: string | Uint8Array): Promise<void> {
  const old = await readFile(path);
  const file = await open(path, 'r+');
  try {
    await writeAll(file, Buffer.from(content)).catch(async (error: unknown) => {
      await writeAll(file, old);
      throw error;
    });
  } finally {
    await file.close();
  }
}

async function writeAll(file: FileHandle, bytes: Uint8Array): Promise<void> {
  for (let at = 0; at < bytes.length; ) {
    at += (await file.write(bytes, at, bytes.length - at, at)).bytesWritten;
  }
  await file.truncate(bytes.length);
  await file.sync();
}
