import { createHash } from 'node:crypto';
import { dirname, isAbsolute, relative, resolve } from 'node:path';
import type { Message } from '#core/base';
import type { ReportData } from '#core/model';
import { reportPage, withNonce } from '../../report/page';
import { writeText } from './write-text';

/** Writes the HTML report to `file`, and creates missing folders. Returns an error message on failure. */
export async function writeReport(data: ReportData, file: string, cwd: string): Promise<Message | undefined> {
  const target = resolve(cwd, file);
  const page = reportPage(data, { hrefOf: (path) => hrefOf(resolve(cwd, path), dirname(target)) });
  return writePage(page, file, cwd);
}

/**
 * Fills in the nonce of a page's Content Security Policy, and writes the page to `file`. Returns an error message on
 * failure.
 */
export async function writePage(page: string, file: string, cwd: string): Promise<Message | undefined> {
  // Derive the nonce from the content, so that the output is reproducible. A static page needs no secret nonce.
  const nonce = createHash('sha256').update(page).digest('base64url').slice(0, 22);
  return writeText(withNonce(page, nonce), file, cwd);
}

/** Returns the relative link from the report to a source file, or undefined for standard input or another drive. */
function hrefOf(sourcePath: string, reportFolder: string): string | undefined {
  const relativePath = relative(reportFolder, sourcePath);
  if (isAbsolute(relativePath) || sourcePath.endsWith('<stdin>')) return undefined;
  // The prefix `./` keeps a name from being read as a URL scheme.
  return `./${relativePath.split(/[\\/]/).map(encodeURIComponent).join('/')}`;
}
