/** A real Prometheus on loopback that scrapes nothing, loaded with a history. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serve } from './http';

export interface History {
  readonly metric: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly samples: readonly (readonly [seconds: number, value: number])[];
}

export interface Prometheus {
  readonly url: string;
  readonly stop: () => Promise<void>;
}

export async function startPrometheus(histories: readonly History[]): Promise<Prometheus> {
  const cwd = mkdtempSync(join(tmpdir(), 'regionwise-prometheus-'));
  const lines = histories.flatMap(({ metric, labels, samples }) => {
    const name = `${metric}{${Object.entries(labels).map(([key, value]) => `${key}=${JSON.stringify(value)}`)}}`;
    return samples.map(([seconds, value]) => `${name} ${value} ${seconds}\n`);
  });
  writeFileSync(join(cwd, 'history'), `${lines.join('')}# EOF\n`);
  writeFileSync(join(cwd, 'prometheus.yml'), '');
  // promtool reads the whole file for each block, so the blocks are long.
  const load = 'tsdb create-blocks-from --max-block-duration=2000h openmetrics history data';
  if (lines.length > 0) execFileSync('promtool', load.split(' '), { cwd, stdio: 'pipe' });
  const { url, close } = await serve(() => undefined);
  close();
  const flags = {
    'config.file': 'prometheus.yml',
    'storage.tsdb.path': 'data',
    'storage.tsdb.retention.time': '1y',
    'web.listen-address': new URL(url).host,
  };
  const child = spawn(
    'prometheus',
    Object.entries(flags).map(([name, value]) => `--${name}=${value}`),
    { cwd, stdio: ['ignore', 'ignore', 'pipe'] },
  );
  const ended = once(child, 'close');
  process.once('exit', () => child.kill());
  let log = '';
  await new Promise<void>((resolve, reject) => {
    child.stderr.on('data', (chunk) => {
      log += chunk;
      if (log.includes('Server is ready')) resolve();
    });
    ended.then(() => reject(new Error(`Prometheus ended: ${log}`)), reject);
  });
  const stop = async () => {
    child.kill();
    await ended;
    rmSync(cwd, { recursive: true, force: true });
  };
  return { url, stop };
}
