import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';

const tsc = (...args) =>
  execFileSync(process.execPath, ['node_modules/typescript/bin/tsc', ...args], { encoding: 'utf8' });

/** Writes the declarations of the library to dist/types: those of `index.ts` and of the files that they import. */
export function buildLibraryTypes() {
  rmSync('dist/types', { recursive: true, force: true });
  const scratch = mkdtempSync(join('dist', 'declarations-'));
  try {
    const emit = ['--noEmit', 'false', '--noCheck', '--declaration', '--emitDeclarationOnly'];
    tsc('-p', 'core', ...emit, '--rootDir', 'core', '--outDir', scratch);
    const listed = tsc('--listFilesOnly', '--ignoreConfig', '--noLib', join(scratch, 'src/index.d.ts'));
    for (const file of listed.trim().split(/\r?\n/)) {
      const path = relative(join(scratch, 'src'), file);
      if (path.startsWith('..'))
        throw new Error(`The library's types need ${file}, which users do not have.`);
      cpSync(file, join('dist/types', path));
    }
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
