import { resolve } from 'node:path';
import { type Message, message, sanitize } from '#core/base';
import { reasonOf } from '../../files/read-text';
import { words } from '../messages';
import { putFile } from './put';

/** Writes an output file. On failure, returns an error message and leaves an existing file unchanged. */
export async function writeText(text: string, file: string, cwd: string): Promise<Message | undefined> {
  try {
    await putFile(resolve(cwd, file), sanitize(text));
    return undefined;
  } catch (error) {
    // A reader that closes the pipe early, such as `head`, is not an error.
    if (reasonOf(error) === 'EPIPE') return undefined;
    return message(words.cannotWrite, { path: file, reason: reasonOf(error) });
  }
}
