import { isAbsolute, join, resolve } from 'node:path';
import { type Message, message } from '#core/base';
import { contentOf, jsonStart } from '#core/input';
import { type InputFile, isDumpName } from '#core/workspace';
import { dumpBytesMost, whyUnreadable } from '../../files/input-file';
import { nodeDisk } from '../../files/node-disk';
import { readText, reasonOf } from '../../files/read-text';
import { words } from '../messages';
import { Progress } from '../progress';
import type { Terminal } from '../terminal';
import { entriesOf } from './entries';
import { LongFile } from './long-file';
import { displayPath } from './read';

export interface StateFiles {
  readonly files: readonly { readonly file: InputFile; readonly absolute: string }[];
  readonly refusals: readonly Message[];
}

/** Reads the dumps of `--state`: every `*.json` directly in the folder. Each unreadable file becomes a refusal. */
export async function readStateFiles(folder: string, terminal: Terminal): Promise<StateFiles> {
  const { cwd } = terminal;
  const base = resolve(cwd, folder);
  const names = await jsonFilesOf(base, folder);
  if (!Array.isArray(names)) return { files: [], refusals: [names] };
  const files: { readonly file: InputFile; readonly absolute: string }[] = [];
  const refusals: Message[] = [];
  for (const name of names) {
    const absolute = join(base, name);
    const path = displayPath(absolute, cwd, isAbsolute(folder));
    const read = await readDump(absolute, path, terminal);
    if ('text' in read) files.push({ file: { ...read, state: true }, absolute });
    else refusals.push(read);
  }
  return { files, refusals };
}

async function jsonFilesOf(base: string, folder: string): Promise<string[] | Message> {
  try {
    const entries = await entriesOf(base);
    const names = entries
      .filter(({ name, isFolder }) => /\.json$/i.test(name) && (!isFolder || isDumpName(`state/${name}`)))
      .map(({ name }) => name);
    return names.length === 0 ? message(words.emptyState, { path: folder }) : names;
  } catch (error) {
    const reason = reasonOf(error);
    if (reason === 'ENOENT') return message(words.noSuchPath, { path: folder });
    if (reason === 'ENOTDIR') return message(words.stateNoFolder, { path: folder });
    return message(words.unreadable, { path: folder, reason });
  }
}

const mebibyte = 1024 * 1024;

/** Reads a file of `--state`, or says why it cannot be read. A long dump of Regions is read piece by piece. */
async function readDump(absolute: string, path: string, terminal: Terminal): Promise<InputFile | Message> {
  const read = await readText(nodeDisk, absolute, dumpBytesMost);
  if (read === undefined) return message(words.noSuchPath, { path });
  if ('text' in read) return { path, ...read };
  const { bytes: size } = read;
  if (size === undefined) return whyUnreadable(path, read, dumpBytesMost);
  try {
    const progress = new Progress(path, terminal);
    const whole = new LongFile(absolute, (bytes) => progress.reached(bytes / size));
    const text = whole.from(0).next().value ?? '';
    if (contentOf(text, jsonStart(text)) === 'regions') return { path, text, whole };
    return message(words.dumpTooLarge, {
      path,
      size: Math.ceil(size / mebibyte),
      limit: dumpBytesMost / mebibyte,
    });
  } catch (error) {
    return message(words.unreadable, { path, reason: reasonOf(error) });
  }
}
