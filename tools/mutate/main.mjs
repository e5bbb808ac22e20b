// npm run mutate -- [--seed N] [--count N] [--areas A,B] [--cap SECONDS] [--tests PATH]… [FILE[:LINE[:COLUMN]]…]
// Plants small bugs one at a time, and reports which of them the quick tests and the acceptance cases catch.
// See docs/internals/tests.md.
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { bundle, isSlow, testFiles } from '../mocha/bundle.mjs';
import { areas, drawn, named, switches } from './mutants.mjs';
import { countsByArea, decisive, isCaught, scoreOf } from './outcomes.mjs';
import { cpuSeconds, runnerOf } from './runner.mjs';

const { values: flags, positionals: places } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '40' },
    areas: { type: 'string', default: Object.keys(areas).join(',') },
    cap: { type: 'string', default: '60' },
    tests: { type: 'string', multiple: true, default: ['core/test', 'server/test/acceptance'] },
  },
  allowPositionals: true,
});
const [count, capSeconds, chosenAreas] = [Number(flags.count), Number(flags.cap), flags.areas.split(',')];
if (!(count >= 1 && capSeconds > 0 && chosenAreas.every((area) => area in areas))) {
  console.error(`--count and --cap take positive numbers, and --areas some of ${Object.keys(areas)}.`);
  process.exit(2);
}

const chosen =
  places.length > 0
    ? places.flatMap(named)
    : chosenAreas.flatMap((area, at) =>
        drawn(area, Math.ceil((count - at) / chosenAreas.length), flags.seed),
      );
const mutants = [...new Map(chosen.map((mutant) => [mutant.name, mutant])).values()];
const files = testFiles(flags.tests, (file) => !isSlow(file));
const cases = flags.tests
  .filter((path) => statSync(path).isDirectory())
  .flatMap((path) => readdirSync(path, { recursive: true }).map((file) => join(path, file)))
  .filter((file) => basename(file) === 'case.json')
  .sort();

mkdirSync('out', { recursive: true });
const folder = resolve(mkdtempSync('out/mutants-'));
const bundlePath = join(folder, 'tests.cjs');
const runner = runnerOf({ bundlePath, operators: mutants.map(({ operator }) => operator) });
try {
  await bundle([...files, 'tools/mutate/case-test.ts'], bundlePath, {
    plugins: [switches(mutants)],
    sourcemap: false,
  });
  const quickRecords = await recorded(files, 'test file');
  let caseRecords;
  const results = [];
  for (const [index, { area, name, change }] of mutants.entries()) {
    let result = await tried(index, quickRecords);
    if (!isCaught(result)) {
      // Recording the cases takes minutes, so it waits for the first bug that needs them.
      caseRecords ??= await recorded(cases, 'acceptance case');
      result = decisive(result, await tried(index, caseRecords));
    }
    const { outcome, detail } = result;
    console.log(`${outcome.padEnd(9)}  ${name}  ${change}  (${detail})`);
    results.push({ area, outcome });
  }
  console.table(countsByArea(results));
  console.log(`${scoreOf(results)}\nThat took ${Math.round(cpuSeconds())} s of CPU.`);
} finally {
  await runner.stop();
  rmSync(folder, { recursive: true, force: true });
}

/** Runs each file without a mutant. Returns those that pass, with their cost and the mutants that would change a value. */
async function recorded(files, kind) {
  const records = [];
  for (const [at, file] of files.entries()) {
    if (at % 50 === 0) console.log(`Running ${kind} ${at + 1} of ${files.length} without a bug.`);
    const record = await runner.run({ file });
    if (record.failure === undefined) records.push(record);
    else console.log(`${file} is left out, because it fails without a bug: ${record.failure}`);
  }
  return records;
}

/** Returns the tests of a file in which a mutant changes a value, with their cost. A change in a hook concerns them all. */
function affectedPart({ file, steps }, index) {
  const affected = steps.filter(({ changed }) => changed[index]);
  if (affected.length === 0) return [];
  const isWhole = affected.some(({ title }) => title === undefined);
  const needed = steps.filter(({ title, changed }) => isWhole || title === undefined || changed[index]);
  return {
    file,
    titles: needed.flatMap(({ title }) => title ?? []),
    seconds: needed.reduce((sum, { seconds }) => sum + seconds, 0),
  };
}

/** Runs the tests in which a mutant changes a value, the near and cheap ones first, until one fails. */
async function tried(index, records) {
  if (!records.some(({ reached }) => reached[index]))
    return { outcome: 'unreached', detail: 'no test runs it' };
  const words = new Set(mutants[index].file.split(/\W/));
  const rank = ({ file, seconds }) =>
    seconds / 3 ** file.split(/\W/).filter((word) => words.has(word)).length;
  const candidates = records
    .flatMap((record) => affectedPart(record, index))
    .sort((a, b) => rank(a) - rank(b));
  const start = cpuSeconds();
  for (const [at, part] of candidates.entries()) {
    if (cpuSeconds() - start > capSeconds)
      return { outcome: 'capped', detail: `${at} of ${candidates.length} files ran` };
    const { failure, isEndless } = await runner.run(part, index, 10 + 10 * part.seconds);
    if (isEndless) return { outcome: 'endless', detail: part.file };
    if (failure === undefined) continue;
    // The same tests must pass without the bug, because one may depend on a test that was left out.
    const titles = part.titles.slice(0, part.titles.indexOf(failure) + 1 || undefined);
    const control = await runner.run({ file: part.file, titles });
    if (control.failure === undefined) return { outcome: 'caught', detail: part.file };
  }
  return { outcome: 'survived', detail: `${candidates.length} files ran` };
}
