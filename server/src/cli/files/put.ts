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
import { holdingSignals } from './signals';

/**
 * Gives a file a new content, whole or not at all: written beside it and moved over it, with its mode and owner,
 * behind its links. What is no file, such as a pipe, just gets the bytes. Folders are made as needed. Throws what
 * the system says; the file is as it was then.
 */
export async function putFile(path: string, content: string | Uint8Array): Promise<void> {
  const old = await stat(path).catch(() => undefined);
  if (old !== undefined && !old.isFile()) return writeFile(path, content);
  const output = old === undefined ? undefined : ownOutput(path);
  // `/dev/stdout` behind `> FILE`: another file in its place would get nothing of what is printed later.
  if (output !== undefined) return writeFileSync(output, content);
  const target = await behindLinks(path);
  await makeFolder(dirname(target));
  const beside = join(dirname(target), `.regionwise-${randomUUID()}`);
  await holdingSignals(async () => {
    try {
      await writeNew(beside, content, old);
      await rename(beside, target);
    } catch (error) {
      await rm(beside, { force: true }).catch(() => undefined);
      if (old === undefined || !mayStandAlone.includes(reasonOf(error))) throw error;
      await overwrite(target, content);
    }
  });
}

/**
 * A file that may be written, in a folder that may not be; a file of somebody else's; a file that is mounted by itself
 * into a container.
 */
const mayStandAlone = ['EACCES', 'EPERM', 'EROFS', 'EBUSY', 'EXDEV'];

/** What is open for writing already, where it goes into this very file: standard output, or as `/dev/fd/5` names it. */
function ownOutput(path: string): number | undefined {
  const named = /\/fd\/(\d{1,4})$/.exec(path)?.[1];
  return [1, 2, ...(named === undefined ? [] : [Number(named)])].find((output) => {
    try {
      // The ids of files on Windows have 64 bits, and as numbers those of two files can be equal.
      const [file, opened] = [statSync(path, { bigint: true }), fstatSync(output, { bigint: true })];
      return file.dev === opened.dev && file.ino === opened.ino;
    } catch {
      return false;
    }
  });
}

/** As many links as the system follows. */
const linksMost = 40;

/** Where the content belongs: behind links, also behind one to a file that is still to be made. */
async function behindLinks(path: string): Promise<string> {
  let target = path;
  for (let links = 0; links < linksMost; links++) {
    const info = await lstat(target).catch(() => undefined);
    if (info?.isSymbolicLink() !== true) return target;
    target = resolve(dirname(target), await readlink(target));
  }
  return target;
}

/** Not by `recursive`, which tries for ever where a folder like /proc takes none. Adds the new folders to `made`. */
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

/** On the disk for certain before it takes the place of another. */
async function writeNew(path: string, content: string | Uint8Array, like: Stats | undefined): Promise<void> {
  await writeFile(path, content, { flag: 'wx', flush: true });
  if (like === undefined) return;
  const { uid, gid, mode } = like;
  // The mode goes last, as a new owner takes bits from it.
  await chown(path, uid, gid);
  await chmod(path, mode);
}

/** In place, where there is no other way. The old bytes still have their room on the disk if the new ones find none. */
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
