import { createHash } from 'node:crypto';
import { dirname, isAbsolute, relative } from 'node:path';
import { type Message, message, render, sanitize } from '#core/base';
import type { ReportData } from '#core/model';
import type { PageLinks } from '../../report/links';
import { reportPage, withNonce } from '../../report/page';
import type { Call } from '../command';
import { cliMessages } from '../messages';
import type { OutputFile } from './drafts';
import { absolutePath } from './location';
import { harmOfOutput } from './protected';
import { writeFileAtomically } from './put';
import { writeNewFiles } from './write-new';
import { writeOutput } from './write-text';

/** Writes the HTML report to `file`, and creates missing folders. Returns an error message on failure. */
export function writeReport(data: ReportData, file: string, cwd: string): Promise<Message | undefined> {
  const page = reportPage(data, linksFrom(file, cwd));
  return writePage(() => [page], file, cwd);
}

/** Returns the links from the page at `file` to the source files. */
export function linksFrom(file: string, cwd: string): PageLinks {
  const folder = dirname(absolutePath(cwd, file));
  return { hrefOf: (path) => hrefOf(absolutePath(cwd, path), folder) };
}

/**
 * Writes the new files of `--output` and the page of `--html`, all or none, and names them on standard error. Returns
 * an error message on failure.
 */
export async function writeFilesAndPage(
  files: readonly OutputFile[],
  makePage: () => string,
  { flags, language, terminal }: Call,
): Promise<Message | undefined> {
  const { cwd } = terminal;
  const path = flags.text('html');
  const page = path === undefined ? undefined : { path, text: makePage() };
  // The page is checked again, because its path may be that of a file that has just been created.
  const finish = async () =>
    page &&
    ((await harmOfOutput('html', page.path, terminal)) ?? writePage(() => [page.text], page.path, cwd));
  const problem = await (files.length > 0 ? writeNewFiles(files, cwd, finish) : finish());
  if (problem !== undefined) return problem;
  for (const file of page ? [...files, page] : files)
    terminal.err(`${render(message(cliMessages.written, { path: file.path }), language)}\n`);
  return undefined;
}

/**
 * Fills in the nonce of a page's Content Security Policy, and writes the page to `file`. Returns an error message on
 * failure.
 */
export function writePage(
  chunks: () => Iterable<string>,
  file: string,
  cwd: string,
): Promise<Message | undefined> {
  // Derive the nonce from the content, so that the output is reproducible. A static page needs no secret nonce.
  const hash = createHash('sha256');
  for (const chunk of chunks()) hash.update(chunk);
  const nonce = hash.digest('base64url').slice(0, 22);
  function* filled() {
    for (const chunk of chunks()) yield sanitize(withNonce(chunk, nonce));
  }
  return writeOutput(file, cwd, (path) => writeFileAtomically(path, filled));
}

/** Returns the relative link from the report to a source file, or undefined for standard input or another drive. */
function hrefOf(sourcePath: string, reportFolder: string): string | undefined {
  const relativePath = relative(reportFolder, sourcePath);
  if (isAbsolute(relativePath) || sourcePath.endsWith('<stdin>')) return undefined;
  // The prefix `./` keeps a name from being read as a URL scheme.
  return `./${relativePath.split(/[\\/]/).map(encodeURIComponent).join('/')}`;
}
