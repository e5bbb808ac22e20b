import type { Dirent } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { reasonOf } from '../../files/read-text';

/** What a folder has that can be read to an end. */
export interface Entry {
  readonly name: string;
  readonly isFolder: boolean;
}

/**
 * The files and folders in a folder, in the order of names. Passed over are pipes, sockets and devices, which
 * could keep a reader waiting for ever, and links to them, to folders, or to nowhere, as editors leave them.
 */
export async function entriesOf(folder: string): Promise<Entry[]> {
  const found = await readdir(folder, { withFileTypes: true });
  const entries: Entry[] = [];
  for (const entry of found.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const isFolder = entry.isDirectory();
    if (isFolder || (await leadsToFile(folder, entry))) entries.push({ name: entry.name, isFolder });
  }
  return entries;
}

async function leadsToFile(folder: string, entry: Dirent): Promise<boolean> {
  if (!entry.isSymbolicLink()) return entry.isFile();
  return stat(join(folder, entry.name)).then(
    (info) => info.isFile(),
    // A file may be there that must not be seen: whoever reads it says so.
    (error: unknown) => !['ENOENT', 'ENOTDIR', 'ELOOP'].includes(reasonOf(error)),
  );
}
