// `npm run package`: writes out/regionwise.vsix. It builds in a folder of its own, so dist/ stays as it is.
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { createVSIX, listFiles, PackageManager } from '@vscode/vsce';
import { extensionPage, pagePath } from './extension-page.mjs';

const folder = 'out/extension';

rmSync(folder, { recursive: true, force: true });
const files = await listFiles({ packageManager: PackageManager.None, readmePath: pagePath });
for (const file of [...files, '.vscodeignore'])
  if (!file.startsWith('dist/')) cpSync(file, join(folder, file));
writeFileSync(join(folder, pagePath), extensionPage());
// VS Code would show the repository as a link, and a copy of the sources can be kept at any address.
const manifest = { ...JSON.parse(readFileSync('package.json', 'utf8')), repository: undefined };
writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest, undefined, 2));
execFileSync(process.execPath, ['esbuild.mjs', '--production', '--out', join(folder, 'dist')], {
  stdio: 'inherit',
});
await createVSIX({
  cwd: resolve(folder),
  packagePath: resolve('out/regionwise.vsix'),
  dependencies: false,
  // Without a repository, vsce refuses relative links in the page and in the changelog.
  allowMissingRepository: true,
  readmePath: pagePath,
});
