// Whether a bundle is as new as its sources. `npm ci`, `npm test`, `npm start` and `npm pack` then share one build.
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';

/** Every bundle depends on these. The lock file stands for all packages. */
const always = [
  'esbuild.mjs',
  'tools/build/lazy-fflate.mjs',
  'tools/build/lazy-texts.mjs',
  'tools/build/notices.mjs',
  'package.json',
  'package-lock.json',
  'tsconfig.base.json',
];

/** `variant` names the options of the build. */
export function isFresh(bundle, variant) {
  if (!existsSync(bundle) || !existsSync(`${bundle}.inputs`)) return false;
  const built = JSON.parse(readFileSync(`${bundle}.inputs`, 'utf8'));
  // Unlike the time of the last edit, this one also moves when a file is renamed or restored.
  const isOlder = (path) => statSync(path, { throwIfNoEntry: false })?.ctimeMs < built.startMs;
  return built.variant === variant && built.inputs.every(isOlder);
}

/** `inputs` are those of esbuild's metafile. `startMs` is when the build began. */
export function noteBuilt(bundle, variant, inputs, startMs) {
  const own = inputs.filter((path) => !path.includes('node_modules/') && existsSync(path));
  writeFileSync(`${bundle}.inputs`, JSON.stringify({ variant, startMs, inputs: [...always, ...own] }));
}
