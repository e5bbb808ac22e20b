/**
 * This module reads the input of a command: the files and folders that its operands name, their related files (such
 * as plans and dumps), and the settings files (`.regionwise.yaml`) that apply to them.
 */

import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { limits, type Message, message } from '#core/base';
import { kindByName, looksPasted } from '#core/input';
import {
  analyseFile,
  type Governed,
  type InputFile,
  isDumpName,
  isFoundList,
  isLayerFile,
  isPlanName,
  resolvePath,
} from '#core/workspace';
import { decode } from '../../files/decode';
import { fileMessages, whyUnreadable } from '../../files/input-file';
import { nodeDisk } from '../../files/node-disk';
import { readText } from '../../files/read-text';
import { cliMessages } from '../messages';
import type { Terminal } from '../terminal';
import { inputTooLongMessage, readAtMost, readStream } from './bounded';
import { hasLateTopology, isYamlName, readFirstBytes } from './candidates';
import { expandOperand, unreadableMessage } from './expand';
import { absolutePath, displayPath, inRealFolder } from './location';
import { inRealFolders, withPaths } from './other-paths';
import { type LocatedFile, RelatedFileLoader } from './related-files';
import { parseRevisionOperand, type RevisionOperand, withRevision } from './revision';
import { SettingsLookup } from './settings';
import { withListedSpelling } from './spelling';
import { readDump, readStateFiles, stateFoldersAmong } from './state';

const mebibyte = 1024 * 1024;

/** The number of bytes read from an oversized file, which is enough to recognise its format. */
const headBytes = 64 * 1024;

/**
 * The size limit of pasted output, such as that of `tiup cluster display`. Longer output must go through `import` or
 * `--state`.
 */
const maxPastedBytes = 64 * mebibyte;

export interface InputSet {
  readonly files: readonly InputFile[];
  /** The absolute path of each file, by its display path. */
  readonly absolutePaths: ReadonlyMap<string, string>;
  /** The errors for explicitly requested inputs that cannot be read. */
  readonly refusals: readonly Message[];
  /** The errors for unreadable entries inside the requested folders. These entries may be unrelated to the run. */
  readonly folderErrors: readonly Message[];
  /** The YAML files in those folders that cannot be opened, each with the cause. They are not among `files`. */
  readonly unopened: readonly InputFile[];
  /** True if an operand is a folder. */
  readonly hasFolder?: true;
  /** The display path of standard input, if it was read. */
  readonly stdinPath?: string;
}

/** The name of standard input if `--stdin-filename` is not given. */
export const defaultStdinName = '<stdin>';

export interface ReadFilesOptions {
  /** The folder of the saved state, in place of the one beside each cluster. With false, no saved state is read. */
  readonly state?: string | false | undefined;
  /** The file whose content standard input has. Its related files are read from the disk. */
  readonly stdinFilename?: string | undefined;
}

/**
 * Reads files, folders (recursively), `-` (standard input), a folder of saved state, or one `REVISION:PATH`. Each file is
 * read once, and comes with its related files. This is the only reader of a cluster's files on the command line.
 */
export async function readFiles(
  paths: readonly string[],
  terminal: Terminal,
  { state, stdinFilename }: ReadFilesOptions = {},
): Promise<InputSet> {
  const named = state === undefined ? await stateFoldersAmong(paths, terminal) : [];
  const folder = named.length === 1 ? named[0] : state;
  const [first = '', ...others] = paths.filter((path) => named.length !== 1 || path !== folder);
  const revision = existsSync(absolutePath(terminal.cwd, first)) ? undefined : parseRevisionOperand(first);
  const sets = [
    ...(revision ? [await readOld(revision, terminal)] : []),
    await readOnDisk(
      revision || first === '' ? others : [first, ...others],
      terminal,
      stdinFilename,
      folder === undefined,
    ),
    ...(typeof folder === 'string' ? [await readSaved(folder, terminal)] : []),
  ];
  return sets.reduce(joined);
}

const noFiles: InputSet = {
  files: [],
  absolutePaths: new Map(),
  refusals: [],
  folderErrors: [],
  unopened: [],
};

/** Joins two sets. A file of the second replaces that of the first with the same path. */
function joined(one: InputSet, other: InputSet): InputSet {
  const paths = new Set(other.files.map(({ path }) => path));
  return {
    ...one,
    ...other,
    files: [...one.files.filter(({ path }) => !paths.has(path)), ...other.files],
    absolutePaths: new Map([...one.absolutePaths, ...other.absolutePaths]),
    refusals: [...one.refusals, ...other.refusals],
    folderErrors: [...one.folderErrors, ...other.folderErrors],
    unopened: [...one.unopened, ...other.unopened],
  };
}

/** Old saved state does not describe the running cluster. No fix may write into the copies, so they have no place. */
async function readOld({ revision, path }: RevisionOperand, terminal: Terminal): Promise<InputSet> {
  const read = await withRevision(revision, path, terminal.cwd, (operand, cwd) =>
    readOnDisk([operand], { ...terminal, cwd }, undefined, false),
  );
  return 'files' in read ? { ...read, absolutePaths: new Map() } : { ...noFiles, refusals: [read] };
}

async function readSaved(folder: string, terminal: Terminal): Promise<InputSet> {
  const { files, refusals } = await readStateFiles(folder, terminal);
  const absolutePaths = new Map(files.map(({ file, absolute }) => [file.path, absolute]));
  return { ...noFiles, files: files.map(({ file }) => file), absolutePaths, refusals };
}

async function readOnDisk(
  paths: readonly string[],
  terminal: Terminal,
  stdinFilename: string | undefined,
  withDumps: boolean,
): Promise<InputSet> {
  const operands = await readOperands(paths, terminal, stdinFilename);
  const related = await readRelatedFiles(operands.filesByAbsolutePath, withDumps, terminal);
  if (!related.hasLeftLink) {
    if (related.wayBack === '') return withRelatedFiles(operands, related.files, terminal.cwd);
    // An overlay outside the working folder names its base as `../base`, so the base's files need such paths too.
    const renamed = withPaths(operands, (path) => resolvePath(related.wayBack, path));
    const { files } = await readRelatedFiles(renamed.filesByAbsolutePath, withDumps, terminal);
    const leadsBack = ({ file: { path, text } }: LocatedFile) =>
      !path.startsWith(related.wayBack) && isLayerFile(path, text) && text.includes(basename(terminal.cwd));
    return files.some(leadsBack)
      ? withRelatedFiles(renamed, files, terminal.cwd)
      : withRelatedFiles(operands, related.files, terminal.cwd);
  }
  // The core finds `../base.yaml` by its display path. Behind a linked folder, only real folders give the right one.
  const moved = inRealFolders(operands, terminal.cwd);
  const { files } = await readRelatedFiles(moved.filesByAbsolutePath, withDumps, terminal);
  return withRelatedFiles(moved, files, terminal.cwd);
}

/** What the operands name, without the related files. */
interface Operands extends Omit<InputSet, 'absolutePaths'> {
  /** The files by absolute path. The value is undefined if the file was unreadable. */
  readonly filesByAbsolutePath: ReadonlyMap<string, InputFile | undefined>;
  /** The absolute paths of the operands. */
  readonly roots: readonly string[];
}

async function readOperands(
  paths: readonly string[],
  terminal: Terminal,
  stdinFilename: string | undefined,
): Promise<Operands> {
  const files: InputFile[] = [];
  const refusals: Message[] = [];
  const folderErrors: Message[] = [];
  const unopened: InputFile[] = [];
  const filesByAbsolutePath = new Map<string, InputFile | undefined>();
  // A folder may be named both directly and through a link.
  const seenInRealFolder = new Set<string>();
  // The absolute path of each operand, with the letter case that it has on disk.
  const absoluteByOperand = new Map<string, string>();
  for (const path of paths)
    absoluteByOperand.set(path, await withListedSpelling(absolutePath(terminal.cwd, path)));
  const absoluteOperands = new Set(absoluteByOperand.values());
  const namedFolders = new Set(absoluteOperands);
  for (const operand of absoluteOperands)
    if ((await stat(operand).catch(() => undefined))?.isFile()) namedFolders.add(dirname(operand));
  let stdinPath: string | undefined;
  let hasFolder = false;
  for (const path of paths) {
    if (path === '-') {
      if (stdinPath !== undefined) continue;
      const absolute =
        stdinFilename === undefined
          ? undefined
          : await withListedSpelling(absolutePath(terminal.cwd, stdinFilename));
      stdinPath =
        absolute === undefined
          ? defaultStdinName
          : displayPath(absolute, terminal.cwd, isAbsolute(stdinFilename ?? ''));
      const bytes = await readStream(terminal.stdin(), maxPastedBytes);
      if (bytes === undefined) {
        refusals.push(inputTooLongMessage(stdinPath, maxPastedBytes));
        continue;
      }
      const file = { path: stdinPath, text: decode(bytes) };
      files.push(file);
      if (absolute !== undefined) filesByAbsolutePath.set(absolute, file);
      continue;
    }
    const expansion = await expandOperand(path, absoluteByOperand.get(path) ?? path);
    if (!('files' in expansion)) {
      refusals.push(expansion);
      continue;
    }
    hasFolder ||= expansion.isFolder;
    const toDisplayPath = (file: string) => displayPath(file, terminal.cwd, isAbsolute(path));
    for (const file of expansion.files) {
      const identity = inRealFolder(file);
      if (filesByAbsolutePath.has(file) || seenInRealFolder.has(identity)) continue;
      seenInRealFolder.add(identity);
      const fileOrError =
        absoluteOperands.has(file) && isSavedDump(toDisplayPath(file))
          ? await readDump(file, toDisplayPath(file), terminal)
          : await readInputFile(file, toDisplayPath(file), absoluteOperands.has(file));
      const found: Pick<InputFile, 'inFolder' | 'inSubfolder'> = absoluteOperands.has(file)
        ? {}
        : { inFolder: true, ...(!namedFolders.has(dirname(file)) && { inSubfolder: true }) };
      filesByAbsolutePath.set(file, 'text' in fileOrError ? { ...fileOrError, ...found } : undefined);
      if ('text' in fileOrError) files.push({ ...fileOrError, ...found });
      else (expansion.isFolder ? folderErrors : refusals).push(fileOrError);
      if ('text' in fileOrError || !expansion.isFolder) continue;
      const unread = {
        path: toDisplayPath(file),
        text: '',
        unreadable: fileOrError,
        companion: true,
      } as const;
      // Keep an unreadable plan, so that only its own cluster is refused and the other clusters are answered.
      if (isPlanName(file)) files.push(unread);
      else if (isYamlName(file)) unopened.push(unread);
    }
    for (const link of expansion.brokenLinks.map(toDisplayPath))
      unopened.push({
        path: link,
        text: '',
        unreadable: message(fileMessages.link, { path: link }),
        companion: true,
      });
    folderErrors.push(
      ...expansion.unreadableFolders.map(({ folder, error }) =>
        unreadableMessage(toDisplayPath(folder), error),
      ),
    );
  }
  const roots = [...absoluteByOperand].flatMap(([path, absolute]) => (path === '-' ? [] : absolute));
  return {
    ...{ files, filesByAbsolutePath, refusals, folderErrors, unopened, roots },
    ...(stdinPath === undefined ? {} : { stdinPath }),
    ...(hasFolder && { hasFolder }),
  };
}

/** Returns true for output of pd-ctl in a folder `state`. Rules that the user names there may be edited ones. */
function isSavedDump(path: string): boolean {
  return isDumpName(path) && !['rules', undefined].includes(kindByName(path));
}

/** Joins the operands with their related files and their settings files. */
async function withRelatedFiles(
  { files, filesByAbsolutePath, roots, ...operands }: Operands,
  relatedFiles: readonly LocatedFile[],
  cwd: string,
): Promise<InputSet> {
  // Refuse an unreadable related file if it is needed directly or is a dump (`state`). For a file that is needed only
  // indirectly (`companion`), such as the plan of a related topology, the core library decides.
  const refusals = [
    ...operands.refusals,
    ...relatedFiles.flatMap(({ file }) => (file.companion && !file.state ? [] : (file.unreadable ?? []))),
  ];
  const readableFiles = [...filesByAbsolutePath].flatMap(([absolute, file]) =>
    file === undefined ? [] : [{ file, absolute }],
  );
  const absoluteByPath = new Map(
    [...readableFiles, ...relatedFiles].map(({ file, absolute }) => [file.path, absolute]),
  );
  const relatedPaths = new Set(relatedFiles.map(({ file }) => file.path));
  const allFiles = [
    ...files.filter(({ path }) => !relatedPaths.has(path)),
    ...relatedFiles.map(({ file }) => file),
  ];
  const lookup = new SettingsLookup([cwd, ...roots]);
  const unopened = operands.unopened.filter(({ path }) => !relatedPaths.has(path));
  return {
    ...operands,
    ...(await withSettingsFiles(allFiles, absoluteByPath, cwd, lookup)),
    refusals,
    unopened,
  };
}

/**
 * Adds the applicable settings files to the input, skipping unreadable ones. Each input file lists its settings files
 * in `governed`.
 */
async function withSettingsFiles(
  files: readonly InputFile[],
  absoluteByPath: ReadonlyMap<string, string>,
  cwd: string,
  lookup: SettingsLookup,
): Promise<Pick<InputSet, 'files' | 'absolutePaths'>> {
  const absolutePaths = new Map(absoluteByPath);
  const pathByAbsolute = new Map([...absoluteByPath].map(([path, absolute]) => [absolute, path]));
  const governedFiles: InputFile[] = [];
  const settingsFiles: InputFile[] = [];
  for (const file of files) {
    const governed: Governed[] = [];
    for (const { absolute, within } of await lookup.settingsFor(
      absoluteByPath.get(file.path) ?? join(cwd, file.path),
    )) {
      const knownPath = pathByAbsolute.get(absolute);
      const path = knownPath ?? displayPath(absolute, cwd, isAbsolute(file.path));
      const fileOrError = knownPath === undefined ? await readInputFile(absolute, path) : undefined;
      if (fileOrError !== undefined && !('text' in fileOrError)) continue;
      if (fileOrError !== undefined) settingsFiles.push(fileOrError);
      pathByAbsolute.set(absolute, path);
      absolutePaths.set(path, absolute);
      governed.push({ by: path, within });
    }
    governedFiles.push({ ...file, governed });
  }
  return { files: [...governedFiles, ...settingsFiles], absolutePaths };
}

/** Reads the related files of the files that were read so far. */
async function readRelatedFiles(
  filesByAbsolutePath: ReadonlyMap<string, InputFile | undefined>,
  withDumps: boolean,
  terminal: Terminal,
): Promise<{ readonly files: LocatedFile[]; readonly hasLeftLink: boolean; readonly wayBack: string }> {
  // The search of a folder also finds `state/rules.json`. Beside a topology, that is a dump and no file of rules.
  // Likewise, only its manifest makes `pods.json` a list of kubectl.
  const isOutput = ({ path, text, inFolder }: InputFile) =>
    inFolder && (isDumpName(path) ? withDumps : isFoundList(path, text));
  // The search reads an unreadable file again, so that the record of the cluster beside it can name it.
  const givenFiles = new Map(
    [...filesByAbsolutePath].flatMap(([absolute, file]) =>
      file && !isOutput(file) ? [[absolute, file] as const] : [],
    ),
  );
  const loader = new RelatedFileLoader(givenFiles, withDumps, terminal);
  const relatedFiles: LocatedFile[] = [];
  for (const [absolute, file] of givenFiles) relatedFiles.push(...(await loader.loadFor({ file, absolute })));
  return { files: relatedFiles, hasLeftLink: loader.hasLeftLink, wayBack: loader.wayBack };
}

/** Reads one file, or returns an error message. */
async function readInputFile(
  absolute: string,
  path: string,
  isOperand = false,
): Promise<InputFile | Message> {
  try {
    let maxBytes: number = limits.fileLength;
    const stats = await stat(absolute);
    if (stats.isFIFO()) {
      const bytes = await readAtMost(absolute, maxPastedBytes);
      return bytes === undefined ? inputTooLongMessage(path, maxPastedBytes) : { path, text: decode(bytes) };
    }
    if (stats.size > maxBytes) {
      const head = decode(await readFirstBytes(absolute, headBytes));
      const hasUnknownFormat =
        !isPlanName(path) &&
        analyseFile(path, head).read.kind === 'none' &&
        !(await hasLateTopology(absolute, stats.size));
      // An oversized file of unknown format is no error, and its head is enough. But pasted command output given as an
      // operand is read in full, because its head would describe only a part of the cluster.
      if (hasUnknownFormat && !(isOperand && looksPasted(head))) return { path, text: head };
      if (hasUnknownFormat) maxBytes = maxPastedBytes;
    }
    const textOrFailure = await readText(nodeDisk, absolute, maxBytes);
    if (textOrFailure === undefined) return message(cliMessages.noSuchPath, { path });
    return 'text' in textOrFailure
      ? { path, ...textOrFailure }
      : whyUnreadable(path, textOrFailure, maxBytes);
  } catch (error) {
    return unreadableMessage(path, error);
  }
}
