import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Handler, serve } from '../../../server/test/import/servers/http';
import { madeUpPd } from '../../../server/test/import/servers/made-up-pd';
import type { Figure } from '../figures';
import { measuringScript } from '../inputs';

const regions = 1_000_000;
const [stores, days] = [100, 90];

/** Answers as a Prometheus that has only the sizes of the stores. */
const madeUpPrometheus: Handler = ({ url = '' }) => {
  const { query = '', start, end, step } = Object.fromEntries(new URLSearchParams(url.split('?')[1]));
  const now = Math.floor(Date.now() / 1000);
  const bytesAt = (time: number) => 1e12 + 2e4 * (time - now);
  const reply = (result: readonly object[]) => ({
    body: JSON.stringify({ status: 'success', data: { result } }),
  });
  if (query === 'vector(time())') return reply([{ value: [now, now] }]);
  if (!query.includes('tikv_store_size_bytes')) return reply([]);
  if (step === undefined)
    return reply([{ value: [now, bytesAt(now) * (query.startsWith('sum') ? stores : 1)] }]);
  const values: [number, string][] = [];
  for (let time = Number(start); time <= Number(end); time += Number(step))
    values.push([time, String(bytesAt(time))]);
  return reply(Array.from({ length: stores }, (_, at) => ({ metric: { instance: `tikv-${at}` }, values })));
};

/** Measures `import --pd` and `import --prometheus`. */
export async function measureLiveImport(): Promise<Figure[]> {
  const pd = await importFrom(madeUpPd(regions), '--pd');
  const history = await importFrom(madeUpPrometheus, '--prometheus', '--days', String(days));
  const name = `import --pd, ${regions} Regions`;
  return [
    { name, unit: 'ms', aim: 30_000, values: [pd.ms] },
    { name: `${name}: processor time`, unit: 'ms', values: [pd.cpuMs] },
    { name: `${name}: memory`, unit: 'MiB', aim: 300e6 / 2 ** 20, values: [pd.mib] },
    {
      name: `import --prometheus, ${days} days of ${stores} stores`,
      unit: 'ms',
      aim: 2000,
      values: [history.ms],
    },
  ];
}

/** Imports from a server in this process, to the written folder. The time includes the server's work. */
async function importFrom(handler: Handler, flag: string, ...more: string[]) {
  const cwd = mkdtempSync(join(tmpdir(), 'regionwise-bench-'));
  const server = await serve(handler);
  try {
    const script = measuringScript(['import', flag, server.url, '--output', 'prod', ...more]);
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
    return { ms: performance.now() - from, cpuMs, mib };
  } finally {
    server.close();
    rmSync(cwd, { recursive: true, force: true });
  }
}
