/** The language server in a real Neovim, set up as docs/guide/install.md says: `npm run build && npm run test:neovim`. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Tally } from '../../../tools/ci/tally';
import { journey } from './journey';
import { Neovim } from './neovim';

/** The Lua of the page, by the sentence that stands before it. */
function documentedSetup(sentence: string): string {
  const page = readFileSync('docs/guide/install.md', 'utf8');
  const block = page.slice(page.indexOf(sentence)).match(/```lua\n([^`]*)```/)?.[1];
  if (!page.includes(sentence) || block === undefined)
    throw new Error(`docs/guide/install.md has no Lua after “${sentence}”`);
  return block;
}

async function main(): Promise<void> {
  const home = mkdtempSync(join(tmpdir(), 'regionwise-'));
  const folder = join(home, 'samples');
  const path = join(home, 'bin');
  cpSync('samples', folder, { recursive: true });
  mkdirSync(path);
  symlinkSync(resolve('server/bin/regionwise.mjs'), join(path, 'regionwise'));
  const init = documentedSetup(process.env.NVIM_SETUP ?? 'Older versions');
  const tally = new Tally('neovim');
  let neovim: Neovim | undefined;
  try {
    neovim = await Neovim.start({ init, folder, path });
    await journey(neovim, folder, tally);
    tally.close();
  } finally {
    await neovim?.stop();
    rmSync(home, { recursive: true, force: true });
  }
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
