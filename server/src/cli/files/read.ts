import { readdir, stat } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { limits, type Message, message, nearest } from '#core/base';
import { looksPasted } from '#core/input';
import { analyseFile, type Governed, type InputFile, isPlanName } from '#core/workspace';
import { decode, decodeText } from '../../files/decode';
import { bytesMostOf, companionFile, whyUnreadable } from '../../files/input-file';
import { nodeDisk } from '../../files/node-disk';
import { readText, reasonOf } from '../../files/read-text';
import { words } from '../messages';
import type { Terminal } from '../terminal';
import { beyondLimit, readAtMost } from './bounded';
import { headOf, isCandidate } from './candidates';
import { Companions, type LocatedFile } from './companions';
import { type Entry, entriesOf } from './entries';
import { SettingsLookup } from './settings';
import { asListed } from './spelling';

const mebibyte = 1024 * 1024;

/** Of a file that is too long: enough to tell whether it is ours. */
const headBytes = 64 * 1024;

/** Longer output is for `import`, or for `--state`. */
const pastedBytes = 64 * mebibyte;

export interface InputSet {
  readonly files: readonly InputFile[];
  /** Where the files are, by their paths; what came from standard input is nowhere. */
  readonly locations: ReadonlyMap<string, string>;
  /** What was asked for and cannot be read. */
  readonly refusals: readonly Message[];
  /** What stands in the folders that were asked for and cannot be read: nobody may have meant it. */
  readonly unread: readonly Message[];
  /** The path of what came from standard input, where something did. */
  readonly stdin?: string;
}

/** The name of standard input where nobody says what file it stands for. */
const anonymous = '<stdin>';

/**
 * Reads files, folders (with all that is below) and `-` (standard input), each file once. `stdinFilename`: the
 * file that standard input stands for, so that what belongs to it is found; on the disk it is not looked at.
 * `withDumps`: read those beside a topology, too.
 */
export async function readInput(
  paths: readonly string[],
  terminal: Terminal,
  stdinFilename?: string,
  withDumps = true,
): Promise<InputSet> {
  const files: InputFile[] = [];
  const refusals: Message[] = [];
  const unread: Message[] = [];
  /** Of every file read, where it is. */
  const seen = new Map<string, InputFile | undefined>();
  const listed = new Map<string, string>();
  for (const path of paths) listed.set(path, await asListed(resolve(terminal.cwd, path)));
  const operands = new Set(listed.values());
  let stdin: string | undefined;
  for (const path of paths) {
    if (path === '-') {
      if (stdin !== undefined) continue;
      const absolute =
        stdinFilename === undefined ? undefined : await asListed(resolve(terminal.cwd, stdinFilename));
      stdin =
        absolute === undefined
          ? anonymous
          : displayPath(absolute, terminal.cwd, isAbsolute(stdinFilename ?? ''));
      const bytes = await terminal.readStdin(pastedBytes);
      if (bytes === undefined) {
        refusals.push(beyondLimit(stdin, pastedBytes));
        continue;
      }
      const file = { path: stdin, ...decodeText(bytes) };
      files.push(file);
      if (absolute !== undefined) seen.set(absolute, file);
      continue;
    }
    const found = await filesAt(path, listed.get(path) ?? path);
    if (!('files' in found)) {
      refusals.push(found);
      continue;
    }
    const shown = (file: string) => displayPath(file, terminal.cwd, isAbsolute(path));
    for (const file of found.files) {
      if (seen.has(file)) continue;
      const read = await readOne(file, shown(file), operands.has(file));
      seen.set(file, 'text' in read ? read : undefined);
      if ('text' in read) files.push(operands.has(file) ? read : { ...read, inFolder: true });
      else (found.isFolder ? unread : refusals).push(read);
      // Other clusters of the folder get their answers, but not the one of this plan.
      if (!('text' in read) && found.isFolder && isPlanName(file))
        files.push({ path: shown(file), text: '', unreadable: read, companion: true });
    }
    unread.push(...found.locked.map(({ folder, error }) => unreadable(shown(folder), error)));
  }
  const companions = await readCompanions(seen, withDumps);
  // The core decides whether the plan of a topology that was itself only found beside these matters.
  refusals.push(
    ...companions.flatMap(({ file }) => (file.companion && !file.state ? [] : (file.unreadable ?? []))),
  );
  const named = [...seen].flatMap(([absolute, file]) => (file === undefined ? [] : [{ file, absolute }]));
  const located = new Map([...named, ...companions].map(({ file, absolute }) => [file.path, absolute]));
  const all = [...files, ...companions.map(({ file }) => file)];
  const tops = [terminal.cwd, ...[...listed].flatMap(([path, absolute]) => (path === '-' ? [] : absolute))];
  const governed = await underSettings(all, located, terminal.cwd, new SettingsLookup(tops));
  return { ...governed, refusals, unread, ...(stdin === undefined ? {} : { stdin }) };
}

/** Adds the settings over the files, and says of each file which they are. Unreadable ones refuse nothing. */
async function underSettings(
  files: readonly InputFile[],
  located: ReadonlyMap<string, string>,
  cwd: string,
  lookup: SettingsLookup,
): Promise<Pick<InputSet, 'files' | 'locations'>> {
  const locations = new Map(located);
  const pathAt = new Map([...located].map(([path, absolute]) => [absolute, path]));
  const out: InputFile[] = [];
  const added: InputFile[] = [];
  for (const file of files) {
    const governed: Governed[] = [];
    for (const { absolute, within } of await lookup.over(located.get(file.path) ?? join(cwd, file.path))) {
      const known = pathAt.get(absolute);
      const path = known ?? displayPath(absolute, cwd, isAbsolute(file.path));
      const read = known === undefined ? await readOne(absolute, path) : undefined;
      if (read !== undefined && !('text' in read)) continue;
      if (read !== undefined) added.push(read);
      pathAt.set(absolute, path);
      locations.set(path, absolute);
      governed.push({ by: path, within });
    }
    out.push({ ...file, governed });
  }
  return { files: [...out, ...added], locations };
}

/** Reads what belongs to the files and was not named itself. */
async function readCompanions(
  seen: ReadonlyMap<string, InputFile | undefined>,
  withDumps: boolean,
): Promise<LocatedFile[]> {
  const readBeside = async (absolute: string, path: string) =>
    companionFile(path, await readText(nodeDisk, absolute, bytesMostOf(path)));
  const companions = new Companions(seen, readBeside, withDumps);
  const found: LocatedFile[] = [];
  for (const [absolute, file] of seen) {
    if (file !== undefined) found.push(...(await companions.of({ file, absolute })));
  }
  return found;
}

/** What an operand names, in absolute paths. */
interface Named {
  readonly isFolder: boolean;
  readonly files: string[];
  /** Folders below that cannot be looked into. */
  readonly locked: { readonly folder: string; readonly error: unknown }[];
}

async function filesAt(path: string, absolute: string): Promise<Named | Message> {
  try {
    const info = await stat(absolute);
    if (info.isDirectory()) {
      const found: Named = { isFolder: true, files: [], locked: [] };
      await walk(absolute, await entriesOf(absolute), found);
      const isEmpty = found.files.length + found.locked.length === 0;
      return isEmpty ? message(words.emptyFolder, { path }) : found;
    }
    // A pipe is a file to `regionwise check <(generate)`.
    if (info.isFile() || info.isFIFO()) return { isFolder: false, files: [absolute], locked: [] };
    return message(words.notAFile, { path });
  } catch (error) {
    return reasonOf(error) === 'ENOENT' ? missing(path, absolute) : unreadable(path, error);
  }
}

/** Finds what may be ours below a folder, in the order of names. */
async function walk(folder: string, entries: readonly Entry[], found: Named): Promise<void> {
  for (const { name, isFolder } of entries) {
    const path = join(folder, name);
    if (!isFolder) {
      if (await isCandidate(path)) found.files.push(path);
    } else if (name !== 'node_modules' && name !== '.git') {
      try {
        await walk(path, await entriesOf(path), found);
      } catch (error) {
        found.locked.push({ folder: path, error });
      }
    }
  }
}

async function readOne(absolute: string, path: string, isNamed = false): Promise<InputFile | Message> {
  try {
    let bytesMost: number = limits.fileLength;
    const info = await stat(absolute);
    if (info.isFIFO()) {
      const bytes = await readAtMost(absolute, pastedBytes);
      return bytes === undefined ? beyondLimit(path, pastedBytes) : { path, ...decodeText(bytes) };
    }
    if (info.size > bytesMost) {
      // What is none of ours may be as long as it likes.
      const head = decode(await headOf(absolute, headBytes));
      const isForeign = !isPlanName(path) && analyseFile(path, head).read.kind === 'none';
      // The beginning of pasted output would be a part of its cluster.
      if (isForeign && !(isNamed && looksPasted(head))) return { path, text: head };
      if (isForeign) bytesMost = pastedBytes;
    }
    const read = await readText(nodeDisk, absolute, bytesMost);
    if (read === undefined) return message(words.noSuchPath, { path });
    return 'text' in read ? { path, ...read } : whyUnreadable(path, read, bytesMost);
  } catch (error) {
    return unreadable(path, error);
  }
}

/** Relative to where the user stands (an absolute operand elsewhere stays absolute); always with `/`. */
export function displayPath(absolute: string, cwd: string, givenAbsolute: boolean): string {
  const path = relative(cwd, absolute);
  return (givenAbsolute && path.startsWith('..') ? absolute : path).replaceAll('\\', '/');
}

/** Names the neighbour that was probably meant. */
async function missing(path: string, absolute: string): Promise<Message> {
  const name = basename(absolute);
  const neighbours = await readdir(dirname(absolute)).catch(() => []);
  // A link to nowhere stands beside itself.
  const near = nearest(
    name,
    neighbours.filter((other) => other !== name),
  );
  if (near === undefined) return message(words.noSuchPath, { path });
  return message(words.noSuchPathNear, { path, near: join(dirname(path), near).replaceAll('\\', '/') });
}

function unreadable(path: string, error: unknown): Message {
  return message(words.unreadable, { path, reason: reasonOf(error) });
}
