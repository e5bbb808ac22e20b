/** The file reader of the command line, the language server and the extension. It imports neither Node nor the core. */

import { type Decoded, decodeText } from './decode';

/** What the reader needs of a file system. `At` is its way to name a file. Errors have a `code` such as `EACCES`. */
export interface Disk<At> {
  /** A link that leads nowhere counts as a file. `other` is a pipe, a socket or a device. */
  stat(at: At): Promise<{ readonly kind: 'file' | 'folder' | 'other'; readonly bytes: number }>;
  read(at: At): Promise<Uint8Array>;
}

/** A file that exists, but gives no text. */
export interface Unreadable {
  /** The system's name of the cause, such as `EACCES`, `EISDIR` or `EFBIG`. */
  readonly unreadable: string;
  /** The size of a file that is too large. */
  readonly bytes?: number;
}

export type FileRead = Decoded | Unreadable;

const noSuchFile = ['ENOENT', 'ENOTDIR', 'ENAMETOOLONG'];

/**
 * Reads a file and decodes it. Returns undefined if there is no such file. Pipes and devices count as none, because
 * reading them may never end. Never throws.
 */
export async function readText<At>(disk: Disk<At>, at: At, bytesMost: number): Promise<FileRead | undefined> {
  let exists = false;
  try {
    const { kind, bytes } = await disk.stat(at);
    exists = true;
    if (kind === 'other') return undefined;
    if (kind === 'folder') return { unreadable: 'EISDIR' };
    return bytes > bytesMost ? { unreadable: 'EFBIG', bytes } : decodeText(await disk.read(at));
  } catch (error) {
    const unreadable = reasonOf(error);
    return !exists && noSuchFile.includes(unreadable) ? undefined : { unreadable };
  }
}

/** Returns the system's short name of what went wrong, such as `EACCES`. */
export function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return 'code' in error && typeof error.code === 'string' ? error.code : error.message;
}
