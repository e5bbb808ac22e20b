import { isAbsolute, join } from 'node:path';
import { type Message, message } from '#core/base';
import { dumpKindByContent, hasKnownOutput, jsonStart, kindByName } from '#core/input';
import { type InputFile, isDumpName, isHistoryName } from '#core/workspace';
import { maxBytesOf, maxDumpBytes, whyUnreadable } from '../../files/input-file';
import { nodeDisk } from '../../files/node-disk';
import { errorCodeOrMessage, readText } from '../../files/read-text';
import { cliMessages } from '../messages';
import { ProgressLine } from '../progress';
import type { Terminal } from '../terminal';
import { listFolderEntries } from './entries';
import { absolutePath } from './location';
import { LongFile } from './long-file';
import { displayPath } from './read';

/** The dumps in the folder of `--state`, and the errors for those that cannot be read. */
export interface StateFiles {
  readonly files: readonly { readonly file: InputFile; readonly absolute: string }[];
  readonly refusals: readonly Message[];
}

/**
 * Reads the dumps of `--state`: every `*.json` directly in the folder, kubectl's lists, other known output and the
 * history. Each unreadable dump adds an error to `refusals`.
 */
export async function readStateFiles(folder: string, terminal: Terminal): Promise<StateFiles> {
  const { cwd } = terminal;
  const absoluteFolder = absolutePath(cwd, folder);
  const namesOrError = await jsonFilesOf(absoluteFolder, folder);
  if (!Array.isArray(namesOrError)) return { files: [], refusals: [namesOrError] };
  const files: { readonly file: InputFile; readonly absolute: string }[] = [];
  const refusals: Message[] = [];
  for (const name of namesOrError) {
    const absolute = join(absoluteFolder, name);
    const path = displayPath(absolute, cwd, isAbsolute(folder));
    if (isHistoryName(`state/${name}`)) {
      files.push({ file: await readHistory(absolute, path), absolute });
      continue;
    }
    const fileOrError = await readDump(absolute, path, terminal);
    if (!('text' in fileOrError)) refusals.push(fileOrError);
    else if (!isLog(name)) files.push({ file: { ...fileOrError, state: true }, absolute });
    // Other output, such as that of `tiup cluster display`, counts as if the user had named it. Notes do not.
    else if (hasKnownOutput(fileOrError.text)) files.push({ file: fileOrError, absolute });
  }
  return { files, refusals };
}

async function readHistory(absolute: string, path: string): Promise<InputFile> {
  const maxBytes = maxBytesOf(path);
  const read = (await readText(nodeDisk, absolute, maxBytes)) ?? { unreadable: 'ENOENT' };
  const content = 'text' in read ? read : { text: '', unreadable: whyUnreadable(path, read, maxBytes) };
  return { path, isKeptHistory: true, companion: true, ...content };
}

function isLog(name: string): boolean {
  return /\.(?:txt|log)$/i.test(name) && !isDumpName(`state/${name}`);
}

/** Returns true for a folder as `collect` writes it: it has a dump of the stores, and no YAML file. */
export async function isDumpFolder(path: string, { cwd }: Terminal): Promise<boolean> {
  const entries = await listFolderEntries(absolutePath(cwd, path)).catch(() => []);
  return (
    entries.some(({ name }) => /\.json$/i.test(name) && kindByName(name) === 'stores') &&
    !entries.some(({ name }) => /^[^.].*\.ya?ml$/i.test(name) && !isDumpName(`state/${name}`))
  );
}

/**
 * Returns the names of the JSON files in a folder, or an error message. A subfolder named like a dump, such as
 * `stores.json`, is listed too, so that the user is told it cannot be read.
 */
async function jsonFilesOf(absoluteFolder: string, folder: string): Promise<string[] | Message> {
  try {
    const entries = await listFolderEntries(absoluteFolder);
    const names = entries
      .filter(
        ({ name, isFolder }) =>
          isDumpName(`state/${name}`) ||
          isHistoryName(`state/${name}`) ||
          (/\.(?:json|txt|log)$/i.test(name) && !isFolder),
      )
      .map(({ name }) => name);
    return names.length === 0 ? message(cliMessages.emptyState, { path: folder }) : names;
  } catch (error) {
    const reason = errorCodeOrMessage(error);
    if (reason === 'ENOENT') return message(cliMessages.noSuchPath, { path: folder });
    if (reason === 'ENOTDIR') return message(cliMessages.stateNoFolder, { path: folder });
    return message(cliMessages.unreadable, { path: folder, reason });
  }
}

const mebibyte = 1024 * 1024;

/**
 * Reads a file of `--state`, or says why it cannot be read. A dump of Regions that exceeds the size limit is read in
 * chunks later.
 */
async function readDump(absolute: string, path: string, terminal: Terminal): Promise<InputFile | Message> {
  const textOrFailure = await readText(nodeDisk, absolute, maxDumpBytes);
  if (textOrFailure === undefined) return message(cliMessages.noSuchPath, { path });
  if ('text' in textOrFailure) return { path, ...textOrFailure };
  // `bytes` is the file's size. It is set only if the read failed because the file is too large.
  const { bytes } = textOrFailure;
  if (bytes === undefined) return whyUnreadable(path, textOrFailure, maxDumpBytes);
  try {
    const progress = new ProgressLine(path, terminal);
    const longFile = new LongFile(absolute, (bytesRead) => progress.report(bytesRead / bytes));
    const firstChunk = longFile.from(0).next().value ?? '';
    if (dumpKindByContent(firstChunk, jsonStart(firstChunk)) === 'regions')
      return { path, text: firstChunk, whole: longFile };
    return message(cliMessages.dumpTooLarge, {
      path,
      size: Math.ceil(bytes / mebibyte),
      limit: maxDumpBytes / mebibyte,
    });
  } catch (error) {
    return message(cliMessages.unreadable, { path, reason: errorCodeOrMessage(error) });
  }
}
