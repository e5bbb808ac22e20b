/**
 * `npm run calls -- [--update] [PART OF A NAME]…` counts the calls of each workload, and exits with 1 if a count has grown.
 * `--update` stores the counts instead. See docs/internals/tests.md.
 */
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { countsOf } from './counting';
import { type Counts, compared, printed } from './counts';

const storedFile = 'tools/calls/stored-counts.json';
const renew = '`npm run calls -- --update`';

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    options: { update: { type: 'boolean' } },
    allowPositionals: true,
  });
  const all = Object.keys((await import('./workloads')).workloads);
  const names = all.filter(
    (name) => positionals.length === 0 || positionals.some((part) => name.includes(part)),
  );
  if (names.length === 0) throw new Error(`The workloads are:\n${all.join('\n')}`);
  const stored: Record<string, Counts> = JSON.parse(readFileSync(storedFile, 'utf8'));
  const counted: Record<string, Counts> = {};
  const [faults, fallen]: [string[], string[]] = [[], []];
  for (const name of names) {
    const counts = await countedInThread(name);
    counted[name] = counts;
    const [total = 0, storedTotal] = [counts.all, stored[name]?.all];
    const ratio = storedTotal ? `${(total / storedTotal).toFixed(3)} of the stored count` : 'no stored count';
    console.log(`${name.padEnd(50)}${printed(total).padStart(12)} calls, ${ratio}`);
    const comparison = compared(counts, stored[name]);
    faults.push(...comparison.faults.map((fault) => `FAIL ${name}. ${fault}`));
    if (comparison.hasFallen) fallen.push(name);
  }
  if (values.update) {
    const renewed = Object.fromEntries(all.map((name) => [name, counted[name] ?? stored[name]]));
    writeFileSync(storedFile, `${JSON.stringify(renewed, undefined, 2)}\n`);
    return;
  }
  if (fallen.length > 0)
    console.log(`Some counts have fallen. Store them with ${renew}, so that the gain is guarded.`);
  if (faults.length === 0) return;
  console.log(`${faults.join('\n')}\nIf that work is needed, run ${renew}, and say why in the commit.`);
  process.exitCode = 1;
}

async function countedInThread(name: string): Promise<Counts> {
  const thread = new Worker(__filename, { workerData: name });
  const ended = once(thread, 'exit').then(() => Promise.reject(new Error(`${name} waits for ever.`)));
  const [counts] = await Promise.race([once(thread, 'message'), ended]);
  await thread.terminate();
  return counts;
}

if (isMainThread) {
  main().catch((error: unknown) => {
    console.error(error);
    process.exitCode = 1;
  });
} else void countsOf(workerData, __filename).then((counts) => parentPort?.postMessage(counts));
