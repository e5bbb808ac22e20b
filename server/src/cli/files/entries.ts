import type { Dirent } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { errorCodeOrMessage } from '../../files/read-text';

/** A subfolder or a regular file in a folder. */
export interface FolderEntry {
  readonly name: string;
  readonly isFolder: boolean;
  readonly isBrokenLink?: true;
}

/**
 * Returns the files and subfolders of a folder, sorted by name. Skips pipes, sockets and devices, which could block a
 * reader forever. Also skips links that do not lead to a file, such as the dangling links that editors leave. With
 * `withBrokenLinks`, those that lead nowhere are listed and marked.
 */
export async function listFolderEntries(folder: string, withBrokenLinks = false): Promise<FolderEntry[]> {
  const dirents = await readdir(folder, { withFileTypes: true });
  const entries: FolderEntry[] = [];
  for (const entry of dirents.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const isFolder = entry.isDirectory();
    const target = isFolder ? 'folder' : await targetOf(folder, entry);
    if (isFolder || target === 'file') entries.push({ name: entry.name, isFolder });
    else if (target === 'nothing' && withBrokenLinks)
      entries.push({ name: entry.name, isFolder, isBrokenLink: true });
  }
  return entries;
}

async function targetOf(folder: string, entry: Dirent): Promise<'file' | 'nothing' | 'other'> {
  if (!entry.isSymbolicLink()) return entry.isFile() ? 'file' : 'other';
  return stat(join(folder, entry.name)).then(
    (stats) => (stats.isFile() ? 'file' : 'other'),
    // These three codes mean a broken link. Keep the entry on other errors, such as denied access, so that the
    // attempt to read it reports the problem.
    (error: unknown) =>
      ['ENOENT', 'ENOTDIR', 'ELOOP'].includes(errorCodeOrMessage(error)) ? 'nothing' : 'file',
  );
}
