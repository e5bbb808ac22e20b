import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { type Message, message, tr } from '#core/base';
import type { SplitFile } from '#core/input';
import { errorCodeOrMessage } from '../../files/read-text';
import { type Refusal, refuse } from '../command';
import { cliMessages } from '../messages';
import type { Terminal } from '../terminal';
import { inputTooLongMessage } from './bounded';
import { sampleStream } from './sample-stream';

const isFolderMessage = tr('{path} is a folder. Name its files one by one, or as {path}/*');

const isAddressMessage = tr(
  'An address was given in place of a file. Read a running cluster with --pd URL or --prometheus URL, and put a password into REGIONWISE_PD_PASSWORD or REGIONWISE_PROMETHEUS_PASSWORD.',
);

/** Reads exactly the named files, without related files such as plans. The path `-` means standard input. */
export async function readNamedFiles(
  paths: readonly string[],
  terminal: Terminal,
): Promise<SplitFile[] | Refusal> {
  const files: SplitFile[] = [];
  for (const path of new Set(paths)) {
    const file = await readPath(path, terminal, 1 / paths.length);
    if ('template' in file) return refuse(file);
    files.push(file);
  }
  return files;
}

/** Returns a file or an error message. `share` is the file's fraction of the memory for rows. */
async function readPath(path: string, { cwd, stdin }: Terminal, share: number): Promise<SplitFile | Message> {
  try {
    const stats = path === '-' ? undefined : await stat(resolve(cwd, path));
    if (stats?.isDirectory()) return message(isFolderMessage, { path });
    const name = stats ? path : '<stdin>';
    const file = await sampleStream(
      name,
      stats ? createReadStream(resolve(cwd, path)) : stdin(),
      stats?.size ?? 0,
      share,
    );
    return typeof file === 'number' ? inputTooLongMessage(name, file) : file;
  } catch (error) {
    // The pattern matches a URL or `user:password@host`. The message leaves out `path`, because it may contain a
    // password.
    if (/^[a-z][a-z\d+]+:\/\/|^[^:/\\]+:[^\\].*@/is.test(path)) return message(isAddressMessage);
    const reason = errorCodeOrMessage(error);
    return message(reason === 'ENOENT' ? cliMessages.noSuchPath : cliMessages.unreadable, { path, reason });
  }
}
