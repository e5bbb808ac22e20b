// `npm run package`: writes out/regionwise.vsix. It builds in a folder of its own, so dist/ stays as it is.
import { execFileSync } from 'node:child_process';
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { createVSIX, listFiles, PackageManager } from '@vscode/vsce';
import { extensionPage, pagePath } from './extension-page.mjs';

const folder = 'out/extension';

rmSync(folder, { recursive: true, force: true });
const files = await listFiles({ packageManager: PackageManager.None, readmePath: pagePath });
for (const file of [...files, '.vscodeignore'])
  if (!file.startsWith('dist/')) cpSync(file, join(folder, file));
writeFileSync(join(folder, pagePath), extensionPage());
execFileSync(process.execPath, ['esbuild.mjs', '--production', '--out', join(folder, 'dist')], {
  stdio: 'inherit',
});
await createVSIX({
  cwd: resolve(folder),
  packagePath: resolve('out/regionwise.vsix'),
  dependencies: false,
  readmePath: pagePath,
});
