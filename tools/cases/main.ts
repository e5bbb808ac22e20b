/**
 * `npm run cases -- [--update | --cold] [FOLDER | PART OF A NAME]…` runs acceptance cases, one on each core at a time.
 * Without an argument it runs all those of the repository. The exit code is 1 if one fails.
 */
import { existsSync, statSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { isMainThread } from 'node:worker_threads';
import { caseFolders, ownCases, screensFile } from './case';
import { coldProduct, type Product, serveTasks, warmProduct } from './products';
import { runCase, type ScreensUse } from './run-case';

const usage = 'usage: npm run cases -- [--update | --cold] [FOLDER | PART OF A NAME]…';

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    options: { cold: { type: 'boolean' }, update: { type: 'boolean' } },
    allowPositionals: true,
  });
  if (values.cold && values.update)
    throw new Error('--cold uses the real clock, so it cannot store screens.');
  const useOf = (folder: string): ScreensUse => {
    if (values.update) return 'rewrite';
    // A case outside the repository need not store its screens.
    const hasScreens = !nameOf(folder).startsWith('..') || existsSync(join(folder, screensFile));
    return hasScreens && !values.cold ? 'compare' : 'ignore';
  };
  const queue = [...new Set((positionals.length > 0 ? positionals : [ownCases]).flatMap(casesOf))];
  const all = queue.length;
  let failed = 0;
  const work = async (product: Product) => {
    for (let folder = queue.shift(); folder !== undefined; folder = queue.shift()) {
      const lines = await runCase(folder, product, useOf(folder));
      if (lines.length === 0) continue;
      failed++;
      console.log([`FAIL ${folder}`, ...lines].join('\n  '));
    }
  };
  const newProduct = () => (values.cold ? coldProduct : warmProduct(__filename));
  await Promise.all(Array.from({ length: availableParallelism() }, () => work(newProduct())));
  console.log(`cases: ${all - failed} passed, ${failed} failed`);
  if (failed === 0) return;
  if (!values.cold && !values.update)
    console.log('If a screen has changed as you intended, store it with `npm run cases -- --update`.');
  process.exitCode = 1;
}

/** Returns the name of a case of the repository, such as `size/peaks-pd-1`. */
function nameOf(folder: string): string {
  return relative(ownCases, folder).replaceAll('\\', '/');
}

/** Returns the cases in a folder, or those of the repository that have the word in their name. */
function casesOf(word: string): string[] {
  const found = statSync(word, { throwIfNoEntry: false })?.isDirectory()
    ? caseFolders(word)
    : caseFolders(ownCases).filter((folder) => nameOf(folder).includes(word));
  if (found.length === 0)
    throw new Error(`${word} is neither a folder with cases nor a part of a case's name.`);
  return found;
}

if (isMainThread) {
  main().catch((error: Error) => {
    console.error(`${error.message}\n${usage}`);
    process.exitCode = 1;
  });
} else serveTasks();
