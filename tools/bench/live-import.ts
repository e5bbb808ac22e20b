import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serve } from '../../server/test/import/servers/http';
import { madeUpPd } from '../../server/test/import/servers/made-up-pd';
import type { Figure } from './figures';
import { measuringScript } from './inputs';

const regions = 1_000_000;

/** `import --pd` from a server in this process, to the written folder. The time includes the server's work. */
export async function measureLiveImport(): Promise<Figure[]> {
  const cwd = mkdtempSync(join(tmpdir(), 'regionwise-bench-'));
  const pd = await serve(madeUpPd(regions));
  try {
    const script = measuringScript(['import', '--pd', pd.url, '--output', 'prod']);
    const from = performance.now();
    const child = spawn(process.execPath, ['-e', script], {
      cwd,
      stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
    });
    let usage = '';
    child.stdio[3]?.on('data', (chunk) => {
      usage += chunk;
    });
    const [code] = await once(child, 'close');
    if (code !== 0) throw new Error(`import ended with ${code}`);
    const [cpuMs = Number.NaN, mib = Number.NaN] = JSON.parse(usage) as number[];
    const name = `import --pd, ${regions} Regions`;
    return [
      { name, unit: 'ms', aim: 30_000, values: [performance.now() - from] },
      { name: `${name}: processor time`, unit: 'ms', values: [cpuMs] },
      { name: `${name}: memory`, unit: 'MiB', aim: 300e6 / 2 ** 20, values: [mib] },
    ];
  } finally {
    pd.close();
    rmSync(cwd, { recursive: true, force: true });
  }
}
