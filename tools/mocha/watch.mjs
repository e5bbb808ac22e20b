// npm run watch [-- PATH…]
// Builds `dist` after each change of the sources, and then runs the named tests.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { watch } from 'node:fs';

const folders = ['core', 'server', 'extension', 'tools', 'samples'];
const tests = process.argv.slice(2);
const scripts = [['esbuild.mjs'], ...(tests.length > 0 ? [['tools/mocha/main.mjs', ...tests]] : [])];
/** An editor may write several files for one save. */
const debounceMs = 200;

let timer;
let isRunning = false;
let isOutdated = true;

async function runWhileOutdated() {
  if (isRunning) return;
  isRunning = true;
  while (isOutdated) {
    isOutdated = false;
    let code = 0;
    for (const args of scripts)
      if (code === 0) [code] = await once(spawn(process.execPath, args, { stdio: 'inherit' }), 'exit');
    console.log(`${code === 0 ? 'Passed' : 'Failed'}. Waiting for changes.`);
  }
  isRunning = false;
}

for (const folder of folders)
  watch(folder, { recursive: true }, () => {
    isOutdated = true;
    clearTimeout(timer);
    timer = setTimeout(runWhileOutdated, debounceMs);
  });
await runWhileOutdated();
