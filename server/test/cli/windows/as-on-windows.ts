/** The command line with the paths of Windows and a disk that ignores case, on any system. It can only read. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import * as disk from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join, resolve, win32 } from 'node:path';
import { buildSync } from 'esbuild';
import type { runInProcess } from '../in-process';

/** Returns a function that runs a command. `C:\a` is the folder `C/a` below `root`, and `\\nas\share` is `nas/share`. */
export function asOnWindows(root: string): typeof runInProcess {
  const onDisk = (path: string) =>
    path
      .split(/[\\/:]+/)
      .filter((part) => part !== '')
      .reduce((folder, part) => join(folder, listedName(folder, part)), root);
  const redirected = (calls: object) =>
    Object.fromEntries(
      Object.entries(calls).map(([name, call]) => [
        name,
        (path: string, ...rest: unknown[]) =>
          Reflect.apply(call as () => unknown, disk, [win32.isAbsolute(path) ? onDisk(path) : path, ...rest]),
      ]),
    );
  const real = createRequire(resolve('package.json'));
  const modules: Readonly<Record<string, unknown>> = {
    'node:path': win32,
    'node:fs/promises': redirected(disk),
    'node:fs': { ...real('node:fs'), ...redirected({ readdirSync, readFileSync, statSync }) },
  };
  const { outputFiles } = buildSync({
    entryPoints: ['server/test/cli/in-process.ts'],
    bundle: true,
    write: false,
    platform: 'node',
    mainFields: ['module', 'main'],
    define: { REGIONWISE_VERSION: '"1.2.3"' },
    logLevel: 'error',
  });
  const module = { exports: {} as { runInProcess: typeof runInProcess } };
  new Function('require', 'module', outputFiles[0]?.text ?? '')(
    (name: string) => modules[name] ?? real(name),
    module,
  );
  return module.exports.runInProcess;
}

function listedName(folder: string, name: string): string {
  try {
    return readdirSync(folder).find((listed) => listed.toLowerCase() === name.toLowerCase()) ?? name;
  } catch {
    return name;
  }
}
