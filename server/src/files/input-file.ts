/** This module converts the result of `readText` into an input file for the core. */

import { limits, type Message, message, tr } from '#core/base';
import { type InputFile, isDumpName, isPlanName } from '#core/workspace';
import type { FileRead, Unreadable } from './read-text';

const mebibyte = 1024 * 1024;

/** The size limit of a dump. Only a dump of Regions can be longer, and `--state` reads that dump in pieces. */
export const dumpBytesMost = 64 * mebibyte;

export const fileMessages = {
  unreadable: tr('{path}: cannot be read ({reason})'),
  folder: tr('{path}: cannot be read, because it is a folder'),
  tooLarge: tr('{path}: {size} MiB is more than the {limit} MiB that an input file may have'),
};

/** Returns the size up to which a file beside a topology is read. */
export function bytesMostOf(path: string): number {
  return isDumpName(path) ? dumpBytesMost : limits.fileLength;
}

/**
 * Returns a file that was found beside another. A plan or a dump that cannot be read is kept with the reason, because the
 * answer would be wrong without it. Any other unreadable file is left out.
 */
export function companionFile(path: string, read: FileRead | undefined): InputFile | undefined {
  if (read === undefined) return undefined;
  if ('text' in read) return { path, ...read };
  if (!isPlanName(path) && !isDumpName(path)) return undefined;
  return { path, text: '', unreadable: whyUnreadable(path, read, bytesMostOf(path)) };
}

/** Returns the message that names an unreadable file and the cause. `bytesMost` is the size limit that applied. */
export function whyUnreadable(path: string, { unreadable, bytes }: Unreadable, bytesMost: number): Message {
  if (bytes !== undefined)
    return message(fileMessages.tooLarge, {
      path,
      size: Math.ceil(bytes / mebibyte),
      limit: bytesMost / mebibyte,
    });
  const template = unreadable === 'EISDIR' ? fileMessages.folder : fileMessages.unreadable;
  return message(template, { path, reason: unreadable });
}
