import { basename, isAbsolute, join } from 'node:path';
import { type Message, message } from '#core/base';
import { dumpKindByContent, earlierListsFolder, jsonStart, kindByName, namesBudget } from '#core/input';
import { earlierListsAmong, type InputFile, isKubectlName, isOutput, roleInState } from '#core/workspace';
import { maxBytesOf, maxDumpBytes, whyUnreadable } from '../../files/input-file';
import { nodeDisk } from '../../files/node-disk';
import { errorCodeOrMessage, readText } from '../../files/read-text';
import { cliMessages } from '../messages';
import { ProgressLine } from '../progress';
import type { Terminal } from '../terminal';
import { isYamlName } from './candidates';
import { listFolderEntries } from './entries';
import { expandOperand } from './expand';
import { absolutePath, displayPath } from './location';
import { LongFile } from './long-file';

/** The dumps in the folder of `--state`, and the errors for those that cannot be read. */
export interface StateFiles {
  readonly files: readonly { readonly file: InputFile; readonly absolute: string }[];
  readonly refusals: readonly Message[];
}

/** Reads the saved state in a folder, as the folder `state` beside a cluster is read. Each unreadable dump is refused. */
export async function readStateFiles(folder: string, terminal: Terminal): Promise<StateFiles> {
  const { cwd } = terminal;
  const absoluteFolder = absolutePath(cwd, folder);
  const names = await namesIn(absoluteFolder, folder);
  if (!Array.isArray(names)) return { files: [], refusals: [names] };
  const files: { readonly file: InputFile; readonly absolute: string }[] = [];
  const refusals: Message[] = [];
  for (const name of names) {
    const role = roleInState(name, names);
    if (role === undefined) continue;
    const absolute = join(absoluteFolder, name.replace(/\/$/, ''));
    const path = displayPath(absolute, cwd, isAbsolute(folder));
    const read =
      role === 'history' ? await readHistory(absolute, path) : await readDump(absolute, path, terminal);
    if (!('text' in read)) {
      if (role === 'dump' || /\.(?:txt|log)$/i.test(name)) refusals.push(read);
    } else if (role !== 'output') files.push({ file: read, absolute });
    // Other output, such as that of `tiup cluster display`, counts as if the user had named it. Notes do not.
    else if (isOutput(path, read.text) || namesBudget(read.text))
      files.push({ file: { path, text: read.text }, absolute });
  }
  const isEmpty = files.length + refusals.length === 0;
  const history = join(absoluteFolder, earlierListsFolder);
  const earlier = await namesIn(history, folder);
  for (const name of Array.isArray(earlier) ? earlierListsAmong(earlier) : []) {
    const absolute = join(history, name);
    files.push({
      file: await readHistory(absolute, displayPath(absolute, cwd, isAbsolute(folder))),
      absolute,
    });
  }
  return { files, refusals: isEmpty ? [message(cliMessages.emptyState, { path: folder })] : refusals };
}

async function readHistory(absolute: string, path: string): Promise<InputFile> {
  const maxBytes = maxBytesOf(path);
  const read = (await readText(nodeDisk, absolute, maxBytes)) ?? { unreadable: 'ENOENT' };
  const content = 'text' in read ? read : { text: '', unreadable: whyUnreadable(path, read, maxBytes) };
  return { path, isKeptHistory: true, companion: true, ...content };
}

/** Returns the operands that are folders as `collect` writes them: with a dump of the stores, and no cluster in or below them. */
export async function stateFoldersAmong(paths: readonly string[], { cwd }: Terminal): Promise<string[]> {
  const isCluster = (path: string) =>
    isYamlName(path) && !/^\./.test(basename(path)) && !isKubectlName(basename(path));
  const folders: string[] = [];
  for (const path of paths.filter((one) => one !== '-')) {
    const absolute = absolutePath(cwd, path);
    const names = (await listFolderEntries(absolute).catch(() => [])).map(({ name }) => name);
    if (
      !names.some((name) => /\.json$/i.test(name) && kindByName(name) === 'stores') ||
      names.some(isCluster)
    )
      continue;
    const below = await expandOperand(path, absolute);
    if (!('files' in below && below.files.some(isCluster))) folders.push(path);
  }
  return folders;
}

/** Returns the names in a folder, or an error message. That of a subfolder ends with `/`. */
async function namesIn(absoluteFolder: string, folder: string): Promise<string[] | Message> {
  try {
    return (await listFolderEntries(absoluteFolder)).map(({ name, isFolder }) =>
      isFolder ? `${name}/` : name,
    );
  } catch (error) {
    const reason = errorCodeOrMessage(error);
    if (reason === 'ENOENT') return message(cliMessages.noSuchPath, { path: folder });
    if (reason === 'ENOTDIR') return message(cliMessages.stateNoFolder, { path: folder });
    return message(cliMessages.unreadable, { path: folder, reason });
  }
}

const mebibyte = 1024 * 1024;

/** Reads a dump, or says why it cannot be read. A dump of Regions that exceeds the size limit is read in chunks later. */
export async function readDump(
  absolute: string,
  path: string,
  terminal: Terminal,
): Promise<InputFile | Message> {
  const textOrFailure = await readText(nodeDisk, absolute, maxDumpBytes);
  if (textOrFailure === undefined) return message(cliMessages.noSuchPath, { path });
  if ('text' in textOrFailure) return { path, state: true, ...textOrFailure };
  // `bytes` is the file's size. It is set only if the read failed because the file is too large.
  const { bytes } = textOrFailure;
  if (bytes === undefined) return whyUnreadable(path, textOrFailure, maxDumpBytes);
  try {
    const progress = new ProgressLine(path, terminal);
    const longFile = new LongFile(absolute, (bytesRead) => progress.report(bytesRead / bytes));
    const firstChunk = longFile.from(0).next().value ?? '';
    if (dumpKindByContent(firstChunk, jsonStart(firstChunk)) === 'regions')
      return { path, state: true, text: firstChunk, whole: longFile };
    return message(cliMessages.dumpTooLarge, {
      path,
      size: Math.ceil(bytes / mebibyte),
      limit: maxDumpBytes / mebibyte,
    });
  } catch (error) {
    return message(cliMessages.unreadable, { path, reason: errorCodeOrMessage(error) });
  }
}
