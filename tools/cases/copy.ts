import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { type Case, caseFile, screensFile } from './case';
import { generators } from './generators';

/** Calls `work` with a temporary folder that holds the input files of a case, because its commands may write there. */
export async function inCopyOf<Result>(
  folder: string,
  { generate = {} }: Pick<Case, 'generate'>,
  work: (cwd: string) => Promise<Result>,
): Promise<Result> {
  const temporary = realpathSync(mkdtempSync(join(tmpdir(), 'regionwise-case-')));
  // An answer may name the current folder, so its name must not be random.
  const cwd = join(temporary, basename(folder));
  try {
    const isInput = (path: string) => ![caseFile, screensFile].includes(basename(path));
    cpSync(folder, cwd, { recursive: true, filter: isInput });
    for (const [path, name] of Object.entries(generate)) {
      mkdirSync(dirname(join(cwd, path)), { recursive: true });
      writeFileSync(join(cwd, path), generators[name]());
    }
    return await work(cwd);
  } finally {
    rmSync(temporary, { recursive: true, force: true });
  }
}
