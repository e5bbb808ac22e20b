// node tools/mocha/main.mjs [--slow | --all] [--times] [PATH…]
// Runs tests from one bundle: loading the core module by module costs seconds in every process, and slows the engines.
// It runs the quick tests, with `--slow` the slow ones, and with `--all` both, at full size.
// `--times` lists the slowest files.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { build } from 'esbuild';

const roots = ['core/test', 'server/test', 'extension/test/unit', 'tools'];

const { values: flags, positionals: paths } = parseArgs({
  options: { slow: { type: 'boolean' }, all: { type: 'boolean' }, times: { type: 'boolean' } },
  allowPositionals: true,
});

const isSlow = (file) => file.endsWith('.slow.test.ts');
const testsIn = (folder) =>
  readdirSync(folder, { recursive: true })
    .map((file) => `${folder}/${file}`)
    .filter((file) => file.endsWith('.test.ts') && (flags.all || isSlow(file) === (flags.slow === true)))
    .sort();
// The slow files go first, so that no core waits for one of them at the end.
const files = (paths.length > 0 ? paths : roots)
  .flatMap((path) => (statSync(path).isDirectory() ? testsIn(path) : path))
  .map((file) => file.replaceAll('\\', '/'))
  .sort((a, b) => isSlow(b) - isSlow(a));

mkdirSync('out', { recursive: true });
const folder = resolve(mkdtempSync('out/tests-'));
try {
  await bundle(join(folder, 'tests.cjs'));
  const env = {
    ...(flags.all && { PROPERTY_FACTOR: '1' }),
    ...process.env,
    TESTS_FOLDER: folder,
    TESTS_ARE_SLOW: files.some(isSlow) ? '1' : undefined,
    // Node reads these certificates at each start, which then takes twice as long. No test needs them.
    NODE_EXTRA_CA_CERTS: undefined,
  };
  const args = ['node_modules/mocha/bin/mocha.js', '--reporter', 'dot', ...files];
  process.exitCode = spawnSync(process.execPath, args, { env, stdio: 'inherit' }).status ?? 1;
  if (flags.times) printTimes(join(folder, 'times'));
} finally {
  rmSync(folder, { recursive: true, force: true });
}

/** The bundle exports a function for each test file, which runs that file. */
function bundle(outfile) {
  const rows = files.map((file) => `${JSON.stringify(resolve(file))}: () => require('./${file}')`);
  const contents = `require('./tools/mocha/seed.ts'); module.exports = { ${rows.join(',\n')} };`;
  writeFileSync(join(folder, 'times'), '');
  return build({
    stdin: { contents, resolveDir: '.' },
    outfile,
    bundle: true,
    platform: 'node',
    target: 'node20',
    mainFields: ['module', 'main'],
    tsconfig: 'tsconfig.base.json',
    external: ['esbuild', '@swc/core', 'playwright-core', 'typescript'],
    sourcemap: true,
    sourcesContent: false,
    logLevel: 'warning',
    plugins: [{ name: 'own-folder', setup: (on) => on.onLoad({ filter: /\.test\.ts$/ }, withOwnFolder) }],
  });
}

/** Tests find their fixtures beside their source. */
function withOwnFolder({ path }) {
  const contents = readFileSync(path, 'utf8').replaceAll(
    'import.meta.dirname',
    JSON.stringify(dirname(path)),
  );
  return { contents, loader: 'ts' };
}

function printTimes(path) {
  const rows = readFileSync(path, 'utf8').trim().split('\n');
  const slowest = rows.sort((a, b) => Number.parseFloat(b) - Number.parseFloat(a));
  console.log(`The slowest files:\n${slowest.slice(0, Number(process.env.TIMES ?? 10)).join('\n')}`);
}
