/**
 * `npm run cases -- [--cold] [--one-in N] [FOLDER | PART OF A NAME]…` runs acceptance cases, one on each core at a time.
 * Without an argument it runs all those of the repository.
 * `--one-in 2` runs every second case. The exit code is 1 if one fails.
 */
import { statSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { relative } from 'node:path';
import { parseArgs } from 'node:util';
import { isMainThread } from 'node:worker_threads';
import { caseFolders } from './case';
import { type Command, coldCommand, serveCommands, warmCommand } from './commands';
import { runCase } from './run-case';

const ownCases = 'server/test/acceptance';

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    options: { cold: { type: 'boolean' }, 'one-in': { type: 'string', default: '1' } },
    allowPositionals: true,
  });
  const step = Number(values['one-in']);
  if (!Number.isInteger(step) || step < 1) throw new Error('--one-in takes a whole number from 1.');
  const chosen = new Set((positionals.length > 0 ? positionals : [ownCases]).flatMap(casesOf));
  const queue = [...chosen].filter((_, index) => index % step === 0);
  const all = queue.length;
  let failed = 0;
  const work = async (command: Command) => {
    for (let folder = queue.shift(); folder !== undefined; folder = queue.shift()) {
      const lines = await runCase(folder, command);
      if (lines.length === 0) continue;
      failed++;
      console.log([`FAIL ${folder}`, ...lines].join('\n  '));
    }
  };
  const newCommand = () => (values.cold ? coldCommand : warmCommand(__filename));
  await Promise.all(Array.from({ length: availableParallelism() }, () => work(newCommand())));
  console.log(`cases: ${all - failed} passed, ${failed} failed`);
  if (failed > 0) process.exitCode = 1;
}

/** Returns the cases in a folder, or those of the repository that have the word in their name, such as `size/peaks-pd-1`. */
function casesOf(word: string): string[] {
  const nameOf = (folder: string) => relative(ownCases, folder).replaceAll('\\', '/');
  const found = statSync(word, { throwIfNoEntry: false })?.isDirectory()
    ? caseFolders(word)
    : caseFolders(ownCases).filter((folder) => nameOf(folder).includes(word));
  if (found.length === 0)
    throw new Error(`${word} is neither a folder with cases nor a part of a case's name.`);
  return found;
}

if (isMainThread) {
  main().catch((error: Error) => {
    console.error(
      `${error.message}\nusage: npm run cases -- [--cold] [--one-in N] [FOLDER | PART OF A NAME]…`,
    );
    process.exitCode = 1;
  });
} else serveCommands();
