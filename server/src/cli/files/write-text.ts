import { type Message, message, sanitize } from '#core/base';
import { errorCodeOrMessage } from '../../files/read-text';
import { cliMessages } from '../messages';
import { absolutePath } from './location';
import { writeFileAtomically } from './put';

/** Writes an output file. On failure, returns an error message. The default of `write` then leaves an old file unchanged. */
export function writeText(
  text: string,
  file: string,
  cwd: string,
  write: (path: string, text: string) => Promise<void> = writeFileAtomically,
): Promise<Message | undefined> {
  return writeOutput(file, cwd, (path) => write(path, sanitize(text)));
}

/** Calls `write` with the absolute path of an output file. On failure, returns an error message. */
export async function writeOutput(
  file: string,
  cwd: string,
  write: (path: string) => Promise<void>,
): Promise<Message | undefined> {
  try {
    await write(absolutePath(cwd, file));
    return undefined;
  } catch (error) {
    // A reader that closes the pipe early, such as `head`, is not an error.
    if (errorCodeOrMessage(error) === 'EPIPE') return undefined;
    return message(cliMessages.cannotWrite, { path: file, reason: errorCodeOrMessage(error) });
  }
}
