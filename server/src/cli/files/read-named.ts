import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { type Message, message, tr } from '#core/base';
import type { InputFile } from '#core/workspace';
import { decodeText } from '../../files/decode';
import { errorCodeOrMessage } from '../../files/read-text';
import { type Refusal, refuse } from '../command';
import { cliMessages } from '../messages';
import type { Terminal } from '../terminal';
import { inputTooLongMessage, readAtMost } from './bounded';

const isFolderMessage = tr('{path} is a folder. Name its files one by one, or as {path}/*');

const isAddressMessage = tr(
  'An address was given in place of a file. Read a running cluster with --pd URL or --prometheus URL, and put a password into REGIONWISE_PD_PASSWORD or REGIONWISE_PROMETHEUS_PASSWORD.',
);

/**
 * The size limit of an input. A schema of 100,000 tables is smaller, so a larger file is probably an export with rows.
 */
const maxMebibytes = 256;
const maxBytes = maxMebibytes * 2 ** 20;

/** Reads exactly the named files in full, without related files such as plans. The path `-` means standard input. */
export async function readNamedFiles(
  paths: readonly string[],
  terminal: Terminal,
): Promise<InputFile[] | Refusal> {
  const files: InputFile[] = [];
  for (const path of new Set(paths)) {
    const name = path === '-' ? '<stdin>' : path;
    const bytesOrProblem =
      path === '-' ? await terminal.readStdin(maxBytes) : await readPath(path, terminal.cwd);
    if (bytesOrProblem === undefined) return refuse(inputTooLongMessage(name, maxBytes));
    if ('template' in bytesOrProblem) return refuse(bytesOrProblem);
    files.push({ path: name, ...decodeText(bytesOrProblem) });
  }
  return files;
}

/** Returns the bytes of a file, or an error message. Returns undefined if a pipe or a device exceeds the size limit. */
async function readPath(path: string, cwd: string): Promise<Uint8Array | Message | undefined> {
  try {
    const stats = await stat(resolve(cwd, path));
    if (stats.isDirectory()) return message(isFolderMessage, { path });
    const size = Math.ceil(stats.size / 2 ** 20);
    if (size > maxMebibytes) return message(cliMessages.tooLarge, { path, size, limit: maxMebibytes });
    return await readAtMost(resolve(cwd, path), maxBytes);
  } catch (error) {
    // The pattern matches a URL or `user:password@host`. The message leaves out `path`, because it may contain a
    // password.
    if (/^[a-z][a-z\d+]+:\/\/|^[^:/\\]+:[^\\].*@/is.test(path)) return message(isAddressMessage);
    const reason = errorCodeOrMessage(error);
    return message(reason === 'ENOENT' ? cliMessages.noSuchPath : cliMessages.unreadable, { path, reason });
  }
}
