import { lstat, readFile, stat } from 'node:fs/promises';
import type { Disk } from './read-text';

/** The `Disk` that uses Node's file system, with absolute paths. */
export const nodeDisk: Disk<string> = {
  stat: async (path) => {
    const info = await stat(path).catch(() => lstat(path));
    if (info.isDirectory()) return { kind: 'folder', bytes: 0 };
    return { kind: info.isFile() || info.isSymbolicLink() ? 'file' : 'other', bytes: info.size };
  },
  read: (path) => readFile(path),
};
