import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Figure } from '../figures';

const fewClusters = 30;

/** The ordinary clusters, which are copied in turn: one that grows, two that are large enough, and two without a workload. */
const samples = ['growing', 'three-zones', 'worked-example', 'six-stores-labelled', 'five-replicas'];

const hook = `if (require('node:worker_threads').isMainThread)
  process.on('exit', () => console.error('usage', JSON.stringify(process.resourceUsage())));`;

/** Measures `overview` against `size` and `survive` for each cluster, and for ten times as many clusters. */
export function measureOverview(): Figure[] {
  const top = mkdtempSync(join(tmpdir(), 'regionwise-overview-'));
  try {
    writeFileSync(join(top, 'hook.cjs'), hook);
    const run = (command: string, folder: string) => {
      const from = performance.now();
      const args = ['-r', join(top, 'hook.cjs'), 'server/bin/regionwise.mjs', command, folder];
      const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
      if (status !== 0 && status !== 1) throw new Error(`${command} gave no answer: ${stderr}`);
      const usage: NodeJS.ResourceUsage = JSON.parse(/^usage (.*)/m.exec(stderr)?.[1] ?? '{}');
      const cpuMs = (usage.userCPUTime + usage.systemCPUTime) / 1000;
      return { ms: performance.now() - from, cpuMs, memoryMiB: usage.maxRSS / 1024 };
    };
    const folders = writeClusters(join(top, 'few'), fewClusters);
    writeClusters(join(top, 'many'), 10 * fewClusters);
    const singleCpuMs = folders.reduce(
      (ms, one) => ms + run('size', one).cpuMs + run('survive', one).cpuMs,
      0,
    );
    const [few, many] = [run('overview', join(top, 'few')), run('overview', join(top, 'many'))];
    return [
      { name: `overview of ${fewClusters} clusters, in CPU time`, unit: 'ms', values: [few.cpuMs] },
      {
        name: 'the same, against size and survive for each',
        unit: '%',
        aim: 33,
        values: [(100 * few.cpuMs) / singleCpuMs],
      },
      { name: 'ten times as many clusters, in elapsed time', unit: '×', aim: 10, values: [many.ms / few.ms] },
      { name: 'memory at the most in it', unit: 'MiB', aim: 500, values: [many.memoryMiB] },
    ];
  } finally {
    rmSync(top, { recursive: true, force: true });
  }
}

/** Writes clusters that each have machines of their own, and returns their folders. */
function writeClusters(top: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => {
    const [folder, sample] = [
      join(top, `cluster-${index}`),
      join('samples', samples[index % samples.length] ?? ''),
    ];
    mkdirSync(folder, { recursive: true });
    for (const name of readdirSync(sample).filter((one) => one.startsWith('topology.'))) {
      const text = readFileSync(join(sample, name), 'utf8');
      writeFileSync(
        join(folder, name),
        text.replace(
          /\b10\.(\d+)(?=\.\d+\.\d+)/g,
          (_, second) => `${11 + (index % 100)}.${Number(second) + 20 * Math.floor(index / 100)}`,
        ),
      );
    }
    return folder;
  });
}
