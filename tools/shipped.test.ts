import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { build, transform } from 'esbuild';

const root = 'core/src/';

/** The files that leave at least one byte in the library, the command line or the language server. */
async function shippedFiles(): Promise<ReadonlySet<string>> {
  const { metafile } = await build({
    entryPoints: ['core/src/index.ts', 'server/src/cli/main.ts', 'server/src/lsp/main.ts'],
    bundle: true,
    platform: 'node',
    packages: 'external',
    tsconfig: 'tsconfig.base.json',
    outdir: 'dist',
    write: false,
    metafile: true,
  });
  const inputs = Object.values(metafile.outputs).flatMap((output) => Object.entries(output.inputs));
  return new Set(inputs.filter(([, { bytesInOutput }]) => bytesInOutput > 0).map(([path]) => path));
}

/** Types and re-exports leave nothing in a bundle, and enums are inlined. */
async function hasRuntimeCode(path: string): Promise<boolean> {
  const source = readFileSync(path, 'utf8').replaceAll('export enum', 'declare enum');
  const { code } = await transform(source, { loader: 'ts' });
  return code.replace(/^(?:import|export) [{*][^;]*;/gm, '').trim() !== '';
}

describe('the core', () => {
  const files = readdirSync(root, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.endsWith('.ts'));
  let shipped: ReadonlySet<string>;
  before(async () => {
    shipped = await shippedFiles();
  });

  it('ships every file that has runtime code', async () => {
    const unreachable: string[] = [];
    for (const file of files) {
      if (shipped.has(root + file)) continue;
      if (await hasRuntimeCode(root + file)) unreachable.push(file);
    }
    assert.deepEqual(unreachable, [], 'Use these files, move them to the tests, or delete them.');
  });
});
