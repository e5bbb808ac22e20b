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

/** The number of bytes read from an oversized file, which is enough to recognise its format. */
const headBytes = 64 * 1024;

/** The size limit of pasted output. Longer output must go through `import` or `--state`. */
const pastedBytes = 64 * mebibyte;

export interface InputSet {
  readonly files: readonly InputFile[];
  /** The absolute path of each file, by its display path. */
  readonly locations: ReadonlyMap<string, string>;
  /** The errors for explicitly requested inputs that cannot be read. */
  readonly refusals: readonly Message[];
  /** The errors for unreadable entries inside the requested folders. These entries may be unrelated to the run. */
  readonly unread: readonly Message[];
  /** The path given to standard input, if it was read. */
  readonly stdin?: string;
}

/** The name of standard input if `--stdin-filename` is not given. */
const anonymous = '<stdin>';

/**
 * Reads files, folders (recursively) and `-` (standard input), each file once. Standard input replaces the file
 * `stdinFilename`, whose companion files are then found as usual. If `withDumps` is true, the dumps beside a topology
 * are read too.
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
  /** The files read so far, by absolute path. The value is undefined if the file was unreadable. */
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
      // Keep an unreadable plan, so that only its own cluster is refused and the other clusters are answered.
      if (!('text' in read) && found.isFolder && isPlanName(file))
        files.push({ path: shown(file), text: '', unreadable: read, companion: true });
    }
    unread.push(...found.locked.map(({ folder, error }) => unreadable(shown(folder), error)));
  }
  const companions = await readCompanions(seen, withDumps);
  // If a plan's topology was itself only found as a companion file, the core decides whether the plan matters.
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

/** Adds the settings files that apply, and records them in each file's `governed`. Skips unreadable settings. */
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

/** Reads the companion files of the files in `seen`. */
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

/** The files that one operand expands to, as absolute paths. */
interface Named {
  readonly isFolder: boolean;
  readonly files: string[];
  /** The subfolders that cannot be listed. */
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
    // Accept a pipe, as in `regionwise check <(generate)`.
    if (info.isFile() || info.isFIFO()) return { isFolder: false, files: [absolute], locked: [] };
    return message(words.notAFile, { path });
  } catch (error) {
    return reasonOf(error) === 'ENOENT' ? missing(path, absolute) : unreadable(path, error);
  }
}

/** Adds the candidate files below a folder to `found`, sorted by name. */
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
      // The size limit does not apply to files in a format that Regionwise does not read.
      const head = decode(await headOf(absolute, headBytes));
      const isForeign = !isPlanName(path) && analyseFile(path, head).read.kind === 'none';
      // Pasted output must be read in full, because its beginning would describe only a part of the cluster.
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

/** Returns a path relative to `cwd`, with forward slashes. An absolute operand outside `cwd` stays absolute. */
export function displayPath(absolute: string, cwd: string, givenAbsolute: boolean): string {
  const path = relative(cwd, absolute);
  return (givenAbsolute && path.startsWith('..') ? absolute : path).replaceAll('\\', '/');
}

/** Returns the message for a missing path, and suggests a similar name from the same folder. */
async function missing(path: string, absolute: string): Promise<Message> {
  const name = basename(absolute);
  const neighbours = await readdir(dirname(absolute)).catch(() => []);
  // A dangling link appears in the listing, and must not be suggested for itself.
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
