// npm run mutate -- [--seed N] [--from FOLDER:COUNT]… [--cap SECONDS] [--tests PATH | PHASE]… [FILE[:LINE[:COLUMN]]…]
// Plants small bugs one at a time. Reports which of them a landing catches, and which only the rest of the suite does.
// See docs/internals/tests.md.
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { testFiles, testRoots } from '../mocha/bundle.mjs';
import { plantedCopy } from './copy.mjs';
import { drawn, named } from './mutants.mjs';
import { isCaught, scoreOf } from './outcomes.mjs';
import { runnerIn } from './runner.mjs';
import { recorded, tried } from './trial.mjs';

/** The phases of `.ci/run --all` that test the product with other programs or with recordings of them. */
const otherPhases = 'kubernetes shell measurements browser import conformance kustomize neovim'.split(' ');

/** Each process holds the whole core, and needs over 1 GB. */
const maxCopies = 4;

const { values: flags, positionals: places } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    from: { type: 'string', multiple: true, default: ['core/src:50', 'server/src/lsp:10'] },
    cap: { type: 'string', default: '60' },
    tests: { type: 'string', multiple: true, default: [...testRoots, ...otherPhases] },
  },
  allowPositionals: true,
});
const draws = flags.from.map((one) => one.split(':'));
const phases = flags.tests.filter((name) => otherPhases.includes(name));
const paths = flags.tests.filter((name) => !phases.includes(name));
if (
  !(
    flags.cap > 0 &&
    draws.every(([folder, count]) => existsSync(folder) && count >= 1) &&
    paths.every(existsSync)
  )
) {
  console.error(
    `--from takes FOLDER:COUNT, --cap a positive number, and --tests a path or one of ${otherPhases}.`,
  );
  process.exit(2);
}

const chosen =
  places.length > 0
    ? places.flatMap(named)
    : draws.flatMap(([folder, count]) => drawn(folder, Number(count), flags.seed));
const bugs = [...new Map(chosen.map((one) => [one.name, one])).values()].map((one, index) => ({
  index,
  ...one,
}));
const files = testFiles(paths, () => true);
const cases = paths
  .filter((path) => statSync(path).isDirectory())
  .flatMap((path) => readdirSync(path, { recursive: true }).map((file) => join(path, file)))
  .filter((file) => basename(file) === 'case.json')
  .sort();

const top = mkdtempSync(join(tmpdir(), 'regionwise-mutants-'));
chmodSync(top, 0o755);
const runners = [];
process.once('exit', () => {
  for (const runner of runners) runner.stop();
  rmSync(top, { recursive: true, force: true, maxRetries: 5 });
});
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));

for (
  let at = 0;
  at < Math.min(availableParallelism(), maxCopies, files.length + cases.length + phases.length);
  at++
)
  runners.push(runnerIn(await plantedCopy(join(top, String(at)), bugs, files)));
const landingRecords = await tryOn(
  'landing',
  bugs,
  [...files, ...cases].map((file) => ({ file, tier: 'landing' })),
);
await tryOn(
  'rest',
  bugs.filter(({ landing }) => !isCaught(landing)),
  [
    ...phases.map((phase) => ({ phase })),
    ...landingRecords.flatMap(({ file, leftOut }) =>
      leftOut.length > 0 ? { file, titles: leftOut, tier: 'all' } : [],
    ),
  ],
);
console.log(scoreOf(bugs));
process.exit();

/** Gives each of `some` bugs its result on these parts of the suite, under the key `stage`. Returns their records. */
async function tryOn(stage, some, parts) {
  if (some.length === 0) return [];
  const records = [];
  await shared(parts, (runner, part, at) => {
    if (at % 100 === 0) console.log(`The ${stage} runs without a bug: part ${at + 1} of ${parts.length}.`);
    return recorded(runner, part).then((record) => records.push(record));
  });
  await shared(some, async (runner, bug) => {
    bug[stage] = await tried(runner, bug, records, Number(flags.cap));
    console.log(
      `${stage}: ${bug[stage].outcome.padEnd(9)}  ${bug.name}  ${bug.change}  (${bug[stage].detail})`,
    );
  });
  return records;
}

/** Gives each item to the next free runner. */
async function shared(items, work) {
  const queue = items.entries();
  await Promise.all(
    runners.map(async (runner) => {
      for (const [at, item] of queue) await work(runner, item, at);
      runner.stop();
    }),
  );
}
