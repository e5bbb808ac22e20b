/** Finds the files that an operand names, and searches folders for possible input files. */

import { readdir, readFile, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { type Message, message, nearest } from '#core/base';
import { isSearchedFolder } from '#core/workspace';
import { errorCodeOrMessage } from '../../files/read-text';
import { cliMessages } from '../messages';
import { isCandidateInput, isYamlName, mayDescribeCluster } from './candidates';
import { type FolderEntry, listFolderEntries } from './entries';

/** The files that one operand expands to, as absolute paths. */
interface OperandExpansion {
  readonly isFolder: boolean;
  readonly files: string[];
  /** True if YAML was skipped, so that the folder does not count as empty. */
  hasUnrelatedYaml?: true;
  /** The first file that deploys TiDB in a form that we do not read. It matters only if no file describes a cluster. */
  otherForm?: string;
  /** The links with the name of a YAML file that lead to no file. */
  readonly brokenLinks: string[];
  /** The subfolders that cannot be listed. */
  readonly unreadableFolders: { readonly folder: string; readonly error: unknown }[];
}

/** Returns the files that an operand names, or why it names none. */
export async function expandOperand(path: string, absolute: string): Promise<OperandExpansion | Message> {
  try {
    const stats = await stat(absolute);
    if (stats.isDirectory()) {
      const expansion: OperandExpansion = {
        isFolder: true,
        files: [],
        brokenLinks: [],
        unreadableFolders: [],
      };
      await walk(absolute, await listFolderEntries(absolute, true), expansion);
      if (expansion.otherForm && !expansion.files.some(mayDescribeCluster))
        expansion.files.push(expansion.otherForm);
      const isEmpty = expansion.files.length + expansion.unreadableFolders.length === 0;
      return isEmpty && !expansion.hasUnrelatedYaml ? message(cliMessages.emptyFolder, { path }) : expansion;
    }
    // Accept a pipe, as in `regionwise check <(generate)`.
    if (stats.isFile() || stats.isFIFO())
      return { isFolder: false, files: [absolute], brokenLinks: [], unreadableFolders: [] };
    return message(cliMessages.notAFile, { path });
  } catch (error) {
    return errorCodeOrMessage(error) === 'ENOENT'
      ? missingPathMessage(path, absolute)
      : unreadableMessage(path, error);
  }
}

/** Searches a folder recursively, in order of name, and adds the possible input files to `expansion`. */
async function walk(
  folder: string,
  entries: readonly FolderEntry[],
  expansion: OperandExpansion,
): Promise<void> {
  const names = new Set(entries.map(({ name }) => name));
  for (const { name, isFolder, isBrokenLink } of entries) {
    const path = join(folder, name);
    if (isBrokenLink) {
      if (isYamlName(name)) expansion.brokenLinks.push(path);
    } else if (!isFolder) {
      const isCandidate = await isCandidateInput(path, names);
      if (isCandidate === 'other-form') expansion.otherForm ??= path;
      else if (isCandidate) expansion.files.push(path);
      else if (isYamlName(name)) expansion.hasUnrelatedYaml = true;
    } else if (isSearchedFolder(name) && !(await isCopyOfRegionwise(path))) {
      try {
        await walk(path, await listFolderEntries(path, true), expansion);
      } catch (error) {
        expansion.unreadableFolders.push({ folder: path, error });
      }
    }
  }
}

/** Returns whether a folder holds Regionwise's own Action. Its samples and tests are not the user's clusters. */
async function isCopyOfRegionwise(folder: string): Promise<boolean> {
  return /^name: Regionwise$/m.test(await readFile(join(folder, 'action.yml'), 'utf8').catch(() => ''));
}

/** Returns the message for a missing path, and suggests a similar name from the same folder. */
async function missingPathMessage(path: string, absolute: string): Promise<Message> {
  const name = basename(absolute);
  const namesInFolder = await readdir(dirname(absolute)).catch(() => []);
  // A dangling link appears in the listing, and must not be suggested for itself.
  const similarName = nearest(
    name,
    namesInFolder.filter((other) => other !== name),
  );
  if (similarName === undefined) return message(cliMessages.noSuchPath, { path });
  return message(cliMessages.noSuchPathNear, {
    path,
    near: join(dirname(path), similarName).replaceAll('\\', '/'),
  });
}

export function unreadableMessage(path: string, error: unknown): Message {
  return message(cliMessages.unreadable, { path, reason: errorCodeOrMessage(error) });
}
