// Finds test files, and bundles them with the code that they test.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { build } from 'esbuild';

export const testRoots = ['core/test', 'server/test', 'extension/test/unit', 'tools'];

export const isSlow = (file) => file.endsWith('.slow.test.ts');

/** Returns the files among `paths`, and those test files in its folders that `isWanted` accepts. */
export function testFiles(paths, isWanted) {
  const testsIn = (folder) =>
    readdirSync(folder, { recursive: true })
      .map((file) => `${folder}/${file}`)
      .filter((file) => file.endsWith('.test.ts') && isWanted(file))
      .sort();
  return paths
    .flatMap((path) => (statSync(path).isDirectory() ? testsIn(path) : path))
    .map((file) => file.replaceAll('\\', '/'));
}

/** Writes a bundle that exports a function for each test file, by its absolute path. The function declares its tests. */
export function bundle(files, outfile, { sourcemap = true } = {}) {
  const rows = files.map((file) => `${JSON.stringify(resolve(file))}: () => require('./${file}')`);
  const contents = `require('./tools/mocha/seed.ts'); module.exports = { ${rows.join(',\n')} };`;
  return build({
    stdin: { contents, resolveDir: '.' },
    absWorkingDir: process.cwd(),
    outfile,
    bundle: true,
    platform: 'node',
    target: 'node20',
    mainFields: ['module', 'main'],
    tsconfig: 'tsconfig.base.json',
    // The product has this build too, which is faster than the one for Node.
    alias: { yaml: './node_modules/yaml/browser/index.js' },
    external: ['esbuild', '@swc/core', 'playwright-core', 'typescript'],
    sourcemap,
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
