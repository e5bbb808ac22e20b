// node esbuild.mjs [TOOL…] [--production] [--out FOLDER] [--meta]
// Builds what Regionwise ships into dist/, or the named tools. It builds only if a change has outdated them.
// `--production` leaves out the source maps, and `--meta` writes the sizes of the bundles beside them.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { build } from 'esbuild';
import { isFresh, noteBuilt } from './tools/build/freshness.mjs';
import { lazyFflate } from './tools/build/lazy-fflate.mjs';
import { lazyTexts, pageInputs } from './tools/build/lazy-texts.mjs';
import { bundledInputs, noticesFile, noticesOf } from './tools/build/notices.mjs';
import { buildReportScript } from './tools/build/report-script.mjs';

const { values: flags, positionals: names } = parseArgs({
  options: { production: { type: 'boolean' }, out: { type: 'string' }, meta: { type: 'boolean' } },
  allowPositionals: true,
});
const { production = false, out: folder = 'dist' } = flags;
const { version, repository } = JSON.parse(readFileSync(new URL('package.json', import.meta.url), 'utf8'));

const shared = {
  bundle: true,
  charset: 'utf8',
  legalComments: 'none',
  logLevel: 'warning',
  metafile: true,
  plugins: [lazyTexts, lazyFflate],
  // A smaller source starts faster. With REGIONWISE_DEBUG=1, stack traces follow the source maps.
  minify: true,
  sourcemap: production ? false : 'linked',
  sourcesContent: false,
  target: 'es2022',
  supported: {
    // V8 checks a regex literal when it loads the file, even if it never runs. The emoji set of `string-width` is slow to check.
    'regexp-set-notation': false,
    // `server/bin/load.cjs` runs a bundle as a `vm.Script`, which has `require` but no `import()`.
    'dynamic-import': false,
  },
  tsconfig: 'tsconfig.base.json',
  mainFields: ['module', 'main'],
  alias: {
    // This build calls the platform's own `TextDecoder`. The one for Node has the tables of all legacy encodings.
    '@exodus/bytes/encoding-browser.js': './node_modules/@exodus/bytes/encoding-browser.browser.js',
    // This build needs no module of Node. The one for Node is slower, because it reads `process.env` for each token.
    yaml: './node_modules/yaml/browser/index.js',
  },
};
const node = { ...shared, platform: 'node', format: 'cjs', target: 'node20' };
const browser = { ...shared, platform: 'browser', mainFields: ['browser', 'module', 'main'] };
// For Node and browsers: Node's own modules stay outside, and are asked for in Node only.
const both = {
  ...browser,
  format: 'cjs',
  conditions: ['node', 'browser', 'module'],
  external: ['vscode', 'node:*', ...builtinModules],
};

/** One row a bundle: its file, its entry, and where it runs. */
const shipped = [
  { file: 'extension.js', entry: 'extension/src/main.ts', options: both },
  { file: 'server.js', entry: 'server/src/lsp/main.ts', options: { ...both, charset: 'ascii' } },
  { file: 'cli.cjs', entry: 'server/src/cli/main.ts', options: { ...node, charset: 'ascii' } },
  // The library needs no module of Node.
  { file: 'index.js', entry: 'core/src/index.ts', options: node },
];
// These tests run much of the core, which `tsx` slows down.
const testFolders = { browser: 'server/test', kubernetes: 'server/test' };
const tools = names.map((name) => ({
  file: `${name}.cjs`,
  entry: `${testFolders[name] ?? 'tools'}/${name}/main.ts`,
  options: { ...node, minify: false, external: ['axe-core', 'esbuild', 'playwright-core'] },
}));

const variant = production ? 'production' : 'development';
const wanted = tools.length > 0 ? tools : shipped;
// The shipped bundles are built together, because one file has the licences of them all.
if (flags.meta || !wanted.every(({ file }) => isFresh(join(folder, file), variant))) await buildAll(wanted);

async function buildAll(bundles) {
  const startMs = Date.now();
  const scripts = {
    REGIONWISE_REPORT_SCRIPT: await buildReportScript(),
    REGIONWISE_BRIDGE: await buildBridge(),
  };
  const values = {
    REGIONWISE_VERSION: { text: version, inputs: [] },
    REGIONWISE_REPOSITORY: { text: repository.url.replace(/\.git$/, ''), inputs: [] },
    ...scripts,
  };
  const define = Object.fromEntries(
    Object.entries(values).map(([name, { text }]) => [name, JSON.stringify(text)]),
  );
  const inlined = Object.values(scripts).flatMap(({ inputs }) => inputs);
  mkdirSync(folder, { recursive: true });
  // The bundles are CommonJS whatever the name of the file.
  if (bundles === shipped) writeFileSync(join(folder, 'package.json'), '{ "type": "commonjs" }\n');
  const built = await Promise.all(
    bundles.map(async ({ file, entry, options }) => {
      const outfile = join(folder, file);
      const { metafile } = await build({ ...options, define, entryPoints: [entry], outfile });
      if (options.charset === 'ascii') escapeUnicode(outfile);
      return { outfile, ...metafile };
    }),
  );
  const outputs = Object.assign({}, ...built.map((bundle) => bundle.outputs));
  if (bundles === shipped)
    writeFileSync(join(folder, noticesFile), noticesOf([...bundledInputs(outputs), ...inlined]));
  if (flags.meta) writeFileSync(join(folder, 'meta.json'), JSON.stringify(outputs, undefined, 2));
  for (const { outfile, inputs } of built)
    noteBuilt(outfile, variant, [...Object.keys(inputs), ...inlined, ...pageInputs()], startMs);
}

/** The extension writes this script into the page of the report. */
async function buildBridge() {
  const entryPoints = ['extension/webview/bridge.ts'];
  const { outputFiles, metafile } = await build({
    ...browser,
    entryPoints,
    format: 'iife',
    sourcemap: false,
    write: false,
  });
  return { text: outputFiles[0].text, inputs: Object.keys(metafile.inputs) };
}

/**
 * V8 keeps a source in memory, at two bytes a character unless all fit in one. esbuild does not escape regexes,
 * comments and tagged templates. An escape means the same there, except in `String.raw`, which we use for regexes only.
 */
function escapeUnicode(path) {
  const escaped = (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  writeFileSync(path, readFileSync(path, 'utf8').replace(/[\u0080-\uffff]/g, escaped));
}
