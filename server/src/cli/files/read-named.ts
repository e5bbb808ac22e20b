import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { type Message, message, tr } from '#core/base';
import type { InputFile } from '#core/workspace';
import { decodeText } from '../../files/decode';
import { reasonOf } from '../../files/read-text';
import { type Refusal, refuse } from '../command';
import { words } from '../messages';
import type { Terminal } from '../terminal';
import { beyondLimit, readAtMost } from './bounded';

const folder = tr('{path} is a folder. Name its files one by one, or as {path}/*');

const address = tr(
  'An address was given in place of a file. Read a running cluster with --pd URL or --prometheus URL, and put a password into REGIONWISE_PD_PASSWORD or REGIONWISE_PROMETHEUS_PASSWORD.',
);

/** The size limit of an input. A schema of 100,000 tables is smaller, so a larger file is probably a dump with data. */
const mebibytesMost = 256;
const bytesMost = mebibytesMost * 2 ** 20;

/** Reads exactly the named files in full, without their companion files. The path `-` means standard input. */
export async function readNamed(
  paths: readonly string[],
  terminal: Terminal,
): Promise<InputFile[] | Refusal> {
  const files: InputFile[] = [];
  for (const path of new Set(paths)) {
    const name = path === '-' ? '<stdin>' : path;
    const bytes = path === '-' ? await terminal.readStdin(bytesMost) : await readPath(path, terminal.cwd);
    if (bytes === undefined) return refuse(beyondLimit(name, bytesMost));
    if ('template' in bytes) return refuse(bytes);
    files.push({ path: name, ...decodeText(bytes) });
  }
  return files;
}

async function readPath(path: string, cwd: string): Promise<Uint8Array | Message | undefined> {
  try {
    const info = await stat(resolve(cwd, path));
    if (info.isDirectory()) return message(folder, { path });
    const size = Math.ceil(info.size / 2 ** 20);
    if (size > mebibytesMost) return message(words.tooLarge, { path, size, limit: mebibytesMost });
    return await readAtMost(resolve(cwd, path), bytesMost);
  } catch (error) {
    // The operand is not repeated, because any part of it may be a password.
    if (/^[a-z][a-z\d+]+:\/\/|^[^:/\\]+:[^\\].*@/is.test(path)) return message(address);
    const reason = reasonOf(error);
    return message(reason === 'ENOENT' ? words.noSuchPath : words.unreadable, { path, reason });
  }
}
