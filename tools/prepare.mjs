// Builds the bundles when npm installs the project.
//
// Where npm installs it from a repository, it first installs what the build needs. With `--global`, as pre-commit does it too,
// npm passes that flag on: it then leaves out these packages, and links its temporary folder as the global package.
import { execFileSync } from 'node:child_process';
import { lstatSync, mkdirSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { buildLibraryTypes } from './build/library-types.mjs';

const { env, execPath, platform } = process;

try {
  import.meta.resolve('esbuild');
} catch {
  if (env.npm_execpath === undefined) throw new Error('esbuild is missing: run `npm ci`');
  const flags = ['--no-global', '--location=project', '--include=dev', '--ignore-scripts'];
  execFileSync(execPath, [env.npm_execpath, 'ci', '--no-audit', '--no-fund', ...flags], { stdio: 'inherit' });
}

const isPreparedByNpm = env._PACOTE_NO_PREPARE_ !== undefined;
if (isPreparedByNpm && env.npm_config_global === 'true') {
  const modules = platform === 'win32' ? 'node_modules' : 'lib/node_modules';
  const link = join(env.npm_config_global_prefix ?? '', modules, 'regionwise');
  if (lstatSync(link, { throwIfNoEntry: false })?.isSymbolicLink()) {
    unlinkSync(link);
    // The package is about to be unpacked there.
    mkdirSync(link);
  }
}

execFileSync(execPath, ['esbuild.mjs'], { stdio: 'inherit' });
// Only the package needs them, so neither the ordinary build nor `npx regionwise` in the checkout waits for them.
if (env.npm_command !== 'exec' && env.npm_command !== 'ci') buildLibraryTypes();
