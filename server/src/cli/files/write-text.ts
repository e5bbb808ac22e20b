import { resolve } from 'node:path';
import { type Message, message, sanitize } from '#core/base';
import { reasonOf } from '../../files/read-text';
import { words } from '../messages';
import { putFile } from './put';

/** Writes a file of our own, for people or programs. Gives what went wrong, if anything; an older file is as it was then. */
export async function writeText(text: string, file: string, cwd: string): Promise<Message | undefined> {
  try {
    await putFile(resolve(cwd, file), sanitize(text));
    return undefined;
  } catch (error) {
    // A reader that went away had enough, as behind `| head`.
    if (reasonOf(error) === 'EPIPE') return undefined;
    return message(words.cannotWrite, { path: file, reason: reasonOf(error) });
  }
}
