import { createReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { groupBy, type Message, message, sum, tr } from '#core/base';
import { excerptLimits, type SplitFile } from '#core/input';
import { errorCodeOrMessage } from '../../files/read-text';
import { refuse, type UsageRefusal } from '../command';
import { cliMessages } from '../messages';
import type { Terminal } from '../terminal';
import { inputTooLongMessage } from './bounded';
import { absolutePath } from './location';
import { sampleStream } from './sample-stream';

const emptyFolderMessage = tr('The folder {path} has no files. Its subfolders are not read.');

const isAddressMessage = tr(
  'An address was given in place of a file. Read a running cluster with --pd URL or --prometheus URL, and put a password into REGIONWISE_PD_PASSWORD or REGIONWISE_PROMETHEUS_PASSWORD.',
);

/** Matches a file of rows in an export of Dumpling, and captures its table. */
const dumplingRows = /^(.+)\.\d{4,}\.(?:sql|csv)(?:\.gz)?$/;

/** A smaller excerpt has too few rows to measure a table. */
const minExcerptBytes = 192 * 1024;

/**
 * Reads exactly the named files and the files in the named folders, without related files such as plans. The path `-`
 * means standard input.
 */
export async function readNamedFiles(
  paths: readonly string[],
  terminal: Terminal,
): Promise<SplitFile[] | UsageRefusal> {
  const files: SplitFile[] = [];
  const sizes = await sizesOf(paths, terminal.cwd);
  const budgets = budgetsOf(sizes);
  for (const path of sizes.keys()) {
    const file = await readPath(path, terminal, budgets.get(path) ?? 0);
    if ('template' in file) return refuse(file);
    files.push(file);
  }
  return files;
}

/**
 * Returns the files to read, each with the bytes of rows that it may stand for. Of a table that Dumpling has written to
 * several files, only the first and the last are read, which hold its oldest and its newest rows.
 */
async function sizesOf(paths: readonly string[], cwd: string): Promise<Map<string, number>> {
  const sizes = new Map<string, number>();
  for (const named of new Set(paths)) {
    const entries = await readdir(absolutePath(cwd, named), { withFileTypes: true }).catch(() => []);
    const names = entries.flatMap((entry) =>
      entry.isDirectory() || entry.name.startsWith('.') ? [] : entry.name,
    );
    const inside = named === '-' ? [] : names.sort().map((name) => `${named.replace(/[/\\]+$/, '')}/${name}`);
    for (const path of inside.length > 0 ? inside : [named]) {
      const stats = path === '-' ? undefined : await stat(absolutePath(cwd, path)).catch(() => undefined);
      // The size of a pipe or a gzip says nothing about its rows.
      const bytes =
        stats?.isFile() && !path.endsWith('.gz') ? stats.size : (stats?.size ?? 0) + excerptLimits.all;
      sizes.set(path, /-schema[\w-]*\.sql(?:\.gz)?$/.test(path) ? 0 : bytes);
    }
  }
  for (const chunks of groupBy([...sizes], ([path]) => dumplingRows.exec(path)?.[1] ?? path).values()) {
    const tableBytes = sum(chunks.map(([, bytes]) => bytes));
    for (const [index, [path]] of chunks.entries())
      if (index === 0 || index === chunks.length - 1) sizes.set(path, tableBytes);
      else sizes.delete(path);
  }
  return sizes;
}

/** Divides the memory for rows among the files. If it is too little for all, it goes to the largest. */
function budgetsOf(sizes: ReadonlyMap<string, number>): Map<string, number> {
  const largest = [...sizes].sort(([, a], [, b]) => b - a).slice(0, excerptLimits.all / minExcerptBytes);
  let left = excerptLimits.all;
  // A small file leaves what it does not need to the larger ones. An excerpt takes up to twice its text.
  return new Map(
    largest.reverse().map(([path, bytes], index) => {
      const budget = Math.min(Math.floor(left / (largest.length - index)), 2 * bytes + 1024);
      left -= budget;
      return [path, budget];
    }),
  );
}

/** Returns a file or an error message. `maxRowBytes` is the file's part of the memory for rows. */
async function readPath(
  path: string,
  { cwd, stdin }: Terminal,
  maxRowBytes: number,
): Promise<SplitFile | Message> {
  try {
    const stats = path === '-' ? undefined : await stat(absolutePath(cwd, path));
    if (stats?.isDirectory()) return message(emptyFolderMessage, { path });
    const name = stats ? path : '<stdin>';
    const file = await sampleStream(
      name,
      stats ? createReadStream(absolutePath(cwd, path)) : stdin(),
      stats?.size ?? 0,
      maxRowBytes,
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
