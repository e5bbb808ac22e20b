import type { Dirent } from 'node:fs';
import { lstat, readFile, stat } from 'node:fs/promises';
import type { FileOperations } from './read-text';

/** The `FileOperations` that uses Node's file system, with absolute paths. */
export const nodeDisk: FileOperations<string> = {
  stat: async (path) => {
    // `stat` fails for a dangling link. `lstat` then describes the link itself, which counts as a file.
    const stats = await stat(path).catch(() => lstat(path));
    if (stats.isDirectory()) return { kind: 'folder', bytes: 0 };
    return { kind: stats.isFile() || stats.isSymbolicLink() ? 'file' : 'other', bytes: stats.size };
  },
  read: (path) => readFile(path),
};

/** Returns the name of a folder's entry as the search for related files takes it: a subfolder ends with `/`. */
export function listedName(entry: Dirent): string {
  return entry.isDirectory() ? `${entry.name}/` : entry.name;
}
