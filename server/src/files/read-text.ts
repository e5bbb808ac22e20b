/** Reads files for the command line, the language server and the extension. Imports neither Node.js nor the core. */

import { decode } from './decode';

/** The file system operations that `readText` needs. `FileId` is a path or a URI. Errors have a `code` such as `EACCES`. */
export interface FileOperations<FileId> {
  /** Returns the kind and size of an entry. A dangling link counts as a file. `other` is a pipe, a socket or a device. */
  stat(file: FileId): Promise<{ readonly kind: 'file' | 'folder' | 'other'; readonly bytes: number }>;
  read(file: FileId): Promise<Uint8Array>;
}

/** A file that exists but cannot be read. */
export interface Unreadable {
  /** The system's error code, such as `EACCES`, `EISDIR` or `EFBIG`. */
  readonly unreadable: string;
  /** The size of a file that is too large. */
  readonly bytes?: number;
}

export type FileRead = { readonly text: string } | Unreadable;

const missingFileCodes = ['ENOENT', 'ENOTDIR', 'ENAMETOOLONG'];

/**
 * Reads and decodes a file, and never throws. Returns undefined if the file does not exist. A pipe or a device counts
 * as missing, because reading it may never end.
 */
export async function readText<FileId>(
  disk: FileOperations<FileId>,
  file: FileId,
  maxBytes: number,
): Promise<FileRead | undefined> {
  let exists = false;
  try {
    const { kind, bytes } = await disk.stat(file);
    exists = true;
    if (kind === 'other') return undefined;
    if (kind === 'folder') return { unreadable: 'EISDIR' };
    return bytes > maxBytes ? { unreadable: 'EFBIG', bytes } : { text: decode(await disk.read(file)) };
  } catch (error) {
    const errorCode = errorCodeOrMessage(error);
    return !exists && missingFileCodes.includes(errorCode) ? undefined : { unreadable: errorCode };
  }
}

/** Returns the system's error code, such as `EACCES`, or else the error's message. */
export function errorCodeOrMessage(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return 'code' in error && typeof error.code === 'string' ? error.code : error.message;
}
