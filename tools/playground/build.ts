/**
 * Makes `out/playground.html`: `npm run playground`. One page with the language server, the samples and an editor in it, which opens
 * from a disk and is forbidden to reach anything else.
 */
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, transform } from 'esbuild';
import { palette } from '../../server/src/report/style';
import { buildReportScript } from '../build/report-script.mjs';
import { pack } from './page/packed-text';
import { readSamples } from './samples';

const source = 'tools/playground/page';

/** Writes the page and answers its path. `dist/server.js` must be there. */
export async function buildPlayground(): Promise<string> {
  const read = (path: string) => readFileSync(path, 'utf8');
  const [script, frame, server, style] = await Promise.all([
    bundle('main.ts'),
    bundle('frame.ts'),
    transform(read('dist/server.js'), { minify: true, charset: 'utf8', legalComments: 'none' }),
    transform(palette + read(join(source, 'style.css')), { loader: 'css', minify: true }),
  ]);
  const icon = Buffer.from(read('extension/icons/regionwise.svg')).toString('base64');
  const parts: Readonly<Record<string, string>> = {
    policy: policy([script, frame, (await buildReportScript()).text]),
    icon: `data:image/svg+xml;base64,${icon}`,
    style: style.code,
    server: await pack(server.code),
    frame,
    samples: await pack(JSON.stringify(readSamples())),
    script,
  };
  const page = read(join(source, 'page.html')).replace(/\{\{(\w+)\}\}/g, (_, name) => parts[name] ?? '');
  const path = join('out', 'playground.html');
  mkdirSync('out', { recursive: true });
  writeFileSync(path, page);
  return path;
}

async function bundle(entry: string): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [join(source, entry)],
    bundle: true,
    write: false,
    minify: true,
    format: 'iife',
    target: 'es2022',
    charset: 'utf8',
    legalComments: 'none',
    tsconfig: 'tsconfig.base.json',
  });
  return outputFiles[0]?.text ?? '';
}

/** Allows these scripts and no connection. The report's frame inherits it. */
function policy(scripts: readonly string[]): string {
  const hashes = scripts.map((text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`);
  return [
    "default-src 'none'",
    `script-src ${hashes.join(' ')}`,
    'worker-src blob:',
    "style-src 'unsafe-inline'",
    'img-src data:',
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}
