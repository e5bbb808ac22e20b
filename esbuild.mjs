// Builds every bundle of Regionwise into dist/. `--production` minifies, `--meta` writes sizes beside.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { build } from 'esbuild';
import { buildReportScript } from './tools/build/report-script.mjs';

const production = process.argv.includes('--production');
const { version } = JSON.parse(readFileSync(new URL('package.json', import.meta.url), 'utf8'));

const shared = {
  bundle: true,
  charset: 'utf8',
  legalComments: 'none',
  logLevel: 'warning',
  metafile: process.argv.includes('--meta'),
  minify: production,
  sourcemap: production ? false : 'linked',
  sourcesContent: false,
  target: 'es2022',
  define: {
    REGIONWISE_VERSION: JSON.stringify(version),
    REGIONWISE_REPORT_SCRIPT: JSON.stringify(await buildReportScript()),
  },
  supported: {
    // V8 checks a regex literal when it loads the file, even if it never runs. The emoji set of `string-width` is slow to check.
    'regexp-set-notation': false,
    // `server/bin/load.cjs` runs a bundle as a `vm.Script`, which has `require` but no `import()`.
    'dynamic-import': false,
  },
  tsconfig: 'tsconfig.base.json',
  mainFields: ['module', 'main'],
};
const node = { ...shared, platform: 'node', format: 'cjs', target: 'node20' };
const browser = { ...shared, platform: 'browser', mainFields: ['browser', 'module', 'main'] };
// For Node and browsers: Node's own modules stay outside, and are asked for in Node only.
const both = {
  ...browser,
  format: 'cjs',
  conditions: ['node', 'browser', 'module'],
  external: ['vscode', 'node:*', ...builtinModules],
  alias: { yaml: './node_modules/yaml/browser/index.js' },
};

// The extension writes this script into the page of the report.
const bridge = await build({
  ...browser,
  entryPoints: ['extension/webview/bridge.ts'],
  format: 'iife',
  sourcemap: false,
  write: false,
});
const extension = {
  ...both,
  define: { ...both.define, REGIONWISE_BRIDGE: JSON.stringify(bridge.outputFiles[0].text) },
};

/** One row a bundle: where it starts, where it goes, for what it runs. */
const bundles = [
  { entry: 'extension/src/main.ts', out: 'dist/extension.js', options: extension },
  { entry: 'server/src/lsp/main.ts', out: 'dist/server.js', options: { ...both, charset: 'ascii' } },
  { entry: 'server/src/cli/main.ts', out: 'dist/cli.cjs', options: { ...node, charset: 'ascii' } },
  // The library. With this build of `yaml` it needs no module of Node.
  { entry: 'core/src/index.ts', out: 'dist/index.js', options: { ...node, alias: both.alias } },
  { entry: 'tools/conformance/main.ts', out: 'dist/conformance.cjs', options: node },
  {
    entry: 'tools/bench/main.ts',
    out: 'dist/bench.cjs',
    options: { ...node, external: ['playwright-core'] },
  },
  { entry: 'tools/fuzz/main.ts', out: 'dist/fuzz.cjs', options: node },
  { entry: 'tools/swarm/main.ts', out: 'dist/swarm.cjs', options: { ...node, external: ['esbuild'] } },
];

rmSync('dist', { recursive: true, force: true });
mkdirSync('dist', { recursive: true });
// The extension's package goes there, and its maker makes no folder.
if (production) mkdirSync('out', { recursive: true });
const results = await Promise.all(
  bundles.map(({ entry, out, options }) => build({ ...options, entryPoints: [entry], outfile: out })),
);
// V8 keeps a source in memory, at two bytes a character unless all fit in one. esbuild does not escape regexes,
// comments and tagged templates. An escape means the same there, except in `String.raw`, which we use for regexes only.
for (const { out } of bundles.filter(({ options }) => options.charset === 'ascii')) {
  const escaped = (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  writeFileSync(out, readFileSync(out, 'utf8').replace(/[\u0080-\uffff]/g, escaped));
}
// The bundles are CommonJS whatever the name of the file.
writeFileSync('dist/package.json', '{ "type": "commonjs" }\n');
if (process.argv.includes('--meta')) {
  const sizes = Object.assign({}, ...results.map((result) => result.metafile.outputs));
  writeFileSync('dist/meta.json', JSON.stringify(sizes, undefined, 2));
}
