// Makes a built copy of the checkout, in which each mutant stands behind a switch.
import { execFileSync } from 'node:child_process';
import { chmodSync, cpSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { bundle } from '../mocha/bundle.mjs';
import { withSwitches } from './mutants.mjs';

/** Returns the paths of the copy. Its bundle has these test files. It changes the working folder while it runs. */
export async function plantedCopy(folder, mutants, files) {
  const git = (...args) => execFileSync('git', args, { encoding: 'utf8', maxBuffer: 2 ** 28 });
  // Some tests ask git for the files.
  git('clone', '--quiet', '--shared', '--no-checkout', '.', folder);
  git('-C', folder, 'read-tree', 'HEAD');
  for (const file of git('ls-files', '-z', '--cached', '--others', '--exclude-standard').split('\0'))
    if (existsSync(file)) cpSync(file, join(folder, file));
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'));

  const [activeFile, changedFile, switchFile, bundlePath] = [
    'active',
    'changed',
    'switch.mjs',
    'tests.cjs',
  ].map((name) => join(folder, 'out', name));
  mkdirSync(join(folder, 'out'));
  writeFileSync(changedFile, '');
  // Some tests run the command as another user.
  chmodSync(changedFile, 0o666);
  const settings = JSON.stringify({
    operators: mutants.map(({ operator }) => operator),
    activeFile,
    changedFile,
  });
  writeFileSync(
    switchFile,
    `import { switchOf } from '../tools/mutate/switch.mjs';\nexport const plantedSwitch = switchOf(${settings});\n`,
  );
  for (const [file, text] of withSwitches(mutants))
    writeFileSync(
      join(folder, file),
      `${text}import { plantedSwitch } from ${JSON.stringify(switchFile)};\n`,
    );

  const checkout = process.cwd();
  process.chdir(folder);
  try {
    execFileSync(process.execPath, ['esbuild.mjs'], { stdio: 'inherit' });
    await bundle([...files, 'tools/mutate/bundled.ts'], bundlePath, { sourcemap: false });
  } finally {
    process.chdir(checkout);
  }
  return { folder, activeFile, changedFile, bundlePath };
}
